import { Object3DPlayer, readCamera, readSceneItem } from "@sensocto/peer";
import type { Object3DItem, Object3DState } from "@sensocto/protocol";
import type { ListState } from "../../../../storage/documents/document-messages.ts";
import { invalid, missing } from "../../live/read-request.ts";
import type { SurfaceKind } from "../../live/room-server.ts";
import type { Answer, Request, SurfaceContext } from "../../live/surface.ts";
import { PlaylistSurface, type SavedPlaylist } from "../playlist-surface.ts";

/** The persisted state of the scene list. */
export type SavedObject3D = SavedPlaylist<Object3DItem, Object3DState>;

/**
 * The camera is stored once it has rested for `restMs`, and every `maxWaitMs` while it moves. Storing every movement
 * would add dozens of changes per second to the room's document.
 */
const CAMERA = { restMs: 300, maxWaitMs: 2_000 } as const;

/** A room's 3D scenes. Everyone sees the controller's scene through the same camera. */
export class Object3DSurface extends PlaylistSurface<Object3DItem, Object3DPlayer> {
	protected readonly name = "object_3d";
	/** The timer of a camera movement that is not stored yet, and the monotonic time by which it must be. */
	#unsavedCamera: { readonly timer: unknown; readonly dueAt: number } | undefined;

	constructor(context: SurfaceContext, { item_id, items, player }: SavedObject3D = {}) {
		super(context, new Object3DPlayer(items, item_id), player);
	}

	/** Keeps a camera movement that is not stored yet, because it is newer than the document's camera. */
	override follow(state: ListState): void {
		const { camera, item_id } = this.player.state;
		const isMoving = this.#unsavedCamera !== undefined && state.player.item_id === item_id;
		super.follow(isMoving ? ({ ...state, player: { ...state.player, camera } } as ListState) : state);
	}

	override close(): void {
		this.#saveCamera();
		super.close();
	}

	protected override actWithoutControl(what: string, request: Request): Answer {
		return what === "add" ? this.#add(request) : undefined;
	}

	protected override act(what: string, request: Request): Answer {
		const { camera, item_id } = request;
		const id = typeof item_id === "string" ? item_id : undefined;
		switch (what) {
			case "look": {
				const read = camera === null ? null : readCamera(camera);
				if (read === undefined)
					return invalid("camera", "null, or a position and a target of three numbers each");
				this.player.look(read);
				this.context.broadcast({ player: this.player.state });
				this.#saveCameraLater();
				return {};
			}
			case "show":
				return id !== undefined && this.player.show(id) ? this.publishItems() : missing(id);
			case "next":
				this.player.next();
				return this.publishItems();
			case "previous":
				this.player.previous();
				return this.publishItems();
			default:
				return super.act(what, request);
		}
	}

	#saveCameraLater(): void {
		const { clock } = this.context;
		const now = clock.monotonic();
		const dueAt = this.#unsavedCamera?.dueAt ?? now + CAMERA.maxWaitMs;
		if (this.#unsavedCamera !== undefined) clock.clearTimeout(this.#unsavedCamera.timer);
		const delayMs = Math.max(0, Math.min(CAMERA.restMs, dueAt - now));
		this.#unsavedCamera = { dueAt, timer: clock.setTimeout(() => this.#saveCamera(), delayMs) };
	}

	#saveCamera(): void {
		if (this.#unsavedCamera === undefined) return;
		this.context.clock.clearTimeout(this.#unsavedCamera.timer);
		this.#unsavedCamera = undefined;
		this.context.save();
	}

	#add(request: Request): Answer {
		const item = readSceneItem(this.context.id(), request);
		if (item === null)
			return invalid(
				"url",
				"the URL of a file uploaded to this room: .ply, .splat, .ksplat, .spz, .sog or .glb",
			);
		return this.add(item);
	}
}

/** The entry for the registry of surfaces. */
export const object3d: SurfaceKind = {
	open: (context, saved) => new Object3DSurface(context, saved as SavedObject3D | undefined),
	isOn: ({ details }) => details.object_3d_enabled,
};
