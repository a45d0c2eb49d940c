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
const hasWords = (text: string): boolean => /\p{L}{2}/u.test(text.replaceAll(/\{\w+\}/g, ""));
const untranslated = (texts: Iterable<string>): string[] =>
	[...texts].filter((text) => hasWords(text) && !(text in dictionary));

/** All UI texts. `<0>` and `{0}` are placeholders for elements and values. */
const pages = Promise.all(sourcesOf("apps/web/src/**/*.{svelte,ts}").map(textsOf)).then(
	(texts) => new Set(texts.flat()),
);
/** Signal names and error messages. */
const shared = new Set([
	...CATALOGUE.map(({ title }) => title),
	...Object.values(ERRORS).flatMap(({ advice, also, expected, received }) =>
		[expected, received, also, advice].filter((sentence) => sentence !== undefined),
	),
]);

describe("the German translations", () => {
	it("cover every English text", async () => {
		const texts = await pages;
		expect(texts.size).toBeGreaterThan(1_000);
		expect(untranslated(texts)).toEqual([]);
		expect(untranslated(shared)).toEqual([]);
	}, 60_000);

	it("cover exactly the phrases of the server and the file parsers, with their placeholders", () => {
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

	it("contain no unused texts", async () => {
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

	it("have the same placeholders as the English texts, in any order", () => {
		const parts = (text: string) => compileTranslation(text, "");
		const details = (text: string): string => [...text.matchAll(/\{[a-z_]+\}/g)].map(String).sort().join();
		const differ = Object.entries(dictionary).filter(
			([english, text]) => !isEquivalent(parts(english), parts(text)) || details(english) !== details(text),
		);
		expect(differ).toEqual([]);
	});
});
