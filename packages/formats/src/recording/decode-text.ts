import { analyse } from "chardet";

/** The detector takes 10 ms for this many bytes, so it sees no more. */
export const SAMPLE_BYTES = 65_536;

/**
 * The encodings that the detector may choose besides UTF-8 and Windows-1252, with the confidence in percent that each needs. Without
 * this limit, it takes `µV` for Shift JIS.
 */
const MIN_CONFIDENCE: Readonly<Record<string, number>> = { "UTF-16LE": 50, "UTF-16BE": 50 };

const UTF_8 = new TextDecoder();
const STRICT_UTF_8 = new TextDecoder("utf-8", { fatal: true });

/** Returns the encoding of a text, which may end within a character. */
export function encodingOf(bytes: Uint8Array): string {
	const sample = bytes.subarray(0, SAMPLE_BYTES);
	const wide = analyse(sample).find(
		({ confidence, name }) => confidence >= (MIN_CONFIDENCE[name] ?? Infinity),
	);
	return wide?.name ?? (isMostlyUtf8(sample) ? "UTF-8" : "windows-1252");
}

/** The detector rules UTF-8 out after one invalid byte, so a text that is cut within a character would turn `°C` into `Â°C`. */
function isMostlyUtf8(bytes: Uint8Array): boolean {
	const special = UTF_8.decode(bytes).match(/\P{ASCII}/gu) ?? [];
	return special.filter((character) => character === "\uFFFD").length <= special.length / 2;
}

/** Returns the text of valid UTF-8, which needs no detection. A zero before the last byte may be half of a UTF-16 unit. */
export function plainText(bytes: Uint8Array): string | undefined {
	const zero = bytes.indexOf(0);
	if (zero >= 0 && zero < bytes.length - 1) return undefined;
	const text = UTF_8.decode(bytes);
	try {
		// Strict decoding is slower.
		return text.includes("\uFFFD") ? STRICT_UTF_8.decode(bytes) : text;
	} catch {
		return undefined;
	}
}

/** Decodes UTF-8, UTF-16 or Windows-1252, and removes a byte order mark. */
export const decodeText = (bytes: Uint8Array): string =>
	plainText(bytes) ?? new TextDecoder(encodingOf(bytes)).decode(bytes);
