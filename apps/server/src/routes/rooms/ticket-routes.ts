import { encodeTicket, isExpired, MAX_TICKET_LENGTH, type RoomTicket, readTicket } from "@sensocto/peer";
import { DAY_S, SensoctoError } from "@sensocto/protocol";
import {
	doneSchema,
	roomHomeServerSchema,
	roomMemberSchema,
	roomSchema,
	roomTicketSchema,
} from "@sensocto/protocol/schemas";
import type { FastifyRequest } from "fastify";
import { z } from "zod";
import type { Authenticator } from "../../accounts/authenticator.ts";
import { credentialOf } from "../../accounts/credentials.ts";
import type { RemoteRooms } from "../../domain/rooms/documents/remote-rooms.ts";
import type { Room } from "../../domain/rooms/room.ts";
import { proximityOf } from "../../infrastructure/at-this-machine.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { type Identity, personOf } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import { mustWait } from "../../policy/rooms.ts";
import { admitsAtHome, CODE_TICKET_S } from "../../policy/tickets.ts";
import type { DocumentRights, TicketRequest } from "../../storage/documents/tickets/document-rights.ts";
import type { TicketIssuer } from "../../storage/documents/tickets/ticket-issuers.ts";
import type { PeerLinks } from "../../storage/iroh/relay/peer-links.ts";
import type { RoomRoutesContext } from "./room-routes.ts";
import { codeText, roomParams } from "./room-routes.ts";

interface TicketRoutesContext extends Omit<RoomRoutesContext, "rows" | "sharing"> {
	readonly admitsGuests: boolean;
	readonly authenticator: Pick<Authenticator, "request">;
	readonly now: () => number;
	readonly others: RemoteRooms;
	/** Undefined if this server has no relay. */
	readonly peerLinks: PeerLinks | undefined;
	/** Public base URL of this server. If undefined, it is derived from the request. */
	readonly publicUrl: string | undefined;
	readonly rights: DocumentRights;
}

const tags = ["rooms"];

const lifetime = z
	.string()
	.regex(/^\d{1,8}$/)
	.transform(Number)
	.pipe(
		z
			.number()
			.min(60)
			.max(366 * DAY_S),
	)
	.default(DAY_S)
	.describe("Lifetime of the ticket in seconds, from one minute to one year.");

const peerUrl = z
	.string()
	.nullable()
	.describe("Opens the room in a browser as a peer, without an account. Null if no relay admits browsers.");

const given = z.object({
	ok: z.literal(true),
	ticket: roomTicketSchema,
	encoded: z.string().describe("The ticket encoded as a single string."),
	deep_link: z.string().describe("Opens the room in an app."),
	web_url: z.string().describe("Pasting it on another server joins the room from there."),
	peer_url: peerUrl,
});

const ticketText = z.object({
	ticket: z.string().min(1).max(MAX_TICKET_LENGTH).describe("A ticket, or a link that contains one."),
});

/** Adds `ok` and `valid` to error responses, because clients of the Elixir server expect them. */
function addOkToErrors(app: TypedApp): void {
	app.addHook("preSerialization", async (_request, reply, payload) => {
		if (reply.statusCode < 400) return payload;
		const refusal = payload as { readonly error?: string };
		return { ok: false, ...(refusal.error === "invalid_ticket" && { valid: false }), ...refusal };
	});
}

const originOf = (publicUrl: string | undefined, { host, protocol }: FastifyRequest): string =>
	publicUrl ?? `${protocol}://${host}`;

async function give(
	{ peerLinks, publicUrl, rights }: Pick<TicketRoutesContext, "peerLinks" | "publicUrl" | "rights">,
	request: FastifyRequest,
	room: Room,
	wanted: TicketRequest,
): Promise<z.infer<typeof given>> {
	const { details, id } = room;
	room.require("tickets");
	if (mustWait(null, room)) throw new SensoctoError("has_waiting_room");
	const ticket = await rights.issue({ id, name: details.name }, wanted);
	// A host may have turned the waiting room on meanwhile.
	if (mustWait(null, room)) {
		await rights.revokeAll(id);
		throw new SensoctoError("has_waiting_room");
	}
	const encoded = encodeTicket(ticket);
	const origin = originOf(publicUrl, request);
	return {
		ok: true,
		ticket,
		encoded,
		deep_link: `sensocto://room?ticket=${encoded}`,
		web_url: `${origin}/rooms/join?ticket=${encoded}`,
		peer_url: (await peerLinks?.create(ticket, origin)) ?? null,
	};
}

/** Returns the issuer of a caller's ticket. @param mayIssue The permission that the ticket needs. */
async function issuerOf(
	{ me }: Pick<TicketRoutesContext, "me">,
	who: Identity,
	mayIssue: (who: Identity) => boolean,
): Promise<TicketIssuer | undefined> {
	if (who.kind === "open") return { id: await me.account(who), parent: null };
	const parent = credentialOf(who, mayIssue);
	return parent === null ? undefined : { id: personOf(who)?.id ?? parent, parent };
}

/**
 * Returns the issuer of a ticket for a room code. On a server without guests, a ticket needs one to reach samples, so it
 * is the caller if they could have issued the ticket anyway.
 */
async function codeIssuerOf(
	context: TicketRoutesContext,
	request: FastifyRequest,
	room: Room,
): Promise<TicketIssuer | undefined> {
	if (context.admitsGuests) return undefined;
	const caller = await context.authenticator.request(request.headers, proximityOf(request));
	const mayIssue = (who: Identity): boolean => may(who, "see", room);
	return caller !== null && mayIssue(caller) ? issuerOf(context, caller, mayIssue) : undefined;
}

