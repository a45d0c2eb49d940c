import { ERRORS, isRecord, type PhraseData, phraseText } from "@sensocto/protocol";
import { word } from "../text/word.ts";

/** What an error says, in the reader's language where its sentences are those of the catalogue. */
export function errorText(code: string, details: unknown, english: string): string {
	if (!Object.hasOwn(ERRORS, code)) return english;
	const { message } = ERRORS[code as keyof typeof ERRORS];
	const known = isRecord(details) ? details : {};
	if (message(known) !== english) return english;
	const phrases = Object.entries((known.phrases ?? {}) as Record<string, PhraseData>);
	const translated = Object.fromEntries(phrases.map(([name, each]) => [name, phraseText(each, word)]));
	return message({ ...known, ...translated }, word);
}
