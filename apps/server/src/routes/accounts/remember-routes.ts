import { SensoctoError } from "@sensocto/protocol";
import { doneSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import { tokenOf } from "../../accounts/authenticator.ts";
import { setCookie } from "../../accounts/cookies.ts";
import type { GuestUserStore } from "../../accounts/guests/guest-user-store.ts";
import { GUEST_COOKIE, type Guests } from "../../accounts/guests/guests.ts";
import { setTokenCookie } from "../../accounts/users/session.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { DELETED_USER } from "../../storage/erasure/erasure-rules.ts";
import { guestName } from "./guest-routes.ts";

interface RememberRoutesContext {
	readonly canRemember: boolean;
	readonly guests: Pick<Guests, "remove">;
	readonly guestStore: Pick<GuestUserStore, "remember" | "rename" | "save">;
	/** Updates the copies of a person's name. */
	readonly announceName: (personId: string) => Promise<void>;
	/** Immediately closes the connections whose credential is no longer valid. */
	readonly endRevoked: () => Promise<void>;
	/** Erases the data that other features store about a person. */
	readonly erase: (personId: string) => Promise<void>;
}

/** Guests may not change an account, so these routes need only `see`, and check the caller themselves. */
const described = { tags: ["accounts"], response: { 200: doneSchema } };

function guestId(who: Identity): string {
	if (who.kind !== "guest") throw new SensoctoError("forbidden");
	return who.id;
}

/** Registers the routes with which a guest changes their name, or asks to be remembered or deleted. */
export function rememberRoutes(app: TypedApp, context: RememberRoutesContext): void {
	const { announceName, canRemember, endRevoked, erase, guests, guestStore } = context;

	app.put(
		"/api/me/name",
		{
			config: { permission: "self:see", audit: "rename a guest" },
			schema: { summary: "Change my name (guests only)", body: z.object({ name: guestName }), ...described },
		},
		async ({ body: { name }, identity }) => {
			const id = guestId(identity);
			await guestStore.rename(id, name);
			await announceName(id);
			return { ok: true };
		},
	);

	app.post(
		"/api/me/remember",
		{
			config: { permission: "self:see", audit: "remember a guest" },
			schema: { summary: "Remember me on this device (guests only)", ...described },
		},
		async (request, reply) => {
			const id = guestId(request.identity);
			if (!canRemember) throw new SensoctoError("signup_disabled");
			await guestStore.remember(id);
			setTokenCookie(request, reply, tokenOf(request.headers)!);
			return { ok: true };
		},
	);

	app.post(
		"/api/me/forget",
		{
			config: { permission: "self:see", audit: "delete the account" },
			schema: { summary: "Sign out on all devices and delete my data (guests only)", ...described },
		},
		async (request, reply) => {
			const id = guestId(request.identity);
			// Erase the data first, so that the guest can retry if erasing fails.
			await erase(id);
			guests.remove(id);
			await guestStore.save();
			await endRevoked();
			// Erase again, because a device that was still connected may have created a sensor in the meantime.
			await erase(id);
			// The audit entry is written after the erasure, and must not bring the name back.
			request.identity = { kind: "guest", id, name: DELETED_USER };
			setCookie(request, reply, { name: GUEST_COOKIE, value: null });
			return { ok: true };
		},
	);
}
