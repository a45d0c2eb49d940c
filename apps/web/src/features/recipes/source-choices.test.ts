import type { Recipe } from "@sensocto/formats";
import { expect, it } from "vitest";
import { keysIn } from "./json-keys.ts";
import { fieldAt, keyChoices, lineChoices } from "./source-choices.ts";

const withPath = (path?: string): Recipe => ({ version: 1, ...(path && { rows: { path } }) });

it("finds the keys of JSON that spans lines, has signs in its texts and is cut off", () => {
	const lines = ['{"a\\"": "[x, {", "list":', '[{"b": 1}, {"c": {"d"', ': 2}}, {"e": "cut'];
	const found = keysIn(lines, 10).map((marks) =>
		marks.map(({ isContainer, keys }) => keys.join("/") + (isContainer ? "/" : "")),
	);
	expect(found).toEqual([['a"', "list/"], ["list/0/b", "list/1/c/"], ["list/2/e"]]);
	expect(keysIn(lines, 1).flat()).toHaveLength(1);
});

it.each([
	[undefined, ["meta", "at"], "meta_at", undefined],
	[undefined, [3, "at"], "at", undefined],
	[undefined, ["updates", 0, "values", 2, "path"], "path", "$.updates[*].values[*]"],
	[undefined, [0, "log", 1, "at"], "at", "$[*].log[*]"],
	["$.updates[*].values[*]", ["updates", 0, "source", "label"], "source_label", "$.updates[*].values[*]"],
	["$.updates[*].values[*]", ["context"], "context", "$.updates[*].values[*]"],
	["$.updates", ["updates", 0, "at"], "at", "$.updates"],
	["$.rooms[*]", ["rooms", "attic", "at"], "at", "$.rooms[*]"],
	["$.rooms[*]", ["rooms", "attic", "log", 0, "at"], "at", "$.rooms[*].log[*]"],
	["$.old[*]", ["new", 0, "at"], "at", "$.new[*]"],
])("with the path %s, names %j as %s in the rows %s", (before, keys, field, path) => {
	expect(fieldAt(withPath(before), keys)).toEqual({ field, recipe: withPath(path) });
});

it("undoes a choice that is made again", () => {
	const mark = { from: 0, to: 1, keys: ["meta", "at"], isContainer: false } as const;
	const [time] = keyChoices(withPath(), mark, ["meta at"]);
	expect(time!.recipe.time).toEqual({ fields: ["meta at"] });
	expect(keyChoices(time!.recipe, mark, ["meta at"])[0]).toMatchObject({
		isChosen: true,
		recipe: withPath(),
	});
	const [header] = lineChoices(withPath(), 4);
	expect(header!.recipe.rows).toEqual({ header_line: 4 });
	expect(lineChoices(header!.recipe, 4)[0]!.recipe).toEqual(withPath());
});
