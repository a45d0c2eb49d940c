import { isUtf8 } from "node:buffer";
import { SensoctoError } from "@sensocto/protocol";

/** Matches the escapes that are harmless although they may look otherwise: a backslash, and a surrogate pair. */
const HARMLESS_ESCAPE = /\\\\|\\ud[89ab]..\\ud[c-f]../gi;
const UNSTORABLE_ESCAPE = /\\u(?:0000|d[89a-f])/i;

const NUL = "a text with the character U+0000";

/** Describes a text with invalid UTF-8 or with half of a surrogate pair, in an error message. */
export const ILL_FORMED =
	"a text with ill-formed Unicode (invalid UTF-8, or half of a surrogate pair such as a cut emoji)";

/** Creates the error for a request with text that PostgreSQL cannot store. */
export const unstorableText = (received = ILL_FORMED): SensoctoError =>
	new SensoctoError("bad_request", { received });

/** Returns an error if a JSON document has an escape that PostgreSQL cannot store: U+0000 or a lone surrogate. */
export function jsonTextError(json: string): SensoctoError | null {
	if (!UNSTORABLE_ESCAPE.test(json)) return null;
	const found = UNSTORABLE_ESCAPE.exec(json.replace(HARMLESS_ESCAPE, " "))?.[0];
	return found === undefined ? null : unstorableText(found.endsWith("0000") ? NUL : ILL_FORMED);
}

/** Whether PostgreSQL can store the strings of a JSON document. */
export const isStorable = (json: string): boolean => jsonTextError(json) === null;

/**
 * Returns an error if a URL or form contains U+0000 or invalid UTF-8. A stray percent sign is allowed.
 *
 * @param encoded One character per byte, as Node provides URLs and headers.
 */
export function urlTextError(encoded: string): SensoctoError | null {
	if (!/[%\x80-\xff]/.test(encoded)) return null;
	// Unlike `decodeURIComponent`, `unescape` decodes to bytes and keeps stray percent signs. It also reads %uXXXX.
	const bytes = Buffer.from(unescape(encoded.replaceAll("%u", "u")), "latin1");
	return bytes.includes(0) ? unstorableText(NUL) : isUtf8(bytes) ? null : unstorableText();
}

/** Returns an error if a JSON or form body contains text that PostgreSQL cannot store. */
export function bodyTextError(body: Buffer, contentType = ""): SensoctoError | null {
	if (!isUtf8(body)) return unstorableText();
	const bytes = body.toString("latin1");
	return jsonTextError(bytes) ?? (/x-www-form-urlencoded/i.test(contentType) ? urlTextError(bytes) : null);
}

/** Whether all strings and keys of a parsed JSON value are well-formed. */
export function isWellFormed(value: unknown): boolean {
	return countWellFormed(value) !== undefined;
}

/** Counts the members of a parsed JSON value at all depths. Returns undefined if a string or key is ill-formed. */
export function countWellFormed(value: unknown): number | undefined {
	let count = 0;
	// No recursion, because the depth of the value may be unchecked.
	for (const pending = [value]; pending.length > 0;) {
		const next = pending.pop();
		if (typeof next === "string" && !next.isWellFormed()) return undefined;
		if (typeof next !== "object" || next === null) continue;
		if (Array.isArray(next)) {
			count += next.length;
			for (const member of next) if (typeof member !== "number") pending.push(member);
			continue;
		}
		for (const key in next) {
			count++;
			pending.push(key, (next as Record<string, unknown>)[key]);
		}
	}
	return count;
}
