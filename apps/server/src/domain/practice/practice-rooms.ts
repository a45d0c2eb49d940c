import { createHash } from "node:crypto";
import { isGuestId } from "../../policy/identity.ts";
import type { Room, RoomEvent } from "../rooms/room.ts";
import { DEFAULT_DETAILS, type RoomDetails } from "../rooms/room-resources.ts";
import type { RoomRows } from "../rooms/room-rows.ts";
import type { RoomStore } from "../rooms/room-store.ts";
import type { PracticeSharing } from "../rooms/sharing/practice/practice-sharing.ts";

/** The waiting room, from which no host can admit anyone, also rules out tickets. */
const DETAILS: RoomDetails = {
	...DEFAULT_DETAILS,
	name: "Practice",
	waiting_room: true,
	calls_enabled: false,
	media_playback_enabled: false,
	object_3d_enabled: false,
	live_audience: "hosts",
	history_audience: "hosts",
};

/** Dependencies of {@link PracticeRooms}. */
export interface PracticeRoomsContext {
	readonly rows: Pick<RoomRows, "with">;
	readonly sharing: Pick<PracticeSharing, "transfer">;
	readonly store: Pick<RoomStore, "find" | "follow" | "get" | "practiceRoomsOf">;
}

/**
 * The rooms in which people practise alone.
 *
 * A practice room has one member, no host and no code. Its settings never change, and it is deleted with its person.
 */
export class PracticeRooms {
	readonly #context: PracticeRoomsContext;

	constructor(context: PracticeRoomsContext) {
		this.#context = context;
	}

	/** Returns a person's practice room, and creates it on first use. */
	async open(personId: string): Promise<Room> {
		const { rows, store } = this.#context;
		const id = roomIdOf(personId);
		if (store.find(id) === undefined) {
			const event: RoomEvent = { kind: "made" };
			await rows
				.with(id, event)
				.insertInto("rooms")
				.values({ id, ...DETAILS, ...columnsOf(personId) })
				.onConflict((conflict) => conflict.doNothing())
				.execute();
			await store.follow(id, event);
		}
		return store.get(id);
	}

	/** Moves a guest's practice to an account, together with its grants. */
	async transfer(guestId: string, userId: string): Promise<void> {
		const { rows, sharing, store } = this.#context;
		const moved = store.practiceRoomsOf(guestId);
		await sharing.transfer(guestId, userId);
		for (const { id } of moved) {
			const event: RoomEvent = { kind: "changed" };
			await rows.with(id, event).updateTable("rooms").set(columnsOf(userId)).where("id", "=", id).execute();
			await store.follow(id, event);
		}
	}
}

const columnsOf = (personId: string) => ({
	practice_user_id: isGuestId(personId) ? null : personId,
	practice_guest_id: isGuestId(personId) ? personId : null,
});

/** Derives a version 8 UUID from the person's id, so that concurrent requests on several nodes create one room. */
function roomIdOf(personId: string): string {
	const hex = createHash("sha256").update(`practice ${personId}`).digest("hex");
	return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-8${hex.slice(12, 15)}-8${hex.slice(15, 18)}-${hex.slice(18, 30)}`;
}
