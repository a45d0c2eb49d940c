import type { Message } from "@sensocto/protocol";
import type { Room, RoomEvent } from "../../domain/rooms/room.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import { may } from "../../policy/may.ts";
import { mayUseRoom } from "../../policy/restricted.ts";
import { isOpenToAll } from "../../policy/rooms.ts";
import type { Channel, ChannelReply, ChannelSocket } from "../socket/channels/channel.ts";
import { replyToPing } from "../socket/channels/ping-and-shout.ts";
import type { RoomViews } from "./room-views.ts";

/** Pushes a person's rooms and the public rooms, and changes to both. */
export class LobbyChannel implements Channel {
	readonly #socket: ChannelSocket;
	readonly #store: RoomStore;
	readonly #views: RoomViews;
	readonly #personId: string;
	/** Ids of the rooms that have been sent to the client. */
	readonly #shown = new Set<string>();

	constructor(socket: ChannelSocket, personId: string, context: { store: RoomStore; views: RoomViews }) {
		this.#socket = socket;
		this.#personId = personId;
		this.#store = context.store;
		this.#views = context.views;
	}

	joined(): void {
		this.#socket.push("lobby_state", {
			my_rooms: this.#list(this.#store.of(this.#personId)),
			public_rooms: this.#list(this.#store.public()),
		});
	}

	happened(room: Room, event: RoomEvent): void {
		if (!mayUseRoom(this.#socket.connection.identity, room.id)) return;
		if (event.kind === "practice sharing changed") return;
		const isAboutMe = "personId" in event && event.personId === this.#personId;
		const isSeen = isOpenToAll(room) || room.members.has(this.#personId);
		const room_id = room.id;
		if (isAboutMe && event.kind !== "promoted")
			this.#socket.push("membership_changed", { room_id, action: event.kind, user_id: this.#personId });
		if (!isSeen || event.kind === "closed") {
			if (this.#shown.delete(room_id)) this.#socket.push("room_removed", { room_id });
			return;
		}
		const isNew = event.kind === "made" || (isAboutMe && event.kind === "joined");
		this.#socket.push(isNew ? "room_added" : "room_updated", this.#view(room));
	}

	receive({ event, payload }: Message): ChannelReply | null {
		return event === "ping" ? replyToPing(payload) : null;
	}

	left(): void {}

	#list(rooms: readonly Room[]): object[] {
		const { identity } = this.#socket.connection;
		return rooms.filter(({ id }) => mayUseRoom(identity, id)).map((room) => this.#view(room));
	}

	#view(room: Room): object {
		const { identity } = this.#socket.connection;
		this.#shown.add(room.id);
		const sensors = may(identity, "see", room) ? this.#views.sensors(room, identity) : [];
		return { ...this.#views.room(room, identity, this.#personId), sensors };
	}
}
