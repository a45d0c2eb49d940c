import { may } from "../../policy/may.ts";
import type { Searchable } from "../search/searchable.ts";
import type { RoomStore } from "./room-store.ts";

/** Finds rooms by their names and descriptions. */
export function searchableRooms(store: RoomStore): Searchable {
	return {
		kind: "room",
		all: () => Array.from(store.all(), ({ id }) => id),
		onChange: (listener) => store.onChange((room) => room.offers("listing") && listener(room.id)),
		text: (id) => {
			const room = store.find(id);
			if (!room?.offers("listing")) return undefined;
			return { name: room.details.name, about: room.details.description ?? "" };
		},
		isVisibleTo: (who, id) => may(who, "see", store.resource(id)),
		show: (id) => {
			const room = store.find(id);
			return room && { kind: "room", id, title: room.details.name, path: `/rooms/${id}` };
		},
	};
}
