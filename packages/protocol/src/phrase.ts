/** A {@link Phrase} as JSON has it. */
export interface PhraseData {
	/** English words, in which `{0}`, `{1}`, … stand for the values. */
	readonly pattern: string;
	readonly values: readonly string[];
}

/** English words kept apart from their values, so that a page can translate the words and leave people's own text alone. */
export class Phrase implements PhraseData {
	readonly pattern: string;
	readonly values: readonly string[];

	constructor(pattern: string, values: readonly string[]) {
		this.pattern = pattern;
		this.values = values;
	}
}

/** Makes a phrase of a template literal. A test of the web UI finds every use, and requires its German. */
export function phrase(words: TemplateStringsArray, ...values: readonly (string | number)[]): Phrase {
	return new Phrase(
		words.reduce((pattern, next, index) => `${pattern}{${index - 1}}${next}`),
		// An excerpt may end within an emoji, and the database refuses half of one.
		values.map((value) => String(value).replace(/\p{Surrogate}/gu, "\ufffd")),
	);
}

/** The text of a phrase. @param translate puts its pattern into another language */
export function phraseText({ pattern, values }: PhraseData, translate?: (english: string) => string): string {
	return (translate?.(pattern) ?? pattern).replace(
		/\{(\d+)\}/g,
		(_, index: string) => values[Number(index)] ?? "",
	);
}
