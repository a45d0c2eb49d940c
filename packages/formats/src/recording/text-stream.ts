import { phrase } from "@sensocto/protocol";
import type { FileSource } from "./recording.ts";
import { EXPORT, unreadable } from "./unreadable.ts";

/** Rows per chunk of generated text. */
export const CHUNK_ROWS = 1_000;

/**
 * Bytes decoded per chunk. With small chunks, the lines are short-lived, so the garbage collector need not copy them.
 */
const CHUNK_BYTES = 65_536;

/** Maximum line length, in characters. A longer line indicates that the file is not ordinary text. */
const MAX_LINE = 4_000_000;

/** Maximum length of a header or sidecar file, in characters. */
const MAX_HEADER_FILE = 16_000_000;

/**
 * Decodes a file to text chunks. Detects UTF-8 and UTF-16, with or without a byte-order mark, and falls back to
 * Windows-1252, which covers Latin-1.
 *
 * @throws SensoctoError `unreadable_file` if the bytes are not text
 */
export async function* textOf(file: FileSource): AsyncGenerator<string> {
	let decoding: Decoding | undefined;
	for await (const chunk of file.open()) {
		if (chunk.length === 0) continue;
		decoding ??= new Decoding(file.name, chunk);
		for (let at = 0; at < chunk.length; at += CHUNK_BYTES)
			yield decoding.decode(chunk.subarray(at, at + CHUNK_BYTES));
	}
	if (decoding !== undefined) yield decoding.end();
}

/** Splits text into lines without terminators, yielding one array per chunk. Supports LF, CRLF and CR. */
export async function* linesOf(chunks: AsyncIterable<string>, file: string): AsyncGenerator<string[]> {
	let tail = "";
	let end: string | undefined;
	for await (const chunk of chunks) {
		const text = tail + chunk;
		end ??= endOf(text);
		const lines = text.split(end ?? "\n");
		tail = lines.pop()!;
		if (tail.length > MAX_LINE)
			throw unreadable(
				file,
				phrase`a line of more than ${MAX_LINE} characters`,
				phrase`Save it with one line per sample.`,
			);
		if (lines.length === 0) continue;
		if (end !== "\r") for (let at = 0; at < lines.length; at++) lines[at] = withoutReturn(lines[at]!);
		yield lines;
	}
	if (tail !== "") yield [withoutReturn(tail)];
}

/** Detects the line terminator. Only legacy systems use a lone CR. */
function endOf(text: string): string | undefined {
	if (text.includes("\n")) return "\n";
	return /\r./s.test(text) ? "\r" : undefined;
}

function withoutReturn(line: string): string {
	return line.charCodeAt(line.length - 1) === 13 ? line.slice(0, -1) : line;
}

/** Decodes text while detecting its encoding. */
class Decoding {
	readonly #file: string;
	#decoder: TextDecoder;
	/** Whether all text so far is identical in UTF-8 and Windows-1252. */
	#isPlain = true;
	/** The first bytes of a character that continues in the next chunk. */
	#pending: Uint8Array = new Uint8Array(0);

	constructor(file: string, first: Uint8Array) {
		this.#file = file;
		this.#decoder = new TextDecoder(utf16Of(first) ?? "utf-8", { fatal: true });
	}

	decode(chunk: Uint8Array): string {
		const text = this.#decoder.encoding === "utf-8" ? this.#decodeUtf8(chunk) : this.#decodeOther(chunk);
		if (text.includes("\0")) throw this.#noText();
		return text;
	}

