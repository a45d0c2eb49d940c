import { free, getAllChanges, load } from "@automerge/automerge/slim";

/** Offset of the chunk type, after the magic bytes and the checksum. */
const TYPE_AT = 8;

/** Type of a chunk that holds a whole document. */
const DOCUMENT = 0;

/**
 * Extracts the changes from one part of a sync message. The part is a sequence of chunks in Automerge's file format,
 * each of which is a change or a full document.
 */
export function readChunks(bytes: Uint8Array): Uint8Array[] {
	const changes: Uint8Array[] = [];
	for (let at = 0; at < bytes.length;) {
		const end = endOfChunk(bytes, at);
		const chunk = bytes.subarray(at, end);
		if (chunk[TYPE_AT] === DOCUMENT) {
			const doc = load(chunk);
			changes.push(...getAllChanges(doc));
			free(doc);
		} else changes.push(chunk);
		at = end;
	}
	return changes;
}

/** The content length follows the type, encoded as LEB128. */
function endOfChunk(bytes: Uint8Array, start: number): number {
	let length = 0;
	let at = start + TYPE_AT + 1;
	for (let scale = 1; ; scale *= 128) {
		const group = bytes[at++];
		if (group === undefined) break;
		length += (group & 127) * scale;
		if (group < 128) break;
	}
	return at + length;
}
