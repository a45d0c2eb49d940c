import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { CATALOGUE, ERRORS } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { compileTranslation, isEquivalent } from "wuchale/compiler";
import { textsOf } from "../../build/texts.ts";
import german from "./german.json" with { type: "json" };
import phrases from "./german-phrases.json" with { type: "json" };

const root = path.join(import.meta.dirname, "../../../..");
const sourcesOf = (pattern: string): string[] =>
	globSync(path.join(root, pattern)).filter((file) => !file.includes(".test."));

const dictionary: Readonly<Record<string, string>> = german;
const isSaid = (text: string): boolean => /\p{L}{2}/u.test(text.replaceAll(/\{\w+\}/g, ""));
const untranslated = (texts: Iterable<string>): string[] =>
	[...texts].filter((text) => isSaid(text) && !(text in dictionary));

/** What the pages say; how often an element or value of a text is told apart by `<0>` and `{0}`. */
const pages = Promise.all(sourcesOf("apps/web/src/**/*.{svelte,ts}").map(textsOf)).then(
	(texts) => new Set(texts.flat()),
);
/** Names of signals, and sentences of errors. */
const shared = new Set([
	...CATALOGUE.map(({ title }) => title),
	...Object.values(ERRORS).flatMap(({ advice, also, expected, received }) =>
		[expected, received, also, advice].filter((sentence) => sentence !== undefined),
	),
]);

describe("the German pages", () => {
	it("have every text of the English ones", async () => {
		const texts = await pages;
		expect(texts.size).toBeGreaterThan(1_000);
		expect(untranslated(texts)).toEqual([]);
		expect(untranslated(shared)).toEqual([]);
	}, 60_000);

	it("have every phrase of the server and the readers of files, with its values, and no other", () => {
		const used = sourcesOf("{apps,packages}/*/src/**/*.ts")
			.flatMap((file) => [...readFileSync(file, "utf8").matchAll(/(?<!`)\bphrase`([^`]*)`/g)])
			.map(([, text]) => {
				let index = 0;
				return text!.replaceAll(/\$\{[^}]*\}/g, () => `{${index++}}`);
			});
		expect(Object.keys(phrases).sort()).toEqual(untranslated(new Set(used)).sort());
		const places = (text: string) => String(text.match(/\{\d+\}/g)?.sort());
		expect(Object.entries(phrases).filter(([english, text]) => places(english) !== places(text))).toEqual([]);
	});

	it("have no text that nothing says any more", async () => {
		const texts = await pages;
		const sources = sourcesOf("{apps,packages}/*/{src,scenarios}/**/*.{ts,svelte,yaml}")
			.map((file) => readFileSync(file, "utf8"))
			.join(" ")
			.replaceAll(/\s+/g, " ");
		// A column `is_hidden` and a state `face_up` are shown as "Is hidden" and "face up".
		const isUsed = (text: string): boolean =>
			texts.has(text) ||
			shared.has(text) ||
			sources.includes(text) ||
			sources.includes(text.toLowerCase().replaceAll(" ", "_"));
		const unused = Object.keys(dictionary).filter((text) => !isUsed(text) && !isUsed(text.replace(/s$/, "")));
		expect(unused).toEqual([]);
	}, 60_000);

	it("have the same values and elements in each text, in whatever order", () => {
		const parts = (text: string) => compileTranslation(text, "");
		const details = (text: string): string => [...text.matchAll(/\{[a-z_]+\}/g)].map(String).sort().join();
		const differ = Object.entries(dictionary).filter(
			([english, text]) => !isEquivalent(parts(english), parts(text)) || details(english) !== details(text),
		);
		expect(differ).toEqual([]);
	});
});
