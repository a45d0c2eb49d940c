import { type Insertable, sql } from "kysely";
import type { RoomEvent, WithEvent } from "./room.ts";
import type { RoomGuestsTable } from "./tables.ts";

type GuestChange = Omit<Insertable<RoomGuestsTable>, "room_id" | "guest_id">;

/** Stores the memberships of guests. `GuestUserStore` deletes them together with the guest. */
export class RoomGuestRows {
	readonly #withEvent: WithEvent;

	constructor(withEvent: WithEvent) {
		this.#withEvent = withEvent;
	}

	async set(roomId: string, guestId: string, change: GuestChange, event: RoomEvent): Promise<void> {
		await this.#withEvent(roomId, event)
			.insertInto("room_guests")
			.values({ room_id: roomId, guest_id: guestId, ...change })
			.onConflict((conflict) => conflict.columns(["room_id", "guest_id"]).doUpdateSet(change))
			.execute();
	}

	/**
	 * Like {@link set}, but skips a guest who has a role, was removed, or would stop being a viewer. Returns whether the
	 * membership can be read now, which also needs the guest's own row.
	 */
	async addUnlessRestricted(
		roomId: string,
		guestId: string,
		change: GuestChange,
		event: RoomEvent,
	): Promise<boolean> {
		const isUnrestricted = sql<boolean>`room_guests.role is null and room_guests.blocked_code is null
			and (not room_guests.was_viewer or excluded.role = 'viewer')`;
		const added = await this.#withEvent(roomId, event)
			.insertInto("room_guests")
			.values({ room_id: roomId, guest_id: guestId, ...change })
			.onConflict((conflict) =>
				conflict.columns(["room_id", "guest_id"]).doUpdateSet(change).where(isUnrestricted),
			)
			.returning(sql<boolean>`exists (select from guests where guests.id = guest_id)`.as("is_readable"))
			.execute();
		return added[0]?.is_readable === true;
	}
}
