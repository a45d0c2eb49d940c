import { isAscii } from "node:buffer";
import { unzipSync } from "node:zlib";
import { PAYLOAD_LIMITS, tooLarge, unreadable } from "@sensocto/formats/messages";
import { decodeText } from "@sensocto/formats/text";
import { viewOf } from "./byte-cursor.ts";

/** The first bytes of gzip (RFC 1952) and of deflate with a zlib header (RFC 1950). */
const COMPRESSED = [0x1f8b, 0x7801, 0x785e, 0x789c, 0x78da];

const isCompressed = (bytes: Buffer): boolean =>
	bytes.length >= 2 && COMPRESSED.includes(bytes.readUInt16BE());

const UTF_16_MARKS = [0xfffe, 0xfeff];

/** Binary formats by their first bytes, in hexadecimal. */
const BINARY: readonly (readonly [start: RegExp, name: string])[] = [
	[/^504b0304/, "a zip archive"],
	[/^28b52ffd/, "compressed with Zstandard"],
	[/^(?:ffd8ff|89504e47)/, "an image"],
];

/** Control characters other than white space do not occur in text. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it detects
const CONTROL = /[\0-\x08\x0e-\x1a]/;

const HIGH_BITS = 0x80808080 | 0;

/** The text of a payload. A buffer contains only ASCII, and `toString` returns the text of both forms. */
export type Content = Buffer | string;

/**
 * Decodes a payload to text. Compression (gzip or deflate) and the encoding are detected from the bytes, because MQTT has
 * no headers. ASCII stays in its buffer, because V8 maps new memory for each large string.
 *
 * @throws SensoctoError `unreadable_data` for binary or damaged data, `data_too_large` if it unpacks to too many bytes
 */
export function unpack(payload: Buffer | string): Content {
	if (typeof payload === "string") return payload.replace(/^\uFEFF/, "");
	const bytes = isCompressed(payload) ? decompress(payload) : payload;
	if (isPlainAscii(bytes)) return bytes;
	if (isBinary(bytes)) throw binaryData(bytes);
	const decoded = decodeText(bytes);
	// Firmware often sends the terminator of a C string.
	const text = decoded.endsWith("\0") ? decoded.slice(0, -1) : decoded;
	if (CONTROL.test(text)) throw binaryData(bytes);
	return text;
}

/** Recognises binary data that could pass for text: 16-bit integers for UTF-16, and CBOR for Windows-1252. */
function isBinary(bytes: Buffer): boolean {
	if (bytes.length >= 2 && UTF_16_MARKS.includes(bytes.readUInt16BE())) return false;
	if (bytes[0]! >= 0x80 && bytes.toString("utf8", 0, 4).startsWith("\uFFFD")) return true;
	const zero = bytes.indexOf(0);
	return zero >= 0 && zero < bytes.length - 1;
}

function binaryData(bytes: Buffer): Error {
	const start = bytes.toString("hex", 0, 4);
	const format = BINARY.find(([pattern]) => pattern.test(start))?.[1];
	return unreadable(format ?? `binary data such as CBOR or Protocol Buffers (it starts with 0x${start})`);
}

/** Whether there are at least four bytes, and all are ASCII but not {@link CONTROL}. Checks four bytes at a time. */
function isPlainAscii(bytes: Buffer): boolean {
	if (bytes.length < 4 || !isAscii(bytes)) return false;
	const view = viewOf(bytes);
	const last = bytes.length - 4;
	let allowed = allowedIn(view.getInt32(last, true));
	for (let at = 0; at < last; at += 4) allowed &= allowedIn(view.getInt32(at, true));
	return (allowed & HIGH_BITS) === HIGH_BITS;
}

/** Sets the high bit of each of four ASCII bytes that is no control character. */
const allowedIn = (word: number): number =>
	atLeast(word, 0x1b) | (atLeast(word, 0x09) & ~atLeast(word, 0x0e));

/** Sets the high bit of each of four ASCII bytes that is at least `min`. */
const atLeast = (word: number, min: number): number => (word + (0x80 - min) * 0x01010101) | 0;

/** Whether a payload is larger than this many bytes, before or after decompression. Damaged data counts as larger. */
export function exceeds(payload: Buffer | string, bytes: number): boolean {
	if (payload.length > bytes) return true;
	try {
		if (typeof payload !== "string" && isCompressed(payload)) unzipSync(payload, { maxOutputLength: bytes });
		return false;
	} catch {
		return true;
	}
}

function decompress(bytes: Buffer): Buffer {
	try {
		return unzipSync(bytes, { maxOutputLength: PAYLOAD_LIMITS.unpackedBytes });
	} catch (error) {
		const { code, message } = error as NodeJS.ErrnoException;
		if (code === "ERR_BUFFER_TOO_LARGE")
			throw tooLarge(`compressed data that unpacks to more than ${PAYLOAD_LIMITS.unpackedBytes} bytes`);
		throw unreadable(`damaged gzip or deflate data (${message})`);
	}
}
