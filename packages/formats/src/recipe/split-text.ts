import { readNumberText } from "@sensocto/protocol";
import type { Source } from "./recipe.ts";

/** A value in a text, with its label if it has one. */
type Part = readonly [label: string | undefined, value: string];

const NUMBER = String.raw`[-+]?\d+(?:\.\d+)?(?:e[-+]?\d+)?`;
const WORD = String.raw`\p{L}[\p{L}\w.]{0,63}`;

/** A number among other text, with its optional label, as in `a=1` or `"Temp": 21.5`. */
const AMONG_TEXT = new RegExp(String.raw`(?<![\p{L}\w.])(?:(${WORD})["']? ?[:=] ?["']?)?(${NUMBER})`, "giu");
const WITH_UNIT = new RegExp(String.raw`^(?:${NUMBER}\D*)?$`, "iu");
const ONE_WORD = new RegExp(`^${WORD}$`, "u");

/** A value that runs on into the next label, because the text has more than one kind of separator. */
const RUNS_ON = /^(?:[-+]?\d[^=]*)?= ?[-+]?\d/;

/**
 * Splits `a=1,b=2`, `a: 1; b: 2` or `1,2` at its separator. If that leaves the values unclear, as in `[1, 2]` or `120/80`,
 * it returns the numbers in the text. A value without a label, or with a repeated one, is numbered.
 */
export function splitText(
	text: string,
	name: string,
	source: Source,
	delimiter?: string,
): Map<string, string> {
	let separated = separatedParts(text.trim(), delimiter);
	// The delimiter may be that of the table around the text.
	if (delimiter !== undefined && separated.length === 1 && readNumberText(separated[0]![1]) === "words") {
		const others = separatedParts(text.trim(), undefined);
		if (areClear(others)) separated = others;
	}
	// In a message, a word without a label is a value, and a label can have several words.
	const parts = (source === "message" ? isBroken(text.trim(), separated) : !areClear(separated))
		? Array.from(text.matchAll(AMONG_TEXT), ([, label, value]): Part => [label, value!])
		: separated;
	const values = new Map<string, string>();
	for (const [at, [label, value]] of parts.entries()) {
		const numbered = [label ?? name, at + 1].join(source === "file" ? " " : "_");
		if (value !== "") values.set(label === undefined || values.has(label) ? numbered : label, value);
	}
	return values;
}

function separatedParts(text: string, delimiter: string | undefined): Part[] {
	const separator =
		delimiter ?? [";", "&", "|", "\n", ",", "\t"].find((each) => text.includes(each)) ?? / +(?<![=:] )/;
	return text.split(separator).map((part) => {
		const [, label, value = part] = /^(\p{L}[^=:]{0,63})[=:](.*)$/su.exec(part.trim()) ?? [];
		return [label?.trim(), value.trim()];
	});
}

/** Returns whether each label is one word, and each value is a number or, if all have labels, a word. */
function areClear(parts: readonly Part[]): boolean {
	const hasLabels = parts.every(([label]) => label !== undefined);
	return parts.every(
		([label, value]) =>
			(label === undefined || ONE_WORD.test(label)) &&
			(WITH_UNIT.test(value) || (hasLabels && !/\d/.test(value))),
	);
}

/** Returns whether the separator has cut through a list or an object, or has missed values. */
function isBroken(text: string, parts: readonly Part[]): boolean {
	const isWrapped = /^[[{(]/.test(text) && /[\]})]$/.test(text);
	const isUnsplit = parts.length === 1 && /^\d[\d.]*[^\d.,e]\d/i.test(text) && !/\s/.test(text);
	return isWrapped || isUnsplit || parts.some(([, value]) => RUNS_ON.test(value));
}
