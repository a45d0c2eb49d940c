import { isDeepStrictEqual } from "node:util";
import type { Clock } from "@sensocto/supervision";
import { coalesce } from "../../../infrastructure/coalesce.ts";
import {
	DEBOUNCE_MS,
	type DocumentCall,
	type ListChange,
	type ListState,
} from "../../../storage/documents/document-messages.ts";
import { listChange } from "../../../storage/documents/list-changes.ts";

/** Returns the name of a list's surface. */
export const surfaceOf = (list: ListState["list"]): string => (list === "object_3d" ? "object3d" : list);

/** A surface whose list is also stored in the room's document. */
export interface ListSurface {
	/** Returns the current list. */
	list(): ListState;
	/** Replaces the list and notifies the room. */
	follow(state: ListState): void;
}

/**
 * Synchronises a surface with its list in the document, in both directions.
 *
 * 1. Local changes are sent as differences, which preserves the changes of other peers.
 * 2. While local changes are in flight, updates from the document are stale. The reply to the last change wins.
 * 3. Rapid changes of the player state or the order are debounced: the first is sent immediately, and later ones at most
 *    every {@link DEBOUNCE_MS}. Each caller waits for the write that includes its change.
 */
export class SharedList {
	readonly #surface: ListSurface;
	readonly #call: (call: DocumentCall) => Promise<unknown>;
	readonly #clock: Pick<Clock, "monotonic" | "setTimeout">;
	readonly #write = coalesce(() => this.#send());
	/** The list as it is in the document, including the changes that have been sent. */
	#known: ListState;
	/** Number of local changes that are not stored yet. */
	#inFlight = 0;
	/** Whether the surface has changed since the last write started. */
	#isChanged = false;
	#by: string | null = null;
	/** Monotonic time of the last write. */
	#sentAt = Number.NEGATIVE_INFINITY;

	constructor(
		surface: ListSurface,
		call: (call: DocumentCall) => Promise<unknown>,
		clock: Pick<Clock, "monotonic" | "setTimeout">,
	) {
		this.#surface = surface;
		this.#call = call;
		this.#clock = clock;
		this.#known = surface.list();
	}

	/** Sends a local change to the document. @throws any error of the document's worker */
	async changed(by: string | null): Promise<void> {
		if (this.#inFlight === 0 && this.#difference === undefined) return;
		this.#by = by;
		this.#isChanged = true;
		this.#inFlight += 1;
		try {
			await this.#write();
		} finally {
			this.#inFlight -= 1;
		}
	}

	/**
	 * Records a local change while the room has no document. Nothing needs to be sent, because a new document is
	 * initialised from the current list.
	 */
	skip(): void {
		this.#known = this.#surface.list();
	}

	/** Handles an update from the document. */
	received(state: ListState): void {
		if (this.#inFlight === 0) this.#follow(state);
	}

	get #difference(): ListChange | undefined {
		return listChange(this.#known, this.#surface.list(), this.#by);
	}

	async #send(): Promise<void> {
		const clock = this.#clock;
		const { put = [], remove = [] } = this.#difference ?? {};
		const waitMs = this.#sentAt + DEBOUNCE_MS - clock.monotonic();
		// No later change replaces an added or removed item, so waiting would save nothing.
		if (waitMs > 0 && put.length + remove.length === 0)
			await new Promise<void>((resolve) => clock.setTimeout(resolve, waitMs));
		// Even an empty change is sent, because its reply replaces the updates that were ignored meanwhile.
		const change = this.#difference ?? { list: this.#known.list, put: [], remove: [], by: null };
		this.#known = this.#surface.list();
		this.#isChanged = false;
		this.#sentAt = clock.monotonic();
		const settled = (await this.#call({ kind: "change list", change })) as ListState;
		if (!this.#isChanged) this.#follow(settled);
	}

	#follow(state: ListState): void {
		if (isDeepStrictEqual(state, this.#known)) return;
		this.#known = state;
		this.#surface.follow(state);
	}
}
