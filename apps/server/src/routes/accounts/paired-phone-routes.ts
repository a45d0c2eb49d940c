import { pairedPhoneSchema, roomAudienceSchema, shownAudienceSchema } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { PairedPhones } from "../../accounts/pairing/paired-phones.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { isGuestId } from "../../policy/identity.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";
import { roomParams } from "../rooms/room-routes.ts";

interface PairedPhoneRoutesContext {
	readonly audit: Pick<AuditLog, "record">;
	readonly clock: Pick<Clock, "now">;
	readonly me: Me;
	readonly phones: PairedPhones;
	readonly store: Pick<RoomStore, "get">;
}

const tags = ["rooms"];
const secret = z.string().min(1).max(200);
const done = { 200: z.object({ ok: z.boolean() }) };

/** Registers the routes with which a room's member pairs and disconnects their phone. */
export function pairPhoneRoutes(app: TypedApp, { me, phones, store }: PairedPhoneRoutesContext): void {
	const link = z.object({
		path: z.string().describe("Path of the page that the phone opens. It works once."),
		expires_at: z.iso.datetime(),
	});
	app.post(
		"/api/rooms/:id/phone",
		{
			config: { permission: "room:share", audit: "create a code for a phone" },
			schema: {
				summary: "Create a link that adds a phone as the caller's sensor in a room",
				tags,
				params: roomParams,
				response: { 200: link },
			},
		},
		async ({ identity, params }) => {
			const { display_name: name, id } = await me.view(identity);
			const { expiresAtMs, secret } = await phones.createCode(identity, { id, name }, store.get(params.id));
			return { path: `/phone/${secret}`, expires_at: new Date(expiresAtMs).toISOString() };
		},
	);

	app.delete(
		"/api/rooms/:id/phone",
		{
			config: { permission: "room:see", audit: "disconnect a phone" },
			schema: {
				summary: "Disconnect the caller's paired phone from a room",
				tags,
				params: roomParams,
				response: done,
			},
		},
		async ({ identity, params }) => {
			await phones.disconnect((await me.view(identity)).id, params.id);
			return { ok: true };
		},
	);
}

/** Registers the routes that a paired phone calls. It is not signed in. */
export function openPairedPhoneRoutes(
	app: TypedApp,
	{ audit, clock, phones }: PairedPhoneRoutesContext,
): void {
	app.post(
		"/api/auth/phone",
		{
			config: { permission: "in handler", audit: { exempt: "authentication" } },
			schema: {
				summary: "Exchange a phone's code for its key",
				tags,
				body: z.object({ code: secret.describe("The last path segment of the link.") }),
				response: { 200: pairedPhoneSchema },
			},
		},
		async ({ body }) => {
			const { key, person, room, sensorId } = await phones.useCode(body.code);
			return {
				key,
				sensor_id: sensorId,
				person: { name: person.name, is_guest: isGuestId(person.id) },
				room: { ...room.audience, id: room.id, name: room.details.name },
			};
		},
	);

	app.post(
		"/api/auth/phone/state",
		{
			config: { permission: "in handler", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Get whether a paired phone's room runs a session, and whether its sharing is paused",
				tags,
				body: z.object({ key: secret }),
				response: {
					200: z.object({
						has_session: z.boolean(),
						session_end_ms: z.number().nullable(),
						is_paused: z.boolean(),
						audience: roomAudienceSchema.describe("The room's current settings."),
						needs_consent: z.boolean().describe("Whether they ask for more than the person has agreed to."),
						server_time_ms: z.number(),
					}),
				},
			},
		},
		async ({ body }) => {
			const { audience, isPaused, needsConsent, sessionEnd } = await phones.state(body.key);
			return {
				has_session: sessionEnd !== null,
				session_end_ms: sessionEnd,
				is_paused: isPaused,
				audience,
				needs_consent: needsConsent,
				server_time_ms: clock.now(),
			};
		},
	);

	app.post(
		"/api/auth/phone/share",
		{
			config: { permission: "in handler", audit: { inHandler: "share a paired phone" } },
			schema: {
				summary: "Share a paired phone's connected sensor with its room",
				tags,
				body: z.object({
					key: secret,
					audience: shownAudienceSchema.describe(
						"The room's settings as the phone shows them. Default: those that it got with its key.",
					),
				}),
				response: done,
			},
		},
		async ({ body }) => {
			const { roomId, sensorId, who } = await phones.share(body.key, body.audience);
			audit.record(who, {
				action: "share a paired phone",
				entity: "rooms",
				entityId: roomId,
				changes: { sensor: sensorId },
			});
			return { ok: true };
		},
	);
}
