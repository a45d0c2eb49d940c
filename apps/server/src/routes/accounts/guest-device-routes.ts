import { phrase, SensoctoError } from "@sensocto/protocol";
import { doneSchema, guestDeviceSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import { setCookie } from "../../accounts/cookies.ts";
import type { GuestUserStore } from "../../accounts/guests/guest-user-store.ts";
import { GUEST_COOKIE, type Guests } from "../../accounts/guests/guests.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

interface GuestDeviceRoutesContext {
	/** Immediately closes the connections whose credential is no longer valid. */
	readonly endRevoked: () => Promise<void>;
	readonly guests: Pick<Guests, "devicesOf">;
	readonly guestStore: Pick<GuestUserStore, "removeDevice">;
}

const tags = ["accounts"];

/** Registers the routes with which a guest lists their devices and signs one out. Accounts have sessions instead. */
export function guestDeviceRoutes(app: TypedApp, context: GuestDeviceRoutesContext): void {
	const { endRevoked, guests, guestStore } = context;

	app.get(
		"/api/me/devices",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "List the devices on which I am signed in (guests only)",
				tags,
				response: { 200: z.object({ devices: z.array(guestDeviceSchema) }) },
			},
		},
		async ({ identity }) => {
			if (identity.kind !== "guest") throw new SensoctoError("forbidden");
			const devices = guests.devicesOf(identity.id).map(({ details, id }) => ({
				id: String(id),
				user_agent: details?.user_agent ?? null,
				created_at: details?.created_at ?? null,
				current: id === identity.deviceId,
			}));
			return { devices };
		},
	);

	app.delete(
		"/api/me/devices/:id",
		{
			config: { permission: "self:see", audit: "sign a device out" },
			schema: {
				summary: "Sign out one of my devices (guests only)",
				tags,
				params: z.object({ id: z.string().max(64) }),
				response: { 200: doneSchema },
			},
		},
		async (request, reply) => {
			const { identity, params } = request;
			if (identity.kind !== "guest") throw new SensoctoError("forbidden");
			const device = guests.devicesOf(identity.id).find(({ id }) => String(id) === params.id);
			if (device === undefined) throw new SensoctoError("not_found", { path: request.url });
			if (!(await guestStore.removeDevice(identity.id, device.key)))
				throw new SensoctoError("conflict", { received: phrase`this is your only device` });
			await endRevoked();
			if (device.id === identity.deviceId) setCookie(request, reply, { name: GUEST_COOKIE, value: null });
			return { ok: true };
		},
	);
}