/** The public route that exchanges a room code for a ticket. */
export async function openTicketRoutes(app: TypedApp, context: TicketRoutesContext): Promise<void> {
	addOkToErrors(app);
	app.get(
		"/api/rooms/by-code/:code/ticket",
		{
			config: { permission: "in handler", audit: { exempt: "authentication" } },
			schema: {
				summary: "Issue a read-only ticket for a room code",
				description:
					"With `GUESTS=off`, it reaches no attached recordings, unless the caller can see the room.",
				tags,
				params: z.object({ code: codeText }),
				response: { 200: given },
			},
		},
		async (request) => {
			const room = await context.guard.open(context.store, request.params.code, request.ip);
			const issuer = await codeIssuerOf(context, request, room);
			return give(context, request, room, { rights: "read", lifetimeS: CODE_TICKET_S, issuer });
		},
	);
}

/** Routes for sharing rooms with other servers and joining theirs. */
export async function ticketRoutes(app: TypedApp, context: TicketRoutesContext): Promise<void> {
	const { me, now, others, peerLinks, publicUrl, rights, store, views } = context;
	addOkToErrors(app);
	const read = async (text: string): Promise<RoomTicket> => {
		const ticket = readTicket(text);
		if (ticket === undefined) throw new SensoctoError("invalid_ticket");
		await rights.refresh(ticket);
		return ticket;
	};

	app.get(
		"/api/rooms/:id/ticket",
		{
			config: { permission: "room:see", audit: "issue a ticket" },
			schema: {
				summary: "Issue a ticket for joining a room from another server or client",
				tags,
				params: roomParams,
				querystring: z.object({
					include_secret: z
						.stringbool()
						.default(false)
						.describe(
							"Whether the ticket grants write access to the room's shared content. Requires permission to edit the room.",
						),
					expires_in: lifetime,
				}),
				response: { 200: given },
			},
		},
		async (request) => {
			const { identity, params, query } = request;
			const room = store.get(params.id);
			const mayIssue = (who: Identity): boolean => may(who, query.include_secret ? "change" : "see", room);
			if (!mayIssue(identity)) throw new SensoctoError("forbidden");
			return give(context, request, room, {
				rights: query.include_secret ? "write" : "read",
				lifetimeS: query.expires_in,
				issuer: await issuerOf(context, identity, mayIssue),
			});
		},
	);

	app.get(
		"/api/rooms/:id/leader",
		{
			config: { permission: "room:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Get a room's connections to other servers",
				tags,
				params: roomParams,
				response: {
					200: roomHomeServerSchema.extend({
						has_iroh: z.literal(true).optional().describe("Present if this server runs Iroh."),
					}),
				},
			},
		},
		async ({ params }) => {
			const { id } = store.get(params.id);
			const guests = rights.visitors(id).length + others.peers(id);
			return {
				leader: await others.leader(id),
				guests,
				...(rights.isConnecting && { has_iroh: true as const }),
			};
		},
	);

	app.delete(
		"/api/rooms/:id/ticket",
		{
			config: { permission: "room:change", audit: "take tickets back" },
			schema: {
				summary: "Revoke all of a room's tickets and disconnect the peers that used them",
				tags,
				params: roomParams,
				response: { 200: doneSchema },
			},
		},
		async ({ params }) => {
			await rights.revokeAll(store.get(params.id).id);
			return { ok: true };
		},
	);

	app.post(
		"/api/rooms/verify-ticket",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Decode a ticket and check whether it is valid",
				tags,
				body: ticketText,
				response: {
					200: z.object({
						ok: z.literal(true),
						valid: z
							.boolean()
							.describe(
								"For another server's ticket, revocation is not checked: only the issuing server knows it.",
							),
						expired: z.boolean(),
						is_own: z.boolean().describe("Whether this server issued the ticket."),
						may_join: z.boolean().describe("Whether the ticket can admit the caller on this server."),
						peer_url: peerUrl.optional(),
						ticket: roomTicketSchema,
					}),
				},
			},
		},
		async (request) => {
			const ticket = await read(request.body.ticket);
			const expired = isExpired(ticket, now());
			const is_own = rights.isOwn(ticket);
			const valid = is_own ? rights.isValid(ticket) : !expired;
			const facts = { ok: true as const, valid, expired, is_own, ticket };
			if (!valid || !is_own) return { ...facts, may_join: valid };
			return {
				...facts,
				may_join: admitsAtHome(request.identity, store.get(ticket.room_id)),
				peer_url: (await peerLinks?.create(ticket, originOf(publicUrl, request))) ?? null,
			};
		},
	);

	app.post(
		"/api/rooms/join-ticket",
		{
			config: { permission: "platform:see", audit: { inHandler: "join" } },
			schema: {
				summary: "Join a room with a ticket; a room of another server gets a local copy",
				description:
					"A ticket gives no access to signals. On the room's home server, it admits only callers who can see the room.",
				tags,
				body: ticketText,
				response: { 200: z.object({ room: roomSchema, role: roomMemberSchema.shape.role }) },
			},
		},
		async ({ body, identity }) => {
			const ticket = await read(body.ticket);
			const room = await others.open(ticket, () => me.account(identity));
			if (rights.isOwn(ticket) && !admitsAtHome(identity, room)) throw new SensoctoError("ticket_not_enough");
			const { display_name: name, id, is_guest } = await me.view(identity);
			const role = await context.waiting.join(
				identity,
				room,
				{ id, name, isGuest: is_guest },
				ticket.rights === "write" ? "member" : "viewer",
			);
			context.audit.record(identity, {
				action: "join",
				entity: "rooms",
				entityId: room.id,
				changes: { by: "ticket" },
			});
			return { room: views.room(room, identity, id), role };
		},
	);
}
