import { type Camera, phrase, SensoctoError } from "@sensocto/protocol";
import type { RoomDoc } from "@sensocto/room-doc";
import type { Clock } from "@sensocto/supervision";
import {
	MEDIA_READER,
	readDescription,
	readMediaItem,
	SCENE_READER,
	validItems,
} from "../playlists/list-readers.ts";
import { MediaPlayer } from "../playlists/media-player.ts";
import { Object3DPlayer } from "../playlists/object3d-player.ts";
import { MAX_ITEMS } from "../playlists/playlist.ts";

type ListCommand = { do: "remove"; item_id: string } | { do: "reorder"; item_ids: string[] };

/** A request of the media panel, as it would be sent on the room channel. */
export type MediaCommand =
	| ListCommand
	| { do: "pause" | "next" | "previous" }
	| { do: "play"; item_id?: string }
	| { do: "seek"; position_ms: number }
	| { do: "ended"; item_id: string; revision: number }
	| { do: "describe"; item_id: string }
	| { do: "add"; id: string; url: string; title: string };

/** A request of the 3D panel. */
export type SceneCommand = ListCommand | { do: "show"; item_id: string } | { do: "look"; camera: Camera };

/** Returns a player with the valid part of a document's media playlist. */
export function mediaPlayerOf(doc: RoomDoc, clock: Pick<Clock, "now">): MediaPlayer {
	const player = new MediaPlayer(clock);
	player.follow(
		validItems(MEDIA_READER, doc.items("media")),
		MEDIA_READER.readPlayer(doc.state.media.player) ?? player.state,
	);
	return player;
}

/** Returns a player with the valid part of a document's scenes. */
export function scenePlayerOf(doc: RoomDoc): Object3DPlayer {
	const player = new Object3DPlayer();
	player.follow(
		validItems(SCENE_READER, doc.items("object_3d")),
		SCENE_READER.readPlayer(doc.state.object_3d.player) ?? player.state,
	);
	return player;
}

/** Applies a command to the media playlist. @throws SensoctoError if an item cannot be added */
export function commandMedia(
	doc: RoomDoc,
	clock: Pick<Clock, "now">,
	command: MediaCommand,
	by: string,
): void {
	const player = mediaPlayerOf(doc, clock);
	const { items, state } = player;
	switch (command.do) {
		case "add": {
			const item = readMediaItem(command.id, command);
			if (item === null)
				throw new SensoctoError("validation_failed", {
					received: phrase`url must be the URL of a YouTube video, or of an audio or video file`,
				});
			if (!player.add(item)) throw new SensoctoError("room_full", { limit: MAX_ITEMS, of: phrase`entries` });
			break;
		}
		case "describe":
			player.describe(command.item_id, readDescription(command));
			break;
		case "play":
			player.play(command.item_id);
			break;
		case "seek":
			player.seek(command.position_ms);
			break;
		case "ended":
			player.ended(command.item_id, command.revision);
			break;
		case "remove":
			player.remove(command.item_id);
			doc.removeItem("media", command.item_id);
			break;
		case "reorder":
			doc.reorder("media", command.item_ids);
			break;
		default:
			player[command.do]();
	}
	for (const item of player.items) if (!items.includes(item)) doc.putItem("media", item);
	if (player.state !== state) doc.setPlayer("media", player.state, by);
}

/** Applies a command to the scenes. */
export function commandScene(doc: RoomDoc, command: SceneCommand, by: string): void {
	const player = scenePlayerOf(doc);
	const { state } = player;
	switch (command.do) {
		case "show":
			player.show(command.item_id);
			break;
		case "look":
			player.look(command.camera);
			break;
		case "remove":
			player.remove(command.item_id);
			doc.removeItem("object_3d", command.item_id);
			break;
		case "reorder":
			doc.reorder("object_3d", command.item_ids);
	}
	if (player.state !== state) doc.setPlayer("object_3d", player.state, by);
}
