import { compileTranslation } from "wuchale/compiler";
import toRuntime, { type CatalogModule, type Runtime } from "wuchale/runtime";
import { type Locale, language } from "./language.svelte.ts";
import { translateBy } from "./word.ts";

/** Texts by their English ones. */
type Dictionary = Readonly<Record<string, string>>;

/** Each text is taken apart into words and places for values when it is first said. */
function speaker(locale: Locale, dictionary: Dictionary): Runtime {
	const parts = new Proxy<Record<string, unknown>>(Object.create(null), {
		get: (known, english: string) =>
			(known[english] ??= compileTranslation(dictionary[english] ?? english, english)),
	});
	return toRuntime({ c: parts as unknown as CatalogModule["c"] }, locale);
}

const english = speaker("en", {});
let german = $state.raw<{ readonly dictionary: Dictionary; readonly says: Runtime }>();

/** What says texts in the reader's language; the build puts it wherever components and functions have texts. @public */
export const says = (): Runtime => (language.locale === "de" ? (german?.says ?? english) : english);

translateBy((text) => (language.locale === "de" ? german?.dictionary[text] : undefined));

/** Reads the German texts, which only come to those who read German. */
export async function learnLanguage(): Promise<void> {
	if (language.locale !== "de" || german !== undefined) return;
	const [pages, phrases] = await Promise.all([import("./german.json"), import("./german-phrases.json")]);
	const dictionary = { ...phrases.default, ...pages.default };
	german = { dictionary, says: speaker("de", dictionary) };
}