	end(): string {
		if (this.#pending.length > 0) return this.#isPlain ? latin().decode(this.#pending) : "";
		try {
			return this.#decoder.decode();
		} catch {
			throw this.#noText();
		}
	}

	#decodeUtf8(chunk: Uint8Array): string {
		const bytes = this.#pending.length === 0 ? chunk : joined(this.#pending, chunk);
		const complete = completeLength(bytes);
		this.#pending = bytes.slice(complete);
		try {
			const text = this.#decoder.decode(bytes.subarray(0, complete), { stream: true });
			this.#isPlain &&= text.length === complete;
			return text;
		} catch {
			if (!this.#isPlain)
				throw unreadable(this.#file, phrase`text that is only partly UTF-8`, phrase`Save it again as UTF-8.`);
			this.#decoder = latin();
			this.#pending = new Uint8Array(0);
			return this.#decodeOther(bytes);
		}
	}

	#decodeOther(chunk: Uint8Array): string {
		try {
			return this.#decoder.decode(chunk, { stream: true });
		} catch {
			throw this.#noText();
		}
	}

	#noText(): Error {
		return unknownBinary(this.#file);
	}
}

/** Creates the error for a file that is neither text nor in a supported binary format. */
export function unknownBinary(file: string): Error {
	return unreadable(file, phrase`binary data in an unknown format`, EXPORT);
}

/** Returns whether the first bytes of a file have too many control characters to be text. */
export function isBinary(head: Uint8Array): boolean {
	const text = new TextDecoder(utf16Of(head) ?? "utf-8").decode(head);
	return text.replace(/[^\p{Cc}]|[\s\x7f-\x9f]/gu, "").length > Math.max(1, text.length / 100);
}

/** Decodes a short text field: UTF-8 if it is valid, otherwise Windows-1252. */
export function fieldText(bytes: Uint8Array): string {
	const text = utf8.decode(bytes);
	return text.includes("\ufffd") ? latin().decode(bytes) : text;
}

/** Decodes a text field that ends at the first zero byte. */
export const terminatedText = (bytes: Uint8Array): string =>
	fieldText(bytes.subarray(0, (bytes.indexOf(0) + 1 || bytes.length + 1) - 1)).trim();

/** Reads an entire header or sidecar file. @throws SensoctoError `unreadable_file` if it is too long */
export async function wholeText(file: FileSource): Promise<string> {
	let text = "";
	for await (const chunk of textOf(file)) {
		text += chunk;
		if (text.length > MAX_HEADER_FILE)
			throw unreadable(file.name, phrase`a text of more than ${MAX_HEADER_FILE} characters`);
	}
	return text;
}

/** Returns a file whose content is generated text. */
export function textFile(name: string, chunks: () => AsyncIterable<string> | Iterable<string>): FileSource {
	return {
		name,
		size: null,
		open: async function* () {
			for await (const chunk of chunks()) yield new TextEncoder().encode(chunk);
		},
	};
}

const utf8 = new TextDecoder();

const latin = (): TextDecoder => new TextDecoder("windows-1252");

/** Returns the length in bytes, excluding an incomplete UTF-8 character at the end. */
function completeLength(bytes: Uint8Array): number {
	for (let back = 1; back <= Math.min(3, bytes.length); back++) {
		const byte = bytes[bytes.length - back]!;
		if (byte < 0x80) return bytes.length;
		if (byte < 0xc0) continue;
		const length = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2;
		return length > back ? bytes.length - back : bytes.length;
	}
	return bytes.length;
}

/** Detects UTF-16 by its byte-order mark, or by the zero in every other byte of ASCII text. */
function utf16Of(bytes: Uint8Array): "utf-16le" | "utf-16be" | undefined {
	if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
	if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf-16be";
	const zeros = [0, 0];
	const sampled = Math.min(bytes.length, 200);
	for (let at = 0; at < sampled; at++) if (bytes[at] === 0) zeros[at % 2]!++;
	if (zeros[1]! > sampled / 4 && zeros[0] === 0) return "utf-16le";
	return zeros[0]! > sampled / 4 && zeros[1] === 0 ? "utf-16be" : undefined;
}

function joined(a: Uint8Array, b: Uint8Array): Uint8Array {
	const both = new Uint8Array(a.length + b.length);
	both.set(a);
	both.set(b, a.length);
	return both;
}
