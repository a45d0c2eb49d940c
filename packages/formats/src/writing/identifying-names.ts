import { readAttributeName } from "@sensocto/protocol";
import type { Exported } from "./exported-signals.ts";
import { isKnown } from "./neutral-labels.ts";

/** A date, or a number that is long enough to be a date or a patient number. */
const DATE = /(?<!\d)(?:(?:19|20)\d\d(?:[-_./]\d\d?){2}|(?:\d\d?[-_./]){2}(?:19|20)\d\d)|\d{6}/;

/** A shorter word of a sensor's name is an abbreviation or a number, which many signals contain by chance. */
const MIN_LENGTH = 3;

/** A name of this length also counts inside a word, as in `janehr`. */
const MIN_INNER_LENGTH = 4;

/** The parts of a source that Sensocto adds around the name of a file. */
const SOURCE_FRAME = /Imported from |\.\w+(?:\.gz)? \([^()]*\)/g;

/** Splits a text into lower-case words without accents. `JaneS042` also gives `jane` and `s042`. */
function wordsOf(text: string): string[] {
	const plain = text.normalize("NFKD").replace(/\p{M}+/gu, "");
	const whole = plain.match(/[\p{L}\d]+/gu) ?? [];
	const parts = whole.flatMap((word) => word.split(/(?<=\p{Ll})(?=\p{Lu})/u));
	const stems = parts.map((word) => word.replace(/\d+$/, ""));
	return [...whole, ...parts, ...stems].map((word) => word.toLowerCase());
}

/**
 * Returns a test of whether a text contains a date, or a word of the name of one of an export's people, sensors or files.
 * Technical words do not count in the names of sensors and files, so a "Force plate" keeps its `grip_force`.
 */
export function identifyingTest({ notes, people = [], signals }: Exported): (text: string) => boolean {
	const personal = [...people, ...notes.map(({ author }) => author)];
	const devices = signals.flatMap(({ sensorId, sensorName, source }) => [
		sensorId,
		sensorName,
		source?.replace(SOURCE_FRAME, " ") ?? "",
	]);
	const names = new Set([
		...spellingsOf(personal).filter((word) => word.length > 1 && !/^\d+$/.test(word)),
		...spellingsOf(devices).filter((word) => word.length >= MIN_LENGTH && !isKnown(word)),
	]);
	const inner = [...names].filter((name) => name.length >= MIN_INNER_LENGTH);
	const hasName = (word: string): boolean =>
		names.has(word) || (!isKnown(word.replace(/\d+$/, "")) && inner.some((name) => word.includes(name)));
	return (text) => DATE.test(text) || wordsOf(text).some(hasName);
}

/** Returns the words of names, also as the ID of a signal would spell them. */
function spellingsOf(names: readonly string[]): string[] {
	const words = [...new Set(names)].flatMap((name) => [...wordsOf(name), ...wordsOf(withoutUmlauts(name))]);
	return words.flatMap((word) => [word, readAttributeName(word)?.id ?? word]);
}

const withoutUmlauts = (text: string): string => text.normalize("NFD").replaceAll("\u0308", "e");
