import { SensoctoError } from "@sensocto/protocol";
import {
	deletedRoomSchema,
	doneSchema,
	invitationSchema,
	roomMemberSchema,
	roomWithSensorsSchema,
} from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { Room } from "../../domain/rooms/room.ts";
import { DEFAULT_DETAILS, roomDetails } from "../../domain/rooms/room-resources.ts";
import type { RoomRows } from "../../domain/rooms/room-rows.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { RoomSharing } from "../../domain/rooms/sharing/room-sharing.ts";
import type { WaitingRooms } from "../../domain/rooms/waiting-room.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { mayUseRoom } from "../../policy/restricted.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";
import type { CodeGuard } from "../../web/rooms/code-guard.ts";
import type { RoomViews } from "../../web/rooms/room-views.ts";

export interface RoomRoutesContext {
	readonly guard: CodeGuard;
	readonly me: Me;
	readonly rows: RoomRows;
	readonly audit: Pick<AuditLog, "record">;
	readonly sharing: RoomSharing;
	readonly store: RoomStore;
	readonly views: RoomViews;
	readonly waiting: WaitingRooms;
}

const tags = ["rooms"];

/** Parameters of a route about one room. */
export const roomParams = z.object({ id: z.string().min(1).max(64).describe("The room's id.") });

const answer = z.object({ room: roomWithSensorsSchema });
const joined = answer.extend({ role: roomMemberSchema.shape.role });
const listed = { 200: z.object({ rooms: z.array(roomWithSensorsSchema) }) };

/** A room code as the user typed it. */
export const codeText = z
	.string()
	.max(40)
	.describe("The room code: eight letters and digits, case-insensitive.");

const lists = z.object({
	sensors: z
		.stringbool()
		.default(true)
		.describe("Whether to include each room's sensors with their latest values."),
});

/** Routes that preview a room before joining. They require only the room code. */
export async function invitationRoutes(
	app: TypedApp,
	{
		guard,
		store,
		usesPhones,
	}: Pick<RoomRoutesContext, "guard" | "store"> & { usesPhones(room: Room): boolean },
): Promise<void> {
	app.get(
		"/api/rooms/by-code/:code",
		{
			config: { permission: "in handler", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Look up a room by its code",
				tags,
				params: z.object({ code: codeText }),
				response: { 200: z.object({ room: invitationSchema }) },
			},
		},
		async ({ ip, params }) => {
			const room = await guard.open(store, params.code, ip);
			const { details, isPublic, members, privacy } = room;
			return {
				room: {
					name: details.name,
					description: details.description,
					member_count: members.size,
					is_public: isPublic,
					waiting_room: details.waiting_room,
					calls_enabled: details.calls_enabled,
					uses_phones: usesPhones(room),
					...privacy,
				},
			};
		},
	);
}

