import type { MediaItem, PlayerState } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { Playlist } from "./playlist.ts";

/** Beyond this position, in ms, "previous" restarts the current item. */
const RESTART_MS = 3_000;

/**
 * A room's media playlist and its playback state.
 *
 * Invariants:
 * 1. The position is sent as an anchor (position and server time), so normal playback needs no messages.
 * 2. An item ends once, however many players report its end.
 * 3. "Next" on the last item stops playback. "Previous" on the first item restarts it.
 */
export class MediaPlayer {
	readonly #clock: Pick<Clock, "now">;
	readonly #list: Playlist<MediaItem>;
	#state: PlayerState;

	constructor(clock: Pick<Clock, "now">, items: readonly MediaItem[] = [], itemId: string | null = null) {
		this.#clock = clock;
		this.#list = new Playlist(items);
		const item = this.#list.find(itemId) ?? items[0];
		this.#state = {
			state: "stopped",
			item_id: item?.id ?? null,
			position_ms: item?.start_ms ?? 0,
			server_time_ms: clock.now(),
			revision: 0,
		};
	}

	get items(): readonly MediaItem[] {
		return this.#list.items;
	}

	get state(): PlayerState {
		return this.#state;
	}

	/** Current position in ms. */
	get positionMs(): number {
		const { position_ms, server_time_ms, state } = this.#state;
		return state === "playing" ? position_ms + this.#clock.now() - server_time_ms : position_ms;
	}

	/** Replaces the state with that of the room's document. */
	follow(items: readonly MediaItem[], state: PlayerState): void {
		this.#list.items = items;
		this.#state = state;
	}

	/** Appends an item. Returns false if the playlist is full. */
	add(item: MediaItem): boolean {
		if (!this.#list.add(item)) return false;
		if (this.#state.item_id === null) this.#select(item, "stopped");
		return true;
	}

	/**
	 * Removes an item. If it was the current item, the next one takes over its playback state. If there is no next
	 * item, the previous one becomes current and playback stops.
	 */
	remove(id: string): boolean {
		if (this.#list.find(id) === undefined) return false;
		const next = this.#list.remove(id);
		if (this.#state.item_id !== id) return true;
		if (next !== undefined) this.#select(next, this.#state.state);
		else this.#select(this.#list.items.at(-1), "stopped");
		return true;
	}

	/** Reorders the items. Unlisted items follow in their previous order. */
	reorder(ids: readonly string[]): void {
		this.#list.reorder(ids);
	}

	play(id: string | null = this.#state.item_id): boolean {
		const item = this.#list.find(id);
		if (item === undefined) return false;
		if (item.id !== this.#state.item_id) this.#select(item, "playing");
		else if (this.#state.state !== "playing") this.#change("playing", this.positionMs);
		return true;
	}

	/** @param at The server time whose position is kept. */
	pause(at = this.#clock.now()): void {
		const { position_ms, server_time_ms, state } = this.#state;
		if (state === "playing") this.#change("paused", position_ms + at - server_time_ms);
	}

	/** @param positionMs Offset from the start of the item. */
	seek(positionMs: number): void {
		const { duration_ms = null } = this.#list.find(this.#state.item_id) ?? {};
		const { state } = this.#state;
		const within = Math.max(0, Math.min(positionMs, duration_ms ?? Number.POSITIVE_INFINITY));
		this.#change(state === "stopped" ? "paused" : state, within);
	}

	next(): void {
		const next = this.#list.beside(this.#state.item_id, 1);
		if (next !== undefined) this.#select(next, this.#state.state);
		else this.#change("stopped", this.#list.find(this.#state.item_id)?.start_ms ?? 0);
	}

	previous(): void {
		const before = this.#list.beside(this.#state.item_id, -1);
		const isLate = this.positionMs > RESTART_MS || before === undefined;
		const item = isLate ? this.#list.find(this.#state.item_id) : before;
		if (item !== undefined) this.#select(item, this.#state.state);
	}

	/** Advances to the next item when a player reports the end, unless another player has already done so. */
	ended(id: string, revision: number): void {
		if (id === this.#state.item_id && revision === this.#state.revision && this.#state.state === "playing")
			this.next();
	}

	/** Fills in a missing duration or title that a player reported. Returns whether the item changed. */
	describe(id: string, { duration_ms, title }: Partial<Pick<MediaItem, "duration_ms" | "title">>): boolean {
		const item = this.#list.find(id);
		if (item === undefined) return false;
		const known = {
			...item,
			duration_ms: item.duration_ms ?? duration_ms ?? null,
			title: item.title === "" ? (title ?? "") : item.title,
		};
		if (known.duration_ms === item.duration_ms && known.title === item.title) return false;
		this.#list.replace(known);
		return true;
	}

	#select(item: MediaItem | undefined, state: PlayerState["state"]): void {
		const position_ms = item?.start_ms ?? 0;
		this.#state = { ...this.#state, item_id: item?.id ?? null };
		this.#change(item === undefined ? "stopped" : state, position_ms);
	}

	#change(state: PlayerState["state"], position_ms: number): void {
		this.#state = {
			state,
			item_id: this.#state.item_id,
			position_ms,
			server_time_ms: this.#clock.now(),
			revision: this.#state.revision + 1,
		};
	}
}
