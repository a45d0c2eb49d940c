import { isTime, MediaPlayer, readDescription, readMediaItem } from "@sensocto/peer";
import { type MediaItem, type PlayerState, phrase, SensoctoError } from "@sensocto/protocol";
import { invalid, missing } from "../../live/read-request.ts";
import type { SurfaceKind } from "../../live/room-server.ts";
import type { Answer, Request, SurfaceContext } from "../../live/surface.ts";
import { PlaylistSurface, type SavedPlaylist } from "../playlist-surface.ts";

/** The persisted state of the media playlist. */
export type SavedMedia = SavedPlaylist<MediaItem, PlayerState>;

/** Synchronised audio and video playback for a room. */
export class MediaSurface extends PlaylistSurface<MediaItem, MediaPlayer> {
	protected readonly name = "media";

	constructor(context: SurfaceContext, { item_id, items, player }: SavedMedia = {}) {
		super(context, new MediaPlayer(context.clock, items, item_id), player);
	}

	/** Pauses where the last person left. Otherwise the item would end without listeners, and the position be lost. */
	override abandon(leftAt: number): void {
		const { server_time_ms, state } = this.player.state;
		if (state !== "playing" || server_time_ms > leftAt) return;
		this.player.pause(leftAt);
		this.#publishPlayer();
	}

	protected override actWithoutControl(what: string, request: Request): Answer {
		const { item_id, revision } = request;
		switch (what) {
			case "add":
				return this.#add(request);
			case "ended":
				if (typeof item_id !== "string" || typeof revision !== "number")
					return invalid("item_id and revision");
				this.player.ended(item_id, revision);
				return this.#publishPlayer();
			case "describe":
				if (typeof item_id !== "string") return invalid("item_id");
				return this.player.describe(item_id, readDescription(request)) ? this.publishItems() : {};
			default:
				return undefined;
		}
	}

	protected override act(what: string, request: Request): Answer {
		const { item_id, position_ms } = request;
		const id = typeof item_id === "string" ? item_id : undefined;
		switch (what) {
			case "play":
				return this.player.play(id) ? this.#publishPlayer() : missing(id);
			case "pause":
				this.player.pause();
				return this.#publishPlayer();
			case "seek":
				if (!isTime(position_ms)) return invalid("position_ms");
				this.player.seek(position_ms);
				return this.#publishPlayer();
			case "next":
				this.player.next();
				return this.#publishPlayer();
			case "previous":
				this.player.previous();
				return this.#publishPlayer();
			default:
				return super.act(what, request);
		}
	}

	#add(request: Request): Answer {
		const item = readMediaItem(this.context.id(), request);
		if (item === null)
			return new SensoctoError("validation_failed", {
				received: phrase`url must be the URL of a YouTube video, or of an audio or video file`,
			});
		return this.add(item);
	}

	#publishPlayer(): object {
		this.context.broadcast({ player: this.player.state });
		this.context.save();
		return {};
	}
}

/** The entry for the registry of surfaces. */
export const media: SurfaceKind = {
	open: (context, saved) => new MediaSurface(context, saved as SavedMedia | undefined),
	isOn: ({ details }) => details.media_playback_enabled,
};
