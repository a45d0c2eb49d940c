import { isDeepStrictEqual } from "node:util";
import {
	ITEM_ID,
	type ListReader,
	MAX_ITEMS,
	MEDIA_READER,
	MediaPlayer,
	Object3DPlayer,
	SCENE_READER,
	validItems,
} from "@sensocto/peer";
import type { MediaItem, Object3DItem, Object3DState, PlayerState } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type SurfaceResource, surfaceRefusal } from "../../../policy/surfaces.ts";
import type { ListState } from "../../../storage/documents/document-messages.ts";

type Item = ListState["items"][number];

interface List<I, P> {
	readonly items: readonly I[];
	readonly player: P;
}

/** Expresses the edits of one type of list with the parsers and the player that handle the channel's requests. */
interface ListType<I, P> extends ListReader<I, P> {
	/** Returns the part of an edit that the commands which need no control can achieve. */
	withoutControl(before: List<I, P>, after: List<I, P>, clock: Clock): List<I, P>;
}

/** Largest accepted difference between the reported start of the next item and the server's clock, in ms. */
const MAX_SKEW_MS = 5_000;

const MEDIA: ListType<MediaItem, PlayerState> = {
	...MEDIA_READER,
	withoutControl(before, after, clock) {
		const player = new MediaPlayer(clock);
		player.follow(before.items, before.player);
		for (const item of after.items)
			if (player.items.some(({ id }) => id === item.id)) player.describe(item.id, item);
			else player.add(item);
		const { item_id, revision } = before.player;
		if (item_id !== null) player.ended(item_id, revision);
		const { items, state } = player;
		// Without a current item, adding selects the first one. The selection can arrive after the item.
		const next = item_id === null ? new MediaPlayer(clock, items).state : state;
		const isNext =
			isSameExceptTime(next, after.player) &&
			(next.state !== "playing" || Math.abs(after.player.server_time_ms - clock.now()) <= MAX_SKEW_MS);
		return { items, player: isNext ? after.player : before.player };
	},
};

const SCENES: ListType<Object3DItem, Object3DState> = {
	...SCENE_READER,
	withoutControl(before, after) {
		const player = new Object3DPlayer(before.items);
		for (const item of after.items) if (!player.items.some(({ id }) => id === item.id)) player.add(item);
		const isFirst = before.player.item_id === null && isSameExceptTime(player.state, after.player);
		return { items: player.items, player: isFirst ? after.player : before.player };
	},
};

const isSameExceptTime = (a: object, b: object): boolean =>
	isDeepStrictEqual({ ...a, revision: 0, server_time_ms: 0 }, { ...b, revision: 0, server_time_ms: 0 });

/** Returns a list without the items and the player state that the room channel would reject from anyone. */
export function validList({ items: given, list, player }: ListState, clock: Clock): ListState {
	const type: ListType<Item, ListState["player"]> = list === "media" ? MEDIA : SCENES;
	const initial = (list === "media" ? new MediaPlayer(clock) : new Object3DPlayer()).state;
	return {
		list,
		items: validItems<Item>(type, given),
		player: type.readPlayer(player) ?? initial,
	} as ListState;
}

/**
 * Returns the list that results from an edit in the room's document, without the parts that the room channel would
 * refuse.
 *
 * @param personId The author of the edit, or null if the author is unknown.
 */
export function reviewList(
	before: ListState,
	after: ListState,
	{ clock, personId, surface }: { clock: Clock; personId: string | null; surface: SurfaceResource },
): ListState {
	if (surfaceRefusal(surface, personId, false) !== undefined) return before;
	const type: ListType<Item, ListState["player"]> = before.list === "media" ? MEDIA : SCENES;
	const known = new Map<string, Item>(before.items.map((item) => [item.id, item]));
	let space = MAX_ITEMS - after.items.filter(({ id }) => known.has(id)).length;
	const items = after.items.flatMap((item): Item | [] => {
		const old = known.get(item.id);
		if (old !== undefined) return isDeepStrictEqual(old, item) ? old : (type.readItem(item) ?? old);
		const added = ITEM_ID.test(item.id) ? type.readItem(item) : null;
		return added !== null && space-- > 0 ? added : [];
	});
	const { item_id } = after.player;
	const isListed = item_id === null || items.some(({ id }) => id === item_id);
	const valid = { items, player: (isListed && type.readPlayer(after.player)) || before.player };
	const hasControl = surfaceRefusal(surface, personId, true) === undefined;
	return {
		list: before.list,
		...(hasControl ? valid : type.withoutControl(before, valid, clock)),
	} as ListState;
}
