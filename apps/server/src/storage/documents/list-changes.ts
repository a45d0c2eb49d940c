import { isDeepStrictEqual } from "node:util";
import type { RoomDoc } from "@sensocto/room-doc";
import type { ListChange, ListState } from "./document-messages.ts";
import type { StoredList } from "./room-tables.ts";

/** The lists of a room's document. */
export const LISTS = ["media", "object_3d"] as const satisfies readonly ListState["list"][];

/** Returns the difference between two states of a list, or undefined if they are equal. */
export function listChange(before: ListState, after: ListState, by: string | null): ListChange | undefined {
	const known = new Map(before.items.map((item) => [item.id, item]));
	const put = after.items.filter((item) => !isDeepStrictEqual(known.get(item.id), item));
	const order = after.items.map(({ id }) => id);
	const ids = new Set(order);
	const remove = before.items.map(({ id }) => id).filter((id) => !ids.has(id));
	// New items are appended anyway, so they need no explicit order.
	const stayed = [...before.items.map(({ id }) => id).filter((id) => ids.has(id))];
	const isOrdered = order.slice(0, stayed.length).every((id, place) => id === stayed[place]);
	const isSamePlayer = isDeepStrictEqual(before.player, after.player);
	if (put.length === 0 && remove.length === 0 && isOrdered && isSamePlayer) return undefined;
	return {
		list: after.list,
		put: put as ListState["items"],
		remove,
		...(!isOrdered && { order }),
		...(!isSamePlayer && { player: after.player }),
		by,
	};
}

/** Reads a list from a document. */
export function readList(doc: RoomDoc, list: ListState["list"]): ListState {
	const items = doc.items(list).map(({ order: _, ...item }) => item);
	const { updated_at: _, updated_by: __, ...player } = doc.state[list].player;
	return { list, items, player } as ListState;
}

/** Applies a list change to a document. */
export function changeList(doc: RoomDoc, { by, list, order, player, put, remove }: ListChange): void {
	for (const id of remove) doc.removeItem(list, id);
	for (const item of put) doc.putItem(list, item as never);
	if (order !== undefined) doc.reorder(list, order);
	if (player !== undefined) doc.setPlayer(list, player as never, by);
}

/** Removes the items that play these sources, and stops their playback. Returns whether the list changed. */
export function removeSources(doc: RoomDoc, list: ListState["list"], sources: readonly string[]): boolean {
	const { items, player } = readList(doc, list);
	const remove = items.filter(({ source }) => sources.includes(source)).map(({ id }) => id);
	const isPlaying = remove.includes(player.item_id ?? "");
	const stopped = {
		...player,
		item_id: null,
		revision: player.revision + 1,
		...("state" in player && { state: "stopped" as const }),
	};
	changeList(doc, { list, put: [], remove, by: null, ...(isPlaying && { player: stopped }) });
	return remove.length > 0;
}

/** Fills the list of a new document. */
export function beginList(doc: RoomDoc, { item_id, items, list, player: stored }: StoredList): void {
	const player = stored ?? readList(doc, list).player;
	changeList(doc, {
		list,
		put: items,
		remove: [],
		...(item_id !== null && { player: { ...player, item_id } }),
		by: null,
	});
}

export const storedList = ({ items, list, player }: ListState): StoredList => ({
	list,
	items,
	item_id: player.item_id,
	player,
});
