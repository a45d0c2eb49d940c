import { joinParts, splitParts } from "../parts.ts";

/** Maximum size of a sent or accepted frame. */
export const MAX_FRAME_BYTES = 4 * 1024 * 1024;

/** Maximum number of parts in a frame. A peer sends at most 200. */
const MAX_PARTS = 1_000;

/** Longer JSON must be a flat list, such as heads. Megabytes of objects take too long to parse. */
const MAX_NESTED_BYTES = 65_536;

/** Incremented when the frame format changes, and when a new Automerge version encodes the same change differently. */
const FORMAT = 1;

const KINDS = ["heads", "changes", "sync", "root", "saved", "ephemeral", "projection"] as const;

/** Header size: format, kind, epoch and the first 32 bits of the root's hash. */
const HEAD_BYTES = 10;

/**
 * A message between peers:
 *
 * - `heads`: the hashes of the document's heads, and the version of the sender's projection.
 * - `changes`: changes, parents first.
 * - `sync`: a 32-bit session number and a message of Automerge's sync protocol. Its changes are sent before it.
 * - `root`: the epoch's first change, and the 32-bit number of the oldest epoch whose root the sender still has.
 * - `saved`: the heads up to which the sender has stored everything.
 * - `ephemeral`: an ephemeral message as JSON.
 * - `projection`: the leader's projection as JSON.
 */
export interface Frame {
	readonly kind: (typeof KINDS)[number];
	readonly epoch: number;
	readonly root: number;
	readonly parts: readonly Uint8Array[];
}

export function encodeFrame({ epoch, kind, parts, root }: Frame): Uint8Array<ArrayBuffer> {
	const head = new Uint8Array(HEAD_BYTES);
	const view = new DataView(head.buffer);
	head[0] = FORMAT;
	head[1] = KINDS.indexOf(kind);
	view.setUint32(2, epoch);
	view.setUint32(6, root);
	return joinParts(head, parts);
}

/** Decodes a frame. Returns undefined if it is malformed. */
export function decodeFrame(bytes: Uint8Array): Frame | undefined {
	if (bytes.length < HEAD_BYTES || bytes[0] !== FORMAT) return undefined;
	const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
	const kind = KINDS[bytes[1]!];
	const parts = splitParts(bytes, HEAD_BYTES, MAX_PARTS);
	if (kind === undefined || parts === undefined) return undefined;
	return { kind, epoch: view.getUint32(2), root: view.getUint32(6), parts };
}

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true });

export const encodeJson = (value: unknown): Uint8Array => encoder.encode(JSON.stringify(value));

/** @throws Error if the bytes are not UTF-8 JSON, or are too many for JSON that is not a flat list */
export function decodeJson(bytes: Uint8Array): unknown {
	const json = decoder.decode(bytes);
	if (bytes.length > MAX_NESTED_BYTES && (json.includes("{") || json.includes("[", 1)))
		throw new RangeError("The JSON of a frame is too long.");
	return JSON.parse(json);
}

export function encodeNumber(value: number): Uint8Array {
	const bytes = new Uint8Array(4);
	new DataView(bytes.buffer).setUint32(0, value);
	return bytes;
}

/** @throws RangeError when there are fewer than four bytes */
export const decodeNumber = (bytes: Uint8Array): number =>
	new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getUint32(0);
