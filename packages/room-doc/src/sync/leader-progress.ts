import type { EpochDoc } from "../epochs/epoch-doc.ts";

/** The facts about its leader that a copy stores beside its changes. */
export interface LeaderRecord {
	/** Heads of the copy up to which the leader has stored everything. */
	readonly confirmed: readonly string[];
	/** Whether the unconfirmed changes may include edits that were made while the copy was writable. */
	readonly hasOwnEdits: boolean;
	/** The leader's projection as JSON. */
	readonly projection?: string;
	/** Digests of the ids of the leader's room and of its present and former members. */
	readonly origins?: readonly string[];
	/** Tombstones of the entries that the copy deletes again if they come back. */
	readonly deletions?: readonly string[];
}

/** Tracks which changes of a copy the leader has stored. */
export class LeaderProgress {
	readonly #doc: EpochDoc;
	readonly #isReadOnly: () => boolean;
	/** The heads that the leader has last announced as stored. The copy may not have them yet. */
	#announced: readonly string[] = [];
	/** The last announced heads that the copy has. */
	#confirmed: readonly string[];
	#wasWritable: boolean;

	constructor(doc: EpochDoc, isReadOnly: () => boolean, stored: LeaderRecord | undefined) {
		this.#doc = doc;
		this.#isReadOnly = isReadOnly;
		this.#confirmed = stored?.confirmed ?? [];
		this.#wasWritable = stored?.hasOwnEdits === true || !isReadOnly();
	}

	get record(): LeaderRecord {
		return { confirmed: this.#confirmed, hasOwnEdits: this.hasOwnEdits };
	}

	/** Heads up to which the leader is known to have stored everything. */
	get saved(): string[] {
		return [...this.#confirmed, ...this.#announced];
	}

	/** Whether the copy has everything that the leader has stored. */
	get isCurrent(): boolean {
		return this.#doc.contains(this.#announced);
	}

	/** Whether the copy must keep its unconfirmed changes. A read-only copy has only received them. */
	get hasOwnEdits(): boolean {
		return this.#wasWritable || !this.#isReadOnly();
	}

	announce(heads: readonly string[]): void {
		this.#announced = heads;
	}

	/** Confirms the announced heads if the copy has them. Returns whether the {@link record} has changed. */
	confirm(): boolean {
		const isNew = String(this.#announced) !== String(this.#confirmed);
		const isSettled = this.#wasWritable !== this.#isReadOnly();
		if ((!isNew && isSettled) || !this.isCurrent) return false;
		const wasWritable = this.#wasWritable;
		this.#confirmed = this.#announced;
		if (!this.#isReadOnly()) this.#wasWritable = true;
		else if (this.#doc.hashesSince(this.#confirmed).length === 0) this.#wasWritable = false;
		return isNew || wasWritable !== this.#wasWritable;
	}

	/** Forgets the heads, because the copy has a new root. */
	reset(): void {
		this.#announced = [];
		this.#confirmed = [];
	}
}
