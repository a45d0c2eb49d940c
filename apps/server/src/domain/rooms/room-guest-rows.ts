import type { Insertable, Selectable } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { RoomEvent, WithEvent } from "./room.ts";
import type { RoomGuestsTable } from "./tables.ts";

/** Stores the memberships of guests. `GuestUserStore` deletes them together with the guest. */
export class RoomGuestRows {
	readonly #database: DatabaseRef;

	readonly #withEvent: WithEvent;

	constructor(database: DatabaseRef, withEvent: WithEvent) {
		this.#withEvent = withEvent;
		this.#database = database;
	}

	/** Returns the rows of one room, or of all. */
	read(roomId?: string): Promise<Selectable<RoomGuestsTable>[]> {
		return this.#database
			.get()
			.kysely.selectFrom("room_guests")
			.innerJoin("guests", "guests.id", "guest_id")
			.selectAll("room_guests")
			.$if(roomId !== undefined, (query) => query.where("room_id", "=", roomId!))
			.execute();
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
