import * as A from "@automerge/automerge/slim";
import type { AutomergeDoc } from "./automerge-doc.ts";
import { ChangeCheck } from "./change-check.ts";
import { countWrites } from "./count-writes.ts";

/** A change as it is stored and sent. */
export interface DocChange {
	readonly epoch: number;
	/** 64 hexadecimal digits, the same on every peer. */
	readonly hash: string;
	readonly bytes: Uint8Array;
}

/** The result of applying a peer's changes. */
export interface Accepted {
	/** The changes that were new. */
	readonly changes: DocChange[];
	/**
	 * Why the remaining changes were skipped: `gap` if parents were missing or too many arrived at once, `unsound` if
	 * invalid, `conflict` if a trusted change has the actor and the sequence number of another one.
	 */
	readonly problem?: "gap" | "unsound" | "conflict";
}

/** An epoch's document with its validator for incoming changes. */
export interface EpochTarget {
	readonly doc: AutomergeDoc;
	readonly epoch: number;
	readonly check: ChangeCheck;
}

export const epochTarget = (doc: AutomergeDoc, epoch: number): EpochTarget => ({
	doc,
	epoch,
	check: new ChangeCheck(),
});

/** Maximum number of operations from an untrusted peer, per change and per batch. */
export const MAX_WRITES = 5_000;

/**
 * Applies changes to a document, parents first.
 *
 * Changes with missing parents are skipped, because Automerge would buffer them indefinitely.
 */
export const take = (into: EpochTarget, received: readonly Uint8Array[], isTrusted: boolean): Accepted =>
	isTrusted ? takeTrusted(into, received) : takeChecked(into, received);

/** Applies all changes in one call, which is many times faster than applying them individually. */
function takeTrusted(into: EpochTarget, received: readonly Uint8Array[]): Accepted {
	const { doc, epoch } = into;
	const fresh = new Map<string, Uint8Array>();
	const decoded: A.DecodedChange[] = [];
	const isKnown = (hash: string): boolean => fresh.has(hash) || doc.has(hash);
	let hasGap = false;
	try {
		for (const bytes of received) {
			const change = A.decodeChange(bytes);
			if (isKnown(change.hash)) continue;
			if (change.deps.every(isKnown)) {
				fresh.set(change.hash, bytes);
				decoded.push(change);
			} else hasGap = true;
		}
	} catch {
		// Automerge throws for malformed input.
		return { changes: [], problem: "unsound" };
	}
	try {
		doc.apply([...fresh.values()], decoded);
	} catch {
		// Automerge has applied nothing.
		return { changes: [], problem: "conflict" };
	}
	const changes = Array.from(fresh, ([hash, bytes]) => ({ epoch, hash, bytes }));
	return { changes, ...(hasGap && { problem: "gap" }) };
}

/** Applies the changes individually. Each is validated against a document that contains its predecessors. */
function takeChecked(into: EpochTarget, received: readonly Uint8Array[]): Accepted {
	const { check, doc, epoch } = into;
	const changes: DocChange[] = [];
	const isKnown = (hash: string): boolean => doc.has(hash);
	let hasGap = false;
	let writes = 0;
	for (const bytes of received) {
		const change = decode(bytes);
		if (change === undefined) return { changes, problem: "unsound" };
		if (isKnown(change.hash)) continue;
		writes += change.ops.length;
		if (writes > MAX_WRITES || !change.deps.every(isKnown)) {
			hasGap = true;
			continue;
		}
		if (!check.isSound(doc, change, bytes)) return { changes, problem: "unsound" };
		doc.apply([bytes], [change]);
		changes.push({ epoch, hash: change.hash, bytes });
	}
	return { changes, ...(hasGap && { problem: "gap" }) };
}

/** Decodes a change. Returns undefined if it is malformed or has too many operations. */
function decode(bytes: Uint8Array): A.DecodedChange | undefined {
	try {
		return countWrites(bytes) <= MAX_WRITES ? A.decodeChange(bytes) : undefined;
	} catch {
		// Automerge throws for malformed input.
		return undefined;
	}
}
