/*
 * The first edit that shifts or rescales a chunk puts it into a new layer, where it stays until an undo.
 *
 * 1. A stream's sample replaces only samples of its own layer, so it never replaces an edited one. A point replaces any.
 * 2. Merging keeps the layers in separate rows.
 * 3. An edit takes a layer for each series, and then its own number, from one sequence. The samples of a shift are thus
 *    exactly those in its range whose layer is below its number.
 */

/** The layer of the samples that no edit has changed. It is the newest. */
export const UNEDITED = Number.POSITIVE_INFINITY;

/** The facts that decide between the samples of two chunks at one time. */
export interface Precedence {
	readonly layer: number;
	/** The write order among unedited chunks. It is 0 in other layers, which have no two samples at one time. */
	readonly seq: number;
	/** Whether its samples are points. */
	readonly hasPoints: boolean;
}

/**
 * Decodes the columns `seq` and `has_points`. The column `seq` of an edited chunk contains its negated layer, because day
 * files and earlier releases have no other place for it.
 */
export function decodePrecedence(storedSeq: number, hasPoints: boolean): Precedence {
	return storedSeq < 0 ? inLayer(-storedSeq) : { layer: UNEDITED, seq: storedSeq, hasPoints };
}

/** Returns the value of the column `seq`. */
export function storedSeq({ layer, seq }: Precedence): number {
	return layer === UNEDITED ? seq : -layer;
}

/** Returns the precedence of the chunks in an edit's layer. */
export function inLayer(layer: number): Precedence {
	return { layer, seq: 0, hasPoints: false };
}

/** Returns a chunk as an edit with this new layer leaves it. */
export function afterEdit<Chunk extends Precedence>(chunk: Chunk, newLayer: number): Chunk {
	return chunk.layer === UNEDITED ? { ...chunk, ...inLayer(newLayer) } : chunk;
}

/** Orders chunks from the oldest layer to the newest, and by write order within a layer. */
export function byWriteOrder(a: Precedence, b: Precedence): number {
	return a.layer === b.layer ? a.seq - b.seq : a.layer - b.layer;
}
