/*
 * A chunk's `seq` is positive as the writer stores it. The first edit that shifts, rescales or restores the chunk replaces
 * it with a new negative number, which names the chunk's layer from then on. Rows, day files and backups all have
 * `seq`, so a layer survives packing, archiving and a restore.
 *
 * 1. A sample replaces only samples of its own layer, so a sample that arrives later never replaces an edited one.
 * 2. Merging keeps the layers in separate rows.
 * 3. An edit takes a layer for each series, and then its own number, from one sequence. The samples of a shift are thus
 *    exactly those in its range whose layer is below its number.
 */

/** The layer of the samples that no edit has changed. It is the newest. */
export const UNEDITED = Number.POSITIVE_INFINITY;

/** Returns the layer of a chunk with this `seq`. */
export function layerOf(seq: number): number {
	return seq < 0 ? -seq : UNEDITED;
}

/** Returns the `seq` of a chunk after an edit. Without a new layer, it stays as it is. */
export function seqAfterEdit(seq: number, newLayer: number | null): number {
	return seq < 0 || newLayer === null ? seq : -newLayer;
}

/** Orders chunks from the oldest layer to the newest, and by write order within a layer. */
export function byWriteOrder(a: { readonly seq: number }, b: { readonly seq: number }): number {
	if (a.seq < 0 && b.seq < 0) return b.seq - a.seq;
	return a.seq - b.seq;
}
