import { fromBase64, toBase64 } from "@sensocto/protocol";

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

export const encodeText = (text: string): Uint8Array => encoder.encode(text);

export const decodeText = (bytes: Uint8Array): string => decoder.decode(bytes);

export const viewOf = (bytes: Uint8Array): DataView =>
	new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** Joins any number of chunks. */
export function concat(chunks: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
	const bytes = new Uint8Array(chunks.reduce((sum, chunk) => sum + chunk.length, 0));
	let at = 0;
	for (const chunk of chunks) {
		bytes.set(chunk, at);
		at += chunk.length;
	}
	return bytes;
}

/** Encodes a value as JSON in base64url. */
export const encodeJson = (value: object): string =>
	toBase64(encodeText(JSON.stringify(value)))
		.replaceAll("+", "-")
		.replaceAll("/", "_")
		.replaceAll("=", "");

/** Decodes JSON in base64url or base64, skipping other characters such as quotes. Returns undefined if it is malformed. */
export function decodeJson(text: string): unknown {
	const base64 = text
		.replaceAll("-", "+")
		.replaceAll("_", "/")
		.replace(/[^A-Za-z\d+/]/g, "");
	try {
		return JSON.parse(decodeText(fromBase64(base64)));
	} catch {
		return undefined;
	}
}
