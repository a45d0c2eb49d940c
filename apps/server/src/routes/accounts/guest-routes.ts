import { createHmac } from "node:crypto";
import { SensoctoError } from "@sensocto/protocol";
import { type GuestMode, meSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import { type Authenticator, guestTokenOf } from "../../accounts/authenticator.ts";
import { dropExpiredCookies } from "../../accounts/cookie-renewal.ts";
import type { GuestUserStore } from "../../accounts/guests/guest-user-store.ts";
import type { Guests } from "../../accounts/guests/guests.ts";
import type { Me } from "../../accounts/me.ts";
import { setTokenCookie } from "../../accounts/users/session.ts";
import type { Room } from "../../domain/rooms/room.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { networkOf } from "../../policy/network.ts";
import { isCrossSiteRequest } from "../../policy/origin.ts";

/** A guest's display name. */
export const guestName = z.string().trim().min(1).max(50);

const body = z
	.object({
		name: guestName.optional(),
		code: z
			.string()
			.max(40)
			.optional()
			.describe(
				"A room code. The guest gets a colour that is free in that room. Required with `GUESTS=room-code`.",
			),
	})
	.nullish();

const session = z.object({
	ok: z.boolean(),
	token: z.string().describe("For `Authorization: Bearer`, sockets and joins."),
	user: meSchema,
});

/** Dependencies of {@link guestRoutes}. */
export interface GuestRoutesContext {
	readonly authenticator: Pick<Authenticator, "identify">;
	readonly guests: Guests;
	readonly me: Me;
	readonly mode: GuestMode;
	/** Key for hashing IP addresses, which are not stored. */
	readonly secret: string;
	readonly guestStore: Pick<GuestUserStore, "save">;
	/** @throws SensoctoError `unknown_code`, `too_many_guesses` */
	readonly openRoom: (code: string, ip: string) => Promise<Room>;
}

/** Routes for using the platform without an account. */
export async function guestRoutes(app: TypedApp, context: GuestRoutesContext): Promise<void> {
	const { guests, guestStore, me, mode, openRoom } = context;

	/** Returns the people who are in the room of a code, or who wait for admission to it. */
	async function peopleFor(code: string | undefined, ip: string): Promise<string[]> {
		if (code === undefined) return [];
		try {
			const room = await openRoom(code, ip);
			return [...room.members.keys(), ...room.joinRequests.keys()];
		} catch (error) {
			if (mode === "room-code") throw error;
			// The code is optional and decides only the colour. Joining the room reports what is wrong with it.
			return [];
		}
	}

	app.post(
		"/api/auth/guest",
		{
			config: { permission: "in handler", audit: { exempt: "authentication" } },
			schema: { summary: "Create a guest session", tags: ["accounts"], body, response: { 200: session } },
		},
		async (request, reply) => {
			const { code, name } = request.body ?? {};
			if (mode === "off") throw new SensoctoError("guests_disabled");
			// A new guest's cookie would replace the only key of a remembered one.
			const known = guestTokenOf(request.headers);
			if (known !== null && guests.byToken(known)?.isRemembered) throw new SensoctoError("already_signed_in");
			if (mode === "room-code" && code === undefined) throw new SensoctoError("room_code_needed");
			const companionIds = await peopleFor(code, request.ip);
			const network = createHmac("sha256", context.secret).update(networkOf(request.ip)).digest("base64url");
			const { guest, secret } = guests.create(name, network, companionIds, request.headers["user-agent"]);
			await guestStore.save();
			const token = `guest:${guest.id}:${secret}`;
			setTokenCookie(request, reply, token);
			await dropExpiredCookies(request, reply, context.authenticator);
			return { ok: true, user: await me.view(guest), token };
		},
	);

	// Compatibility with links that clients of the original Sensocto have stored.
	app.get<{ Params: { id: string; secret: string } }>(
		"/auth/guest/:id/:secret",
		{ config: { permission: "in handler", audit: { exempt: "authentication" } }, schema: { hide: true } },
		async (request, reply) => {
			const { id, secret } = request.params;
			if (isCrossSiteRequest(request.headers) || guests.find(id, secret) === null)
				return reply.redirect("/sign-in");
			setTokenCookie(request, reply, `guest:${id}:${secret}`);
			await dropExpiredCookies(request, reply, context.authenticator);
			return reply.redirect("/lobby");
		},
	);
}
