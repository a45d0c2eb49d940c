import { SensoctoError } from "@sensocto/protocol";
import { browserGuestSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import { type Authenticator, guestTokenOf, tokenOf } from "../../accounts/authenticator.ts";
import type { GuestUserStore } from "../../accounts/guests/guest-user-store.ts";
import type { Guests } from "../../accounts/guests/guests.ts";
import type { Me } from "../../accounts/me.ts";
import type { Claims, DeviceLinks } from "../../accounts/pairing/device-links.ts";
import { setTokenCookie } from "../../accounts/users/session.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { roomParams } from "../rooms/room-routes.ts";

interface DeviceLinkRoutesContext {
	readonly authenticator: Pick<Authenticator, "identify">;
	readonly guests: Pick<Guests, "byToken">;
	readonly guestStore: Pick<GuestUserStore, "formerOwnerOf">;
	readonly links: DeviceLinks;
	readonly me: Me;
}

const tags = ["accounts"];

/** Registers the route with which a host creates a link for a guest's new device. */
export function createDeviceLinkRoute(app: TypedApp, { links, me }: DeviceLinkRoutesContext): void {
	const link = z.object({
		path: z.string().describe("Path of the page that signs the new device in. Shown only once."),
		expires_at: z.iso.datetime(),
	});
	app.post(
		"/api/rooms/:id/members/:person/device-link",
		{
			config: { permission: "room:change", audit: { inHandler: "create a device link" } },
			schema: {
				summary: "Create a link that signs a remembered guest in on a new device",
				tags,
				params: roomParams.extend({ person: z.string().min(1).max(64).describe("A guest id.") }),
				body: z
					.object({
						full_access: z
							.boolean()
							.optional()
							.describe("For server admins: do not restrict the sign-in to this room."),
					})
					.nullish(),
				response: { 200: link },
			},
		},
		async ({ body, identity, params }) => {
			// An access token must not create a sign-in, which would outlive the token's revocation.
			if (identity.kind === "token") throw new SensoctoError("forbidden");
			const { display_name: name, id } = await me.view(identity);
			// In open mode, the guest must see the local user's name in the audit log.
			const host: Identity =
				identity.kind === "open" ? { kind: "user", id, name, role: "admin", sessionId: "" } : identity;
			const claims: Claims = { roomId: params.id, hostId: id, hasFullAccess: body?.full_access === true };
			const { expiresAtMs, secret } = await links.create(host, params.person, claims);
			return { path: `/new-device/${secret}`, expires_at: new Date(expiresAtMs).toISOString() };
		},
	);
}

/** Registers the routes for devices that are not signed in yet, or not any more. */
export function openDeviceLinkRoutes(app: TypedApp, context: DeviceLinkRoutesContext): void {
	const { authenticator, guests, guestStore, links } = context;
	app.post(
		"/api/auth/device-link",
		{
			config: { permission: "in handler", audit: { inHandler: "use a device link" } },
			schema: {
				summary: "Sign in with a link for a new device, and sign out the guest's other devices",
				tags,
				body: z.object({ token: z.string().min(1).max(200).describe("The last path segment of the link.") }),
				response: { 200: z.object({ room_id: z.string() }) },
			},
		},
		async (request, reply) => {
			// A user's session would hide the new cookie, and a remembered guest would lose the only key. A restricted
			// key is replaceable, for example with a link for full access.
			const current = await authenticator.identify(tokenOf(request.headers) ?? "");
			const guest = guests.byToken(guestTokenOf(request.headers) ?? "");
			if (current?.kind === "user" || (guest?.isRemembered && guest.restrictedTo === undefined))
				throw new SensoctoError("already_signed_in");
			const { roomId, token } = await links.use(request.body.token, request.headers["user-agent"]);
			setTokenCookie(request, reply, token);
			return { room_id: roomId };
		},
	);

	app.get(
		"/api/auth/guest",
		{
			config: { permission: "in handler", audit: { exempt: "own data" } },
			schema: {
				summary: "Get the guest of this browser's cookie, and that guest's links for new devices",
				tags,
				response: { 200: browserGuestSchema },
			},
		},
		async ({ headers }) => {
			const token = guestTokenOf(headers);
			if (token === null) return { guest: null, device_links: [] };
			const found = guests.byToken(token);
			if (found === null) {
				const formerId = await guestStore.formerOwnerOf(token);
				return { guest: null, device_links: formerId === undefined ? [] : await links.lastUseOf(formerId) };
			}
			const { id, isRemembered = false, name, restrictedTo } = found;
			return {
				guest: { id, name, is_remembered: isRemembered, is_restricted: restrictedTo !== undefined },
				device_links: await links.eventsOf(id),
			};
		},
	);
}
