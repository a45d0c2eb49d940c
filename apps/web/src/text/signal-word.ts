import { sentenceCase } from "./readable-name.ts";
import { inLine, word } from "./word.ts";

/**
 * Translates an English signal name from the server for use within a sentence: "heart rate", "ECG strength". Names set
 * by users or devices are unchanged.
 */
export function signalWord(english: string): string {
	const [, signal = english, feature] = /^(.+) (strength|activity)$/.exec(english) ?? [];
	const title = sentenceCase(signal);
	const name = word(title) === title ? signal : inLine(title);
	return feature === undefined ? name : `${name} ${word(feature)}`;
}
