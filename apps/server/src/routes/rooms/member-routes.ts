import { type RoomMember, SensoctoError } from "@sensocto/protocol";
import { doneSchema, roomMemberSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Guests } from "../../accounts/guests/guests.ts";
import type { Me } from "../../accounts/me.ts";
import type { Memberships } from "../../domain/rooms/memberships.ts";
import type { RoomRows } from "../../domain/rooms/room-rows.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { RoomSharing } from "../../domain/rooms/sharing/room-sharing.ts";
import type { WaitingRooms } from "../../domain/rooms/waiting-room.ts";
import { toIso } from "../../infrastructure/iso-time.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { mayRemoveMember } from "../../policy/may.ts";
import { roomParams } from "./room-routes.ts";

interface MemberRoutesContext {
	readonly guests: Pick<Guests, "entries" | "nameOf">;
	readonly me: Me;
	readonly rows: RoomRows;
	readonly sharing: Pick<RoomSharing, "removeMember">;
	readonly memberships: Pick<Memberships, "leave" | "setRole">;
	readonly store: RoomStore;
	readonly waiting: WaitingRooms;
}

const tags = ["rooms"];
const memberParams = roomParams.extend({
	person: z.string().min(1).max(64).describe("A user or guest id."),
});
const done = { 200: doneSchema };

/** Routes for a room's members. */
export async function memberRoutes(app: TypedApp, context: MemberRoutesContext): Promise<void> {
	const { guests, me, memberships, rows, sharing, store, waiting } = context;
	app.get(
		"/api/rooms/:id/members",
		{
			config: { permission: "room:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List a room's members",
				tags,
				params: roomParams,
				response: { 200: z.object({ members: z.array(roomMemberSchema) }) },
			},
		},
		async ({ params }) => {
			const room = store.get(params.id);
			const stored = await rows.members(room.id);
			const members: RoomMember[] = [
				...stored.map((row) => ({ ...row, joined_at: row.joined_at.toISOString(), is_guest: false })),
				...[...room.members].flatMap(([id, role]) => {
					const guest = guests.entries.get(id)?.guest;
					if (guest === undefined) return [];
					const joined_at = toIso(room.joinedAt.get(id) ?? null);
					const member = { id, name: guest.name, role, is_guest: true, joined_at };
					return guest.isRemembered ? { ...member, is_remembered: true as const } : member;
				}),
			];
			return { members };
		},
	);

	app.put(
		"/api/rooms/:id/members/:person",
		{
			config: { permission: "room:promote", audit: "give a role" },
			schema: {
				summary: "Change a member's role; transferring ownership makes the previous owner an admin",
				tags,
				params: memberParams,
				body: roomMemberSchema.pick({ role: true }),
				response: done,
			},
		},
		async ({ body: { role }, params: { id, person } }) => {
			await memberships.setRole(
				store.get(id),
				{ id: person, isGuest: guests.nameOf(person) !== undefined },
				role,
			);
			return { ok: true };
		},
	);

	app.delete(
		"/api/rooms/:id/members/:person",
		{
			config: { permission: "room:see", audit: "send away" },
			schema: {
				summary: "Remove a member from a room, and renew the room code",
				tags,
				params: memberParams,
				response: { 200: doneSchema.extend({ join_code: z.string().describe("The new room code.") }) },
			},
		},
		async ({ identity, params: { id, person } }) => {
			const room = store.get(id);
			if (!room.members.has(person)) throw new SensoctoError("not_in_room", { id: person });
			if (!mayRemoveMember(identity, person, room)) throw new SensoctoError("forbidden");
			await sharing.removeMember(room, person);
			return { ok: true, join_code: room.joinCode };
		},
	);

	for (const [method, decision, summary] of [
		["PUT", "admit", "Admit a person from the waiting room"],
		["DELETE", "decline", "Decline a request to join"],
	] as const)
		app.route({
			method,
			url: "/api/rooms/:id/waiting/:person",
			config: { permission: "room:change", audit: decision },
			schema: { summary, tags, params: memberParams, response: done },
			handler: async ({ params: { id, person } }) => {
				await waiting[decision](store.get(id), person);
				return { ok: true as const };
			},
		});

	app.delete(
		"/api/me/waiting",
		{
			config: { permission: "platform:see", audit: "leave the waiting room" },
			schema: { summary: "Withdraw my requests to join rooms", tags, response: done },
		},
		async ({ identity }) => {
			await waiting.withdraw((await me.view(identity)).id);
			return { ok: true };
		},
	);

	app.post(
		"/api/rooms/:id/leave",
		{
			config: { permission: "room:see", audit: "leave" },
			schema: { summary: "Leave a room", tags, params: roomParams, response: done },
		},
		async ({ identity, params }) => {
			await memberships.leave(store.get(params.id), (await me.view(identity)).id);
			return { ok: true };
		},
	);
}
