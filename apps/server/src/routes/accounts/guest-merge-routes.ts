import { SensoctoError } from "@sensocto/protocol";
import { doneSchema } from "@sensocto/protocol/schemas";
import { sql } from "kysely";
import { guestTokenOf } from "../../accounts/authenticator.ts";
import { setCookie } from "../../accounts/cookies.ts";
import type { GuestUserStore } from "../../accounts/guests/guest-user-store.ts";
import { GUEST_COOKIE, type Guests } from "../../accounts/guests/guests.ts";
import type { PracticePlans } from "../../domain/practice/practice-plans.ts";
import type { PracticeRooms } from "../../domain/practice/practice-rooms.ts";
import type { Quotas } from "../../domain/quotas/quotas.ts";
import type { Attendees } from "../../domain/recordings/sessions/attendees.ts";
import type { Wearers } from "../../domain/recordings/wearers.ts";
import type { Joiner, Memberships } from "../../domain/rooms/memberships.ts";
import type { Room } from "../../domain/rooms/room.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { User } from "../../policy/identity.ts";
import { mayCallRoute } from "../../policy/restricted.ts";

/** Dependencies of {@link guestMergeRoute}. */
export interface GuestMergeContext {
	/** Updates the copies of a person's name. */
	readonly announceName: (personId: string) => Promise<void>;
	readonly database: DatabaseRef;
	readonly endRevoked: () => Promise<void>;
	readonly guests: Pick<Guests, "byToken" | "remove">;
	readonly guestStore: Pick<GuestUserStore, "save">;
	readonly ownership: Pick<Ownership, "change" | "ownedBy">;
	readonly attendees: Pick<Attendees, "transfer">;
	readonly plans: Pick<PracticePlans, "transfer">;
	readonly practice: Pick<PracticeRooms, "transfer">;
	readonly quotas: Pick<Quotas, "receive">;
	readonly memberships: Pick<Memberships, "inheritJoining" | "join" | "setRole">;
	readonly store: Pick<RoomStore, "of">;
	readonly wearers: Pick<Wearers, "transfer">;
}

/**
 * Registers the route that moves a guest to an account. A guest adds an email address this way, so the server's
 * rules for registration apply unchanged.
 */
export function guestMergeRoute(app: TypedApp, context: GuestMergeContext): void {
	app.post(
		"/api/me/merge-guest",
		{
			config: { permission: "self:change", audit: "merge a guest" },
			schema: {
				summary: "Move the rooms, sensors and history of this browser's guest to my account",
				description: "Needs both a user's session and the guest's cookie.",
				tags: ["accounts"],
				response: { 200: doneSchema },
			},
		},
		async (request, reply) => {
			const { headers, identity } = request;
			if (identity.kind !== "user") throw new SensoctoError("account_needed");
			const guest = context.guests.byToken(guestTokenOf(headers) ?? "");
			if (guest === null) throw new SensoctoError("invalid_session");
			// The route's permission covers the account. The guest's cookie needs its own check.
			if (!mayCallRoute(guest, request.method, request.routeOptions.url!))
				throw new SensoctoError("restricted_sign_in");
			const sensorIds = context.ownership.ownedBy(guest.id);
			await context.quotas.receive(identity.id, sensorIds, () => merge(context, guest.id, identity));
			setCookie(request, reply, { name: GUEST_COOKIE, value: null });
			return { ok: true };
		},
	);
}

/** The guest is removed last, so the call can be repeated after a failure. */
async function merge(context: GuestMergeContext, guestId: string, user: User): Promise<void> {
	const { database, endRevoked, guests, guestStore, memberships, ownership, practice, store } = context;
	for (const room of store.of(guestId)) {
		if (!room.members.has(user.id)) await joinAs(memberships, room, guestId, user.id);
		await memberships.inheritJoining(room, guestId, user.id);
	}
	await practice.transfer(guestId, user.id);
	await context.plans.transfer(guestId, user.id);
	await context.wearers.transfer(guestId, user.id);
	await context.attendees.transfer(guestId, user.id, async () => {
		for (const sensorId of ownership.ownedBy(guestId))
			await ownership.change(sensorId, { owner: user.id, isSamePerson: true });
	});
	await sql`
		with notes as (
			update room_annotations set author_id = ${user.id}
			where author_id = ${guestId} and (audience <> 'room' or sensor_id is not null)
		), files as (
			update blob_refs set uploader_id = ${user.id} where uploader_id = ${guestId}
		), actions as (
			update audit_log set actor_id = ${user.id}, actor_guest_id = null where actor_guest_id = ${guestId}
		)
		update users set guest_ids = array_append(array_remove(guest_ids, ${guestId}), ${guestId}),
			former_names = (select g.name || g.former_names from guests g where g.id = ${guestId}) || former_names[1:20]
		where id = ${user.id}`.execute(database.get().kysely);
	guests.remove(guestId);
	await guestStore.save();
	await endRevoked();
	await context.announceName(user.id);
}

/** Gives a user the guest's place in a room, unless a host has removed that user from it. */
async function joinAs(
	memberships: GuestMergeContext["memberships"],
	room: Room,
	guestId: string,
	id: string,
): Promise<void> {
	const role = room.members.get(guestId);
	const joiner: Joiner = {
		id,
		isGuest: false,
		isAdmitted: true,
		...(!room.uninvited.has(guestId) && { code: room.joinCode }),
	};
	try {
		const given = await memberships.join(room, joiner, role === "viewer" ? "viewer" : "member");
		if (role === "admin" && given === "member") await memberships.setRole(room, joiner, role);
	} catch (error) {
		if (!(error instanceof SensoctoError && error.code === "removed_from_room")) throw error;
	}
}
