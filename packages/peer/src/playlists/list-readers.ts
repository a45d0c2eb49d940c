import type { MediaItem, Object3DItem, Object3DState, PlayerState } from "@sensocto/protocol";
import { readMediaAddress } from "./media-address.ts";
import { readCamera, readSceneAddress } from "./object3d-player.ts";
import { MAX_ITEMS } from "./playlist.ts";

type Request = Readonly<Record<string, unknown>>;

/** The ids of new items are chosen by their author, and become database keys. */
export const ITEM_ID = /^[\w-]{1,64}$/;

/** Titles from users or players are truncated to this length. */
const MAX_TITLE = 200;

/** Returns a truncated title, or an empty string if there is none. */
export const readTitle = (value: unknown): string =>
	typeof value === "string" ? value.slice(0, MAX_TITLE).toWellFormed() : "";

/** A time or position in ms. */
export const isTime = (value: unknown): value is number =>
	typeof value === "number" && Number.isFinite(value) && value >= 0;

/** Maximum accepted duration of an item, in ms (one week). */
const MAX_DURATION_MS = 604_800_000;

/** Creates an item from an `add` request. Returns null if the URL is not playable. */
export function readMediaItem(id: string, { title, url }: Request): MediaItem | null {
	const source = typeof url === "string" ? readMediaAddress(url) : null;
	if (source === null) return null;
	const isVideo = source.kind === "youtube";
	return {
		id,
		kind: source.kind,
		source: isVideo ? source.videoId : source.url,
		title: readTitle(title),
		duration_ms: null,
		start_ms: isVideo ? source.startMs : 0,
	};
}

/** Returns the valid fields of a `describe` request. */
export const readDescription = ({
	duration_ms,
	title,
}: Request): Partial<Pick<MediaItem, "duration_ms" | "title">> => ({
	...(isTime(duration_ms) && duration_ms > 0 && { duration_ms: Math.min(duration_ms, MAX_DURATION_MS) }),
	...(typeof title === "string" && { title: readTitle(title) }),
});

/** Creates an item from an `add` request. Returns null if the URL is not an uploaded scene. */
export function readSceneItem(id: string, { title, url }: Request): Object3DItem | null {
	const scene = typeof url === "string" ? readSceneAddress(url) : null;
	return scene && { ...scene, id, title: readTitle(title) };
}

/** Validates a playlist in a document, to which other peers may have written anything. */
export interface ListReader<I, P> {
	/** Returns an item as the channel would have created it, or null if the channel would reject it. */
	readItem(item: I): I | null;
	/** Returns the known fields of a player state, or undefined if a value is invalid. */
	readPlayer(player: P): P | undefined;
}

/** The reader of the media playlist. */
export const MEDIA_READER: ListReader<MediaItem, PlayerState> = {
	readItem({ duration_ms, id, kind, source, start_ms, title }) {
		const url = kind === "youtube" ? `https://youtu.be/${source}?t=${Math.floor(start_ms / 1_000)}` : source;
		const item = readMediaItem(id, { title, url });
		return item && { ...item, ...readDescription({ duration_ms }) };
	},
	readPlayer: ({ item_id, position_ms, revision, server_time_ms, state }) =>
		[position_ms, revision, server_time_ms].every(isTime)
			? { state, item_id, position_ms, server_time_ms, revision }
			: undefined,
};

/** The reader of the 3D scenes. */
export const SCENE_READER: ListReader<Object3DItem, Object3DState> = {
	readItem: ({ id, source, title }) => readSceneItem(id, { title, url: source }),
	readPlayer({ camera: given, item_id, revision }) {
		const camera = given && readCamera(given);
		return camera === undefined || !isTime(revision) ? undefined : { item_id, camera, revision };
	},
};

/** Returns the items that the room channel would accept. */
export function validItems<I extends { readonly id: string }>(
	reader: Pick<ListReader<I, never>, "readItem">,
	given: readonly I[],
): I[] {
	const unique = new Map(given.map((item) => [item.id, item]));
	const items = [...unique.values()].flatMap(
		(item) => (ITEM_ID.test(item.id) && reader.readItem(item)) || [],
	);
	return items.slice(0, MAX_ITEMS);
}
