import * as A from "@automerge/automerge/slim";
import { joinParts, splitParts } from "../parts.ts";
import type { Json, JsonMap, Path } from "../values/json.ts";
import { AutomergeDoc } from "./automerge-doc.ts";
import { EndedEpoch } from "./ended-epoch.ts";
import {
	type Contents,
	type EpochRoot,
	type EpochStart,
	makeRoot,
	openRoot,
	readRoot,
	rootSteps,
	runSteps,
	shortHash,
} from "./epoch-root.ts";
import type { Edit } from "./late-edits.ts";
import { readChunks } from "./read-chunks.ts";
import { type Accepted, type DocChange, type EpochTarget, epochTarget, take } from "./take-changes.ts";
import { collectTombstones, deletionsIn, tombstonesIn } from "./tombstones.ts";
import { editsSince, reapply } from "./unsaved-edits.ts";

/** A stored document: its last snapshot and the later changes, in any order. */
export interface SavedDoc {
	readonly snapshot?: Uint8Array | undefined;
	readonly changes?: readonly Pick<DocChange, "epoch" | "bytes">[];
}

/**
 * Number of roots (first changes of epochs) kept for peers that were offline. A peer that is further behind
 * replaces its copy.
 */
const MAX_ROOTS = 16;

/** Incremented when the snapshot format changes. */
const SNAPSHOT_VERSION = 1;

/** The state of an {@link EpochDoc}. */
interface Epochs extends EpochTarget {
	readonly root: EpochRoot;
	/** The roots of the latest epochs, ending with the current one. */
	readonly roots: readonly Uint8Array[];
	readonly ended: EndedEpoch | undefined;
}

/**
 * A document whose history is divided into epochs. Each epoch is a new Automerge document that starts from the current
 * state, which discards the old history. This class has no subscribers or networking.
 *
 * Invariants:
 *
 * - An epoch's first change (its root) is derived deterministically from the document, so all peers get the same
 *   bytes.
 * - An edit that is not included in the root is rebased (reapplied on top of the root), and all peers produce the same
 *   rebased change.
 * - Edits are rebased through every epoch in order, or else applied again by {@link replaceWith}. A peer without unsaved
 *   edits may skip epochs.
 * - Two different documents with the same epoch number never merge.
 * - The first few changes from the previous epoch are still accepted and rebased. Their authors rebase the others.
 * - Of two writes to a register (a map with `updated_at`), the one with the later timestamp wins, regardless of which
 *   one is rebased.
 * - A late edit does not restore a deleted value.
 * - Only the leader (the peer with `lead` access) starts an epoch. Changes made while its root is being stored are not
 *   lost.
 * - A new epoch has the document's state and no history.
 * - A root can be built in steps, yielding to other work in between.
 */
export class EpochDoc {
	#actor: string;
	#epochs: Epochs;
	#growth = { changes: 0, bytes: 0 };

