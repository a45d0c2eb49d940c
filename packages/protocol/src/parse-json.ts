/** Bare tokens that Python, JavaScript and C's `printf` write in place of a missing number. */
const BARE_TOKEN = /[-+]?\b(?:NaN|Infinity|nan|inf|ovf)\b/y;

/**
 * Parses JSON, reading bare `NaN`, `Infinity` and similar tokens as null. Python and many Arduino sketches write
 * these for a failed reading.
 *
 * Other invalid JSON throws the error from `JSON.parse`. Valid JSON has no extra cost.
 */
export function parseJson(text: string): unknown {
	try {
		return JSON.parse(text);
	} catch (error) {
		const repaired = replaceBareTokens(text);
		if (repaired === undefined) throw error;
		return JSON.parse(repaired);
	}
}

/** Replaces each such token outside strings with null. Returns undefined if there is none. */
function replaceBareTokens(text: string): string | undefined {
	const parts: string[] = [];
	let copiedTo = 0;
	for (let at = 0; at < text.length; at++) {
		const character = text[at]!;
		if (character === '"') {
			at = endOfString(text, at + 1);
			continue;
		}
		if (!TOKEN_START_CHARS.has(character)) continue;
		BARE_TOKEN.lastIndex = at;
		const word = BARE_TOKEN.exec(text)?.[0];
		if (word === undefined) continue;
		parts.push(text.slice(copiedTo, at), "null");
		copiedTo = at + word.length;
		at = copiedTo - 1;
	}
	return copiedTo === 0 ? undefined : parts.join("") + text.slice(copiedTo);
}

const TOKEN_START_CHARS = new Set("-+NnIio");

/** Returns the position of a string's closing quote. */
function endOfString(text: string, from: number): number {
	let at = from;
	while (at < text.length && text[at] !== '"') at += text[at] === "\\" ? 2 : 1;
	return at;
}
