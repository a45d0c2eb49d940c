/** Updates are suspended when a viewer's unread bytes exceed the size of the full snapshot by this much. */
const UNREAD_BYTES = 1_048_576;

/** A new full snapshot is sent once the unread bytes have dropped to this value. */
const READ_BYTES = 65_536;

/** Updates are suspended when the feeds exceed their share of the uplink by this much more than a full snapshot. */
const OWED_BYTES = 16_384;

/** Dependencies of a {@link CatchUpFeed}. */
export interface CatchUpFeedContext<T> {
	/** Sends an update. */
	push(update: T): void;
	/** Returns the bytes written to the viewer's socket that have not been transmitted yet. */
	unreadBytes(): number;
	/** Returns the bytes by which the viewer's feeds have exceeded their share of a full uplink. Default: 0. */
	owedBytes?(): number;
	/** Returns a full snapshot that supersedes all earlier updates, or undefined if none is available yet. */
	whole(): T | undefined;
}

/**
 * Sends incremental updates to one viewer, and falls back to a full snapshot if the viewer does not keep up.
 *
 * Invariants:
 * 1. The unread data stays close to the size of a full snapshot: a viewer that does not read gets no more updates.
 * 2. A viewer that has missed an update receives a full snapshot before anything else.
 */
export class CatchUpFeed<T extends { readonly length: number }> {
	readonly #context: CatchUpFeedContext<T>;
	#snapshotLength = 0;
	#missed = false;

	constructor(context: CatchUpFeedContext<T>) {
		this.#context = context;
	}

	get #owedBytes(): number {
		return this.#context.owedBytes?.() ?? 0;
	}

	/** Sends a full snapshot. */
	begin(whole: T): void {
		this.#snapshotLength = whole.length;
		this.#missed = false;
		this.#context.push(whole);
	}

	/** Defers the full snapshot, and suppresses updates until it has been sent. */
	postpone(): void {
		this.#missed = true;
	}

	/** Sends an incremental update, if the viewer is keeping up. */
	update(update: T): void {
		this.#missed ||= this.#context.unreadBytes() > this.#snapshotLength + UNREAD_BYTES;
		this.#missed ||= this.#owedBytes > this.#snapshotLength + OWED_BYTES;
		if (this.#missed) this.catchUp();
		else this.#context.push(update);
	}

	/** Sends a full snapshot to a viewer that has missed an update, if its socket has drained. */
	catchUp(): void {
		if (!this.#missed || this.#context.unreadBytes() > READ_BYTES || this.#owedBytes > 0) return;
		const whole = this.#context.whole();
		if (whole !== undefined) this.begin(whole);
	}
}