	/**
	 * @param actor A never-used actor id of 32 hexadecimal digits.
	 * @param state The content of a new document.
	 * @throws Error if the stored data is corrupt
	 */
	constructor(actor: string, state: JsonMap, { changes = [], snapshot }: SavedDoc = {}) {
		this.#actor = actor;
		this.#epochs = snapshot === undefined ? create(state, actor) : restore(snapshot, actor);
		const epochs = [...new Set(changes.map(({ epoch }) => epoch))].sort((a, b) => a - b);
		for (const epoch of epochs) {
			const stored = changes.filter((change) => change.epoch === epoch);
			this.#replay(
				epoch,
				stored.map(({ bytes }) => bytes),
			);
		}
		const sinceRoot = this.changesSince([this.rootHash]);
		this.#growth = { changes: 0, bytes: 0 };
		this.#countGrowth(sinceRoot);
	}

	/** The epoch's first change. */
	get root(): EpochRoot {
		return this.#epochs.root;
	}

	get epoch(): number {
		return this.#epochs.root.epoch;
	}

	/** Hash of the epoch's first change. */
	get rootHash(): string {
		return this.#epochs.root.hash;
	}

	get heads(): string[] {
		return this.#epochs.doc.heads;
	}

	/** Size of the epoch's first change, which contains the full state at that time. */
	get rootSize(): number {
		return this.#epochs.root.bytes.length;
	}

	/** Number and total size of the changes since the epoch started. */
	get growth(): { readonly changes: number; readonly bytes: number } {
		return this.#growth;
	}

	get state(): JsonMap {
		return this.#epochs.doc.state;
	}

	/** Decodes all changes of the epoch. */
	get contents(): Contents {
		const { doc, root } = this.#epochs;
		const deleted = doc.bytesSince([root.hash]).flatMap(tombstonesIn);
		return { root, state: doc.state, tombstones: [...(root.tombstones ?? []), ...deleted] };
	}

	/** Returns the value at a path, now or as of these heads. */
	read(path: Path, heads?: readonly string[]): Json | undefined {
		return this.#epochs.doc.read(path, heads);
	}

	hasMap(path: Path): boolean {
		return this.#epochs.doc.hasMap(path);
	}

	/** Whether a change of this epoch deletes an entry of the map at a path. */
	deletesFrom(path: Path, { bytes, hash }: DocChange): boolean {
		// A root deletes nothing, and is slow to decode.
		return (
			hash !== this.rootHash && deletionsIn(bytes).some(({ map }) => this.#epochs.doc.isMapAt(path, map))
		);
	}

	/** Discards earlier epochs. Peers that are more than one epoch behind must then replace their copies. */
	forgetEarlierEpochs(): void {
		this.#epochs.ended?.free();
		this.#epochs = { ...this.#epochs, roots: [this.#epochs.root.bytes], ended: undefined };
	}

	/** Whether the document contains the change with this hash. */
	has(hash: string): boolean {
		return this.#epochs.doc.has(hash);
	}

	/** Whether the document contains all of these heads. False if there are none. */
	contains(heads: readonly string[]): boolean {
		return heads.length > 0 && heads.every((hash) => this.has(hash));
	}

	/** Returns the hashes of the changes after the root that a document with these heads lacks, parents first. */
	hashesSince(heads: readonly string[]): string[] {
		return this.#epochs.doc.changesSince(this.#known(heads)).map(({ hash }) => hash);
	}

	/** Returns the changes that a document with these heads lacks. */
	changesSince(heads: readonly string[]): DocChange[] {
		const { doc } = this.#epochs;
		const known = heads.filter((hash) => doc.has(hash));
		const changes = doc.bytesSince(known);
		return doc.changesSince(known).map(({ hash }, index) => ({
			epoch: this.epoch,
			hash,
			bytes: changes[index]!,
		}));
	}

	/** Commits the writes of `edit` as one change. */
	edit(edit: (doc: AutomergeDoc) => void): DocChange[] {
		const { doc } = this.#epochs;
		const made = doc.change(() => edit(doc));
		return made === undefined ? [] : this.#countGrowth([{ epoch: this.epoch, ...made }]);
	}

	/** Applies a peer's changes, parents first. @param isTrusted Whether to skip validation. */
	accept(received: readonly Uint8Array[], isTrusted: boolean): Accepted {
		const accepted = take(this.#epochs, received, isTrusted);
		return { ...accepted, changes: this.#countGrowth(accepted.changes) };
	}

	/** Applies changes from the previous epoch and rebases them onto this one. */
	acceptLate(received: readonly Uint8Array[], isTrusted: boolean): Accepted {
		const { ended } = this.#epochs;
		const accepted = ended?.accept(received, isTrusted);
		if (accepted === undefined) return { changes: [] };
		const { problem } = accepted;
		return { ...this.accept(ended!.rebase(), true), ...(problem !== undefined && { problem }) };
	}

	/** Handles a message of Automerge's sync protocol. @throws Error if it is malformed or contains changes */
	receiveSync(state: A.SyncState, message: Uint8Array): A.SyncState {
		if (A.decodeSyncMessage(message).changes.length > 0)
			throw new Error("expected changes in separate frames, not in a sync message");
		const next = this.#epochs.doc.receiveSync(state, message);
		if (!isStalled(state, next)) return next;
		// Send all that the peer may lack, without its Bloom filter.
		const lastSync = this.#known([...next.sharedHeads, ...next.theirHeads!]);
		return { ...next, sentHashes: [], theirHave: [{ lastSync, bloom: new Uint8Array() }] };
	}

	/** Returns the next sync message, if any, and the changes to send before it. */
	generateSync(state: A.SyncState): { state: A.SyncState; message?: Uint8Array; changes: Uint8Array[] } {
		const [next, whole] = this.#epochs.doc.generateSync(state);
		if (whole === null) return { state: next, changes: [] };
		const { changes, ...rest } = A.decodeSyncMessage(whole);
		const message = A.encodeSyncMessage({ ...rest, changes: [] });
		return { state: next, message, changes: changes.flatMap(readChunks) };
	}

	/** Builds the first change of the next epoch from the current state. */
	nextRoot(state: JsonMap): EpochRoot {
		return runSteps(this.nextRootSteps(state, false));
	}

	/**
	 * Like {@link nextRoot}, but in steps of a few ms. The last step returns the root.
	 *
	 * @param forgets Whether every copy discards the earlier epochs when this one starts.
	 */
	*nextRootSteps(state: JsonMap, forgets: boolean): Generator<void, EpochRoot> {
		const { doc, root } = this.#epochs;
		const start = this.#nextStart();
		const tombstones = yield* collectTombstones(root.tombstones ?? [], doc.bytesSince([root.hash]));
		return yield* rootSteps(state, { ...start, tombstones, ...(forgets && { forgets }) });
	}

	/** Starts a later epoch. Changes that are not included in its root are rebased, unless epochs are skipped. */
	begin(root: EpochRoot): DocChange[] {
		const { doc: before, ended, roots } = this.#epochs;
		const isNext = root.epoch === this.epoch + 1;
		ended?.free();
		const base = openRoot(root);
		const doc = base.fork(this.#actor);
		const next = isNext ? EndedEpoch.end(this.#epochs, root, base) : undefined;
		if (!isNext) for (const left of [before, base]) left.free();
		this.#epochs = {
			...epochTarget(doc, root.epoch),
			root,
			roots: isNext ? [...roots, root.bytes].slice(-MAX_ROOTS) : [root.bytes],
			ended: next,
		};
		this.#growth = { changes: 0, bytes: 0 };
		const { changes, problem } = this.accept(next?.rebase() ?? [], true);
		if (problem !== undefined) throw new Error("failed to rebase edits onto the next epoch");
		if (root.forgets) this.forgetEarlierEpochs();
		return [{ epoch: root.epoch, hash: root.hash, bytes: root.bytes }, ...changes];
	}

	/**
	 * Takes over the content and the history of another document, which cannot be used afterwards.
	 *
	 * @param saved Heads of this document. The edits after them are applied again, except to deleted entries.
	 * @param lost Edits that are applied before those.
	 */
	replaceWith(other: EpochDoc, saved: readonly string[], lost: readonly Edit[]): void {
		const edits = [...lost, ...editsSince(this.#epochs.doc, this.#known(saved))];
		this.free();
		this.#actor = other.#actor;
		this.#epochs = other.#epochs;
		this.#growth = other.#growth;
		this.reapply(edits);
	}

	/** Applies edits of another history, except those that the document has, and those to deleted entries. */
	reapply(edits: readonly Edit[]): DocChange[] {
		if (edits.length === 0) return [];
		const { doc, root } = this.#epochs;
		const made = reapply(doc, edits, new Set(this.contents.tombstones));
		return this.#countGrowth(made.map((change) => ({ epoch: root.epoch, ...change })));
	}

	/**
	 * Returns the unsaved edits if the next root may lack some, although it counts them as included and so prevents their
	 * rebasing. It counts changes by their actor ids, which another peer can have used.
	 *
	 * @param saved Heads up to which the leader has stored everything.
	 */
	doubtfulEdits({ base, seen, tombstones }: EpochRoot, saved: readonly string[]): Edit[] {
		if (tombstones === undefined || this.contains(base)) return [];
		const { doc } = this.#epochs;
		const heads = this.#known([...saved, ...base]);
		const isCounted = doc.changesSince(heads).some(({ actor, seq }) => seq <= (seen[actor] ?? 0));
		return isCounted ? editsSince(doc, heads) : [];
	}

	/** Frees the document's memory. It cannot be used afterwards. */
	free(): void {
		this.#epochs.ended?.free();
		this.#epochs.doc.free();
	}

	/** Frees the memory that is needed only for late changes. */
	unloadEndedEpoch(): void {
		this.#epochs.ended?.unload();
	}

	/** Returns the retained roots of the epochs after `epoch`, oldest first. */
	rootsAfter(epoch: number): { epoch: number; bytes: Uint8Array }[] {
		const oldest = this.epoch - this.#epochs.roots.length + 1;
		return this.#epochs.roots
			.map((bytes, index) => ({ epoch: oldest + index, bytes }))
			.filter((root) => root.epoch > epoch);
	}

	save(): Uint8Array<ArrayBuffer> {
		const { doc, ended, roots } = this.#epochs;
		const before = ended?.save() ?? new Uint8Array();
		return joinParts(Uint8Array.of(SNAPSHOT_VERSION), [doc.save(), before, ...roots]);
	}

	/** Returns the root's hash, and the heads that the document contains. */
	#known(heads: readonly string[]): string[] {
		return [...new Set([this.rootHash, ...heads])].filter((hash) => this.has(hash));
	}

	#nextStart(): EpochStart {
		const seen = new Map<string, number>();
		for (const { actor, seq } of this.#epochs.doc.changesSince([]))
			seen.set(actor, Math.max(seen.get(actor) ?? 0, seq));
		// Sorted, since the order in which changes arrived differs from peer to peer.
		const sorted = [...seen].sort(([a], [b]) => (a < b ? -1 : 1));
		return {
			epoch: this.epoch + 1,
			base: this.heads,
			seen: Object.fromEntries(sorted),
			parent: shortHash(this.rootHash),
		};
	}

	/**
	 * Applies the stored changes of one epoch. If the epoch is newer than the snapshot, first starts it from its stored
	 * root.
	 */
	#replay(epoch: number, stored: readonly Uint8Array[]): void {
		if (epoch > this.epoch) {
			const root = stored.map(readRoot).find((each) => each?.epoch === epoch);
			if (root === undefined) throw new Error(`the first change of epoch ${epoch} is not stored`);
			this.begin(root);
		}
		// Changes of earlier epochs are in the snapshot.
		if (epoch === this.epoch) this.#epochs.doc.load(stored);
	}

	#countGrowth(changes: DocChange[]): DocChange[] {
		const bytes = changes.reduce((sum, change) => sum + change.bytes.length, this.#growth.bytes);
		this.#growth = { changes: this.#growth.changes + changes.length, bytes };
		return changes;
	}
}

function create(state: JsonMap, actor: string): Epochs {
	const root = makeRoot(state, { epoch: 0, base: [], seen: {} });
	const doc = openRoot(root).fork(actor);
	return { ...epochTarget(doc, 0), root, roots: [root.bytes], ended: undefined };
}

function restore(snapshot: Uint8Array, actor: string): Epochs {
	const [saved, before, ...roots] = splitParts(snapshot, 1) ?? [];
	const root = roots.length > 0 ? readRoot(roots.at(-1)!) : undefined;
	if (snapshot[0] !== SNAPSHOT_VERSION || saved === undefined || before === undefined || root === undefined)
		throw new Error("the snapshot of the document is damaged");
	openRoot(root).free();
	const ended = before.length > 0 ? EndedEpoch.restore(before, root) : undefined;
	return { ...epochTarget(AutomergeDoc.open(saved, actor), root.epoch), root, roots, ended };
}

/**
 * Returns whether a peer repeats its request. That happens when a false positive of its Bloom filter has withheld a
 * change: the peer skips the descendants, and Automerge would never send them again.
 */
function isStalled(before: A.SyncState, after: A.SyncState): boolean {
	// Automerge's types misspell this field.
	const needOf = (state: A.SyncState): string => String(Reflect.get(state, "theirNeed") ?? []);
	if (needOf(after) === "" || needOf(after) !== needOf(before)) return false;
	return String(after.theirHeads) === String(before.theirHeads);
}
