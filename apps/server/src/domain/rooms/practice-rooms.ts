import { createHash } from "node:crypto";
import { SensoctoError } from "@sensocto/protocol";
import { isGuestId } from "../../policy/identity.ts";
import type { Room, RoomEvent } from "./room.ts";
import { DEFAULT_DETAILS, type RoomDetails } from "./room-resources.ts";
import type { RoomRows } from "./room-rows.ts";
import type { RoomStore } from "./room-store.ts";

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
	readonly store: Pick<RoomStore, "find" | "follow" | "get" | "of" | "practiceRoomsOf">;
}

/**
 * The rooms in which people practise alone.
 *
 * 1. A practice room has one member, no host and no code. Its settings never change, and it is deleted with its person.
 * 2. The choice to share practice with a room's hosts is part of the membership in that room, and ends with it.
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

	/** Starts or stops sharing a member's practice with a room's hosts. @throws SensoctoError `not_in_room` */
	async share(room: Room, personId: string, isShared: boolean): Promise<void> {
		const { rows, store } = this.#context;
		const event: RoomEvent = { kind: "practice sharing changed" };
		const statement = rows.with(room.id, event);
		const change = { shares_practice: isShared };
		const { numUpdatedRows } = await (isGuestId(personId)
			? statement
					.updateTable("room_guests")
					.set(change)
					.where("room_id", "=", room.id)
					.where("guest_id", "=", personId)
					.where("role", "is not", null)
			: statement
					.updateTable("room_memberships")
					.set(change)
					.where("room_id", "=", room.id)
					.where("user_id", "=", personId)
		).executeTakeFirstOrThrow();
		if (numUpdatedRows === 0n) throw new SensoctoError("not_in_room", { id: personId });
		await store.follow(room.id, event);
	}

	/** Moves a guest's practice to an account. If both have practised, only the rooms that both share it with keep access. */
	async transfer(guestId: string, userId: string): Promise<void> {
		const { rows, store } = this.#context;
		const moved = store.practiceRoomsOf(guestId);
		if (moved.length === 0) return;
		const practitioners = store.practiceRoomsOf(userId).length === 0 ? [guestId] : [guestId, userId];
		for (const room of store.of(userId)) {
			const isShared = practitioners.every((id) => room.practiceSharers.has(id));
			if (isShared !== room.practiceSharers.has(userId)) await this.share(room, userId, isShared);
		}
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
