import * as A from "@automerge/automerge/slim";
import { digest } from "../digest.ts";
import type { EpochStart } from "./epoch-root.ts";

/** Maximum number of tombstones in the first change of an epoch. The oldest are dropped first. */
export const MAX_TOMBSTONES = 2_048;

/** Number of changes that are decoded per step. */
const CHANGES_PER_STEP = 16;

/** Returns the value that records the deletion of an entry. It reveals nothing about the entry. */
export const tombstoneOf = (key: string): string => digest(key, 10);

/** Returns the tombstones of the keys that a change deletes. */
export const tombstonesIn = (change: Uint8Array): string[] =>
	deletionsIn(change).map(({ key }) => tombstoneOf(key));

/** Returns the keys that a change deletes, each with the id of its map. */
export function deletionsIn(change: Uint8Array): { key: string; map: string }[] {
	try {
		const { ops } = A.decodeChange(change);
		return ops.flatMap(({ action, key, obj }) =>
			action === "del" && key !== undefined ? { key, map: obj } : [],
		);
	} catch {
		// Automerge cannot decode some huge numbers that it has written. Such a change must not block the next epoch.
		return [];
	}
}

/** Whether an epoch starts with the tombstones of all deletions since the start of an earlier one. */
export function keepsDeletionsSince({ tombstones }: EpochStart, earlier: EpochStart): boolean {
	if (tombstones === undefined || (earlier.epoch > 0 && earlier.tombstones === undefined)) return false;
	if (tombstones.length < MAX_TOMBSTONES) return true;
	const known = new Set(earlier.tombstones);
	return tombstones.some((each) => known.has(each));
}

/** Adds the deletions of an epoch's changes to the earlier tombstones, in steps of a few ms. */
export function* collectTombstones(
	earlier: readonly string[],
	changes: readonly Uint8Array[],
): Generator<void, string[]> {
	const added = new Set<string>();
	for (const [index, change] of changes.entries()) {
		if (index % CHANGES_PER_STEP === 0) yield;
		for (const tombstone of tombstonesIn(change)) added.add(tombstone);
	}
	// Sorted, since the order in which changes arrived differs from peer to peer.
	return [...earlier.filter((each) => !added.has(each)), ...[...added].sort()].slice(-MAX_TOMBSTONES);
}
