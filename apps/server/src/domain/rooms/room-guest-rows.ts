import type { Insertable } from "kysely";
import type { RoomEvent, WithEvent } from "./room.ts";
import type { RoomGuestsTable } from "./tables.ts";

/** Stores the memberships of guests. `GuestUserStore` deletes them together with the guest. */
export class RoomGuestRows {
	readonly #withEvent: WithEvent;

	constructor(withEvent: WithEvent) {
		this.#withEvent = withEvent;
	}

	async set(
		roomId: string,
		guestId: string,
		change: Omit<Insertable<RoomGuestsTable>, "room_id" | "guest_id">,
		event: RoomEvent,
	): Promise<void> {
		await this.#withEvent(roomId, event)
			.insertInto("room_guests")
			.values({ room_id: roomId, guest_id: guestId, ...change })
			.onConflict((conflict) => conflict.columns(["room_id", "guest_id"]).doUpdateSet(change))
			.execute();
	}
}
