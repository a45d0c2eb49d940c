import { phrase } from "@sensocto/protocol";
import { decodeText, encodingOf, plainText, SAMPLE_BYTES } from "./decode-text.ts";
import type { FileSource } from "./recording.ts";
import { EXPORT, unreadable } from "./unreadable.ts";

/** Rows per chunk of generated text. */
export const CHUNK_ROWS = 1_000;

/** Maximum line length, in characters. A longer line indicates that the file is not ordinary text. */
const MAX_LINE = 4_000_000;

/** Maximum length of a header or sidecar file, in characters. */
const MAX_HEADER_FILE = 16_000_000;

/**
 * Decodes a file to text chunks. The first chunk that is not ASCII determines the encoding.
 *
 * @throws SensoctoError `unreadable_file` if the bytes are not text
 */
export async function* textOf(file: FileSource): AsyncGenerator<string> {
	let decoder: TextDecoder | undefined;
	for await (const chunk of chunksOf(file)) {
		let text = decoder === undefined ? plainText(chunk) : undefined;
		if (text?.length !== chunk.length) {
			decoder ??= new TextDecoder(text === undefined ? encodingOf(chunk) : "utf-8", { fatal: true });
			try {
				text = decoder.decode(chunk, { stream: true });
			} catch {
				throw decoder.encoding === "utf-8"
					? unreadable(file.name, phrase`text that is only partly UTF-8`, phrase`Save it again as UTF-8.`)
					: unknownBinary(file.name);
			}
		}
		if (text.includes("\0")) throw unknownBinary(file.name);
		yield text;
	}
}

/**
 * Yields small chunks, whose lines are short-lived, so that the garbage collector need not copy them. The start of a
 * character moves to the next chunk, because it would look like Windows-1252.
 */
async function* chunksOf(file: FileSource): AsyncGenerator<Uint8Array> {
	let rest = new Uint8Array(0);
	for await (const bytes of file.open())
		for (let at = 0; at < bytes.length; at += SAMPLE_BYTES) {
			const part = bytes.subarray(at, at + SAMPLE_BYTES);
			const chunk = rest.length === 0 ? part : joined(rest, part);
			const tail = chunk.length - 1 - chunk.findLastIndex((byte) => byte < 0x80);
			const end = chunk.length - (tail < 4 ? tail : 0);
			rest = Uint8Array.from(chunk.subarray(end));
			if (end > 0) yield chunk.subarray(0, end);
		}
	if (rest.length > 0) yield rest;
}

function joined(a: Uint8Array, b: Uint8Array): Uint8Array {
	const both = new Uint8Array(a.length + b.length);
	both.set(a);
	both.set(b, a.length);
	return both;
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

/** Creates the error for a file that is neither text nor in a supported binary format. */
export function unknownBinary(file: string): Error {
	return unreadable(file, phrase`binary data in an unknown format`, EXPORT);
}

/** Returns whether the first bytes of a file have too many control characters to be text. */
export function isBinary(head: Uint8Array): boolean {
	const text = decodeText(head);
	return text.replace(/[^\p{Cc}]|[\s\x7f-\x9f]/gu, "").length > Math.max(1, text.length / 100);
}

/** Decodes a text field that ends at the first zero byte. */
export const terminatedText = (bytes: Uint8Array): string =>
	decodeText(bytes.subarray(0, (bytes.indexOf(0) + 1 || bytes.length + 1) - 1)).trim();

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