/** Routes for creating, joining and managing rooms. */
export async function roomRoutes(app: TypedApp, context: RoomRoutesContext): Promise<void> {
	const { audit, guard, me, rows, sharing, store, views, waiting } = context;
	/** Returns the REST representation of a room. */
	const view = async (room: Room, who: Identity, withSensors = true) => ({
		...views.room(room, who, (await me.view(who)).id),
		...(withSensors && { sensors: views.sensors(room, who) }),
	});

	const list = (rooms: readonly Room[], who: Identity, withSensors: boolean) =>
		Promise.all(rooms.filter(({ id }) => mayUseRoom(who, id)).map((room) => view(room, who, withSensors)));

	app.get(
		"/api/rooms",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: { summary: "List my rooms", tags, querystring: lists, response: listed },
		},
		async ({ identity, query }) => {
			const { id } = await me.view(identity);
			return { rooms: await list(store.of(id), identity, query.sensors) };
		},
	);

	app.get(
		"/api/rooms/public",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: { summary: "List public rooms", tags, querystring: lists, response: listed },
		},
		async ({ identity, query }) => ({
			rooms: await list(store.public(), identity, query.sensors),
		}),
	);

	app.get(
		"/api/rooms/deleted",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "List my deleted rooms that can be restored",
				tags,
				response: { 200: z.object({ rooms: z.array(deletedRoomSchema) }) },
			},
		},
		async ({ identity }) => {
			const deleted = await rows.deleted(await me.account(identity));
			return { rooms: deleted.map((room) => ({ ...room, deleted_at: room.deleted_at.toISOString() })) };
		},
	);

	app.post(
		"/api/rooms",
		{
			config: { permission: "self:change", audit: "make a room" },
			schema: {
				summary: "Create a room",
				tags,
				body: roomDetails.partial().required({ name: true }),
				response: { 201: answer },
			},
		},
		async ({ body, identity }, reply) => {
			const given = Object.fromEntries(Object.entries(body).filter(([, value]) => value !== undefined));
			const room = await store.make(await me.account(identity), { ...DEFAULT_DETAILS, ...given });
			reply.code(201);
			return { room: await view(room, identity) };
		},
	);

	app.post(
		"/api/rooms/join",
		{
			config: { permission: "platform:see", audit: { inHandler: "join" } },
			schema: {
				summary: "Join a room with its code",
				tags,
				body: z.object({ code: codeText }),
				response: { 200: joined },
			},
		},
		async ({ body, identity, ip }) => {
			const room = await guard.open(store, body.code, ip);
			if (!mayUseRoom(identity, room.id)) throw new SensoctoError("restricted_sign_in");
			const code = room.joinCode;
			const { display_name: name, id, is_guest } = await me.view(identity);
			const role = await waiting.join(identity, room, { id, name, code, isGuest: is_guest });
			audit.record(identity, { action: "join", entity: "rooms", entityId: room.id, changes: { by: "code" } });
			return { room: await view(room, identity), role };
		},
	);

	app.get(
		"/api/rooms/:id",
		{
			config: { permission: "room:see", audit: { exempt: "no past samples" } },
			schema: { summary: "Get a room", tags, params: roomParams, response: { 200: answer } },
		},
		async ({ identity, params }) => ({ room: await view(store.get(params.id), identity) }),
	);

	app.post(
		"/api/rooms/:id/join",
		{
			config: { permission: "room:see", audit: "join" },
			schema: {
				summary: "Join a public room",
				tags,
				params: roomParams,
				response: { 200: joined },
			},
		},
		async ({ identity, params }) => {
			const room = store.get(params.id);
			const { display_name: name, id, is_guest } = await me.view(identity);
			const role = await waiting.join(identity, room, { id, name, isGuest: is_guest });
			return { room: await view(room, identity), role };
		},
	);

	app.patch(
		"/api/rooms/:id",
		{
			config: { permission: "room:change", audit: "change" },
			schema: {
				summary: "Update a room's name, description and settings",
				tags,
				params: roomParams,
				body: roomDetails.partial(),
				response: { 200: answer },
			},
		},
		async ({ body, identity, params }) => {
			const room = store.get(params.id);
			if (body.name !== undefined && body.name !== room.details.name) room.require("renaming");
			await store.change(
				room,
				Object.fromEntries(Object.entries(body).filter(([, value]) => value !== undefined)),
			);
			await sharing.settingsChanged(identity, room);
			return { room: await view(room, identity) };
		},
	);

	app.delete(
		"/api/rooms/:id",
		{
			config: { permission: "room:delete", audit: "delete" },
			schema: {
				summary: "Delete a room; it can be restored for 30 days",
				tags,
				params: roomParams,
				response: { 200: doneSchema },
			},
		},
		async ({ params }) => {
			await store.remove(store.get(params.id));
			return { ok: true };
		},
	);

	app.post(
		"/api/rooms/:id/restore",
		{
			config: { permission: "self:change", audit: "have a room back" },
			schema: {
				summary: "Restore a deleted room",
				tags,
				params: z.object({ id: z.uuid() }),
				response: { 200: answer },
			},
		},
		async ({ identity, params }) => ({
			room: await view(await sharing.restoreRoom(params.id, await me.account(identity)), identity),
		}),
	);

	app.post(
		"/api/rooms/:id/code",
		{
			config: { permission: "room:change", audit: "renew the code" },
			schema: {
				summary: "Generate a new room code and invalidate the old one",
				tags,
				params: roomParams,
				response: { 200: z.object({ join_code: z.string() }) },
			},
		},
		async ({ params }) => ({ join_code: await store.renewCode(store.get(params.id)) }),
	);
}
