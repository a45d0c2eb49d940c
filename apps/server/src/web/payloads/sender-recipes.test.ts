import { expect, it } from "vitest";
import { OPEN } from "../../policy/identity.ts";
import { senderRecipes } from "./sender-recipes.ts";

it("gives a new sensor rules that the previous release knows, until the upgrade gate opens", () => {
	const gate = { isOpen: false };
	const idResolver = { resolveForFeeding: (_, id) => id };
	const ownership = { resource: (id) => ({ id, isNew: true }) };
	const { setup } = senderRecipes({ gate, idResolver, ownership }, OPEN);
	expect(setup("a")).toEqual({ isNew: true, recipe: { version: 1, rules: "1.4" } });
	gate.isOpen = true;
	expect(setup("a").recipe.rules).toBe("1.7");
});
