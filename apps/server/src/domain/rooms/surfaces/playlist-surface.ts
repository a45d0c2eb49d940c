import { MAX_ITEMS } from "@sensocto/peer";
import { phrase, SensoctoError } from "@sensocto/protocol";
import type { ListState } from "../../../storage/documents/document-messages.ts";
import type { ListSurface } from "../documents/shared-list.ts";
import { invalid, isTexts, missing } from "../live/read-request.ts";
import { type Answer, type Request, Surface, type SurfaceContext } from "../live/surface.ts";

/** A playlist item and its source. */
interface Entry {
	readonly id: string;
	readonly source: string;
}

/** Steps through the items of a playlist. */
interface Player<Item extends Entry> {
	readonly items: readonly Item[];
	readonly state: { readonly item_id: string | null };
	follow(items: readonly Item[], state: this["state"]): void;
	add(item: Item): boolean;
	remove(id: string): unknown;
	reorder(ids: readonly string[]): void;
}

/** The persisted state of a playlist. */
export interface SavedPlaylist<Item, State> {
	readonly items?: readonly Item[];
	readonly item_id?: string | null;
	/** The playback state or the camera. Absent if an earlier version stored the playlist. */
	readonly player?: State;
}

/** A surface with a playlist. Implements the editing operations that all item types share. */
export abstract class PlaylistSurface<Item extends Entry, P extends Player<Item>>
	extends Surface
	implements ListSurface
{
	/** Name of the list in the room's document. */
	protected abstract readonly name: ListState["list"];
	protected readonly player: P;

	/** @param saved The state from which the player continues. */
	constructor(context: SurfaceContext, player: P, saved: P["state"] | undefined) {
		super(context);
		this.player = player;
		if (saved !== undefined) this.#continueFrom(saved);
	}

	snapshot(): { items: readonly Item[]; player: P["state"]; control: Surface["control"]["state"] } {
		return { items: this.player.items, player: this.player.state, control: this.control.state };
	}

	savedState(): SavedPlaylist<Item, P["state"]> {
		const { items, state } = this.player;
		return { items, item_id: state.item_id, player: state };
	}

	override liveState(): object {
		return { ...super.liveState(), player: this.player.state };
	}

	override resume(state: object): void {
		super.resume(state);
		this.#continueFrom((state as { player: P["state"] }).player);
	}

	list(): ListState {
		return { list: this.name, items: this.player.items, player: this.player.state } as unknown as ListState;
	}

	follow({ items, player }: ListState): void {
		this.player.follow(items as unknown as readonly Item[], player as P["state"]);
		this.publishItems();
	}

	/** Handles "remove" and "reorder". Subclasses add their own actions. */
	protected act(what: string, { item_id, item_ids }: Request): Answer {
		switch (what) {
			case "remove":
				return this.#remove(item_id);
			case "reorder":
				if (!isTexts(item_ids, MAX_ITEMS)) return invalid("item_ids");
				this.player.reorder(item_ids);
				return this.publishItems();
			default:
				return undefined;
		}
	}

	protected add(item: Item): Answer {
		if (!this.player.add(item))
			return new SensoctoError("room_full", { limit: MAX_ITEMS, of: phrase`entries` });
		this.publishItems();
		return { item };
	}

	/** Broadcasts and stores the items and the player state. */
	protected publishItems(): object {
		this.context.broadcast({ items: this.player.items, player: this.player.state });
		this.context.save();
		return {};
	}

	#continueFrom(state: P["state"]): void {
		if (state.item_id === this.player.state.item_id) this.player.follow(this.player.items, state);
	}

	#remove(id: unknown): Answer {
		const item = this.player.items.find((each) => each.id === id);
		if (item === undefined) return missing(typeof id === "string" ? id : undefined);
		this.player.remove(item.id);
		if (!this.player.items.some(({ source }) => source === item.source)) this.context.drop(item.source);
		return this.publishItems();
	}
}
