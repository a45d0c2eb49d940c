import { DAY_MS, SensoctoError } from "@sensocto/protocol";
import { accessTokenSchema, doneSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { TokenStore } from "../../accounts/tokens/token-store.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

const tags = ["accounts"];

const body = z.object({
	name: z.string().trim().min(1).max(100).describe("Name of the token, e.g. the device that uses it."),
	days: z
		.int()
		.min(1)
		.max(3_650)
		.nullable()
		.default(null)
		.describe("Lifetime. Without one, the token is valid until it is revoked."),
	may_command: z
		.boolean()
		.default(false)
		.describe("Whether the token may send commands to its owner's controls."),
});

const createdToken = z.object({
	id: z.uuid(),
	token: z.string().describe("The secret. Shown only once."),
	expires_at: z.iso.datetime(),
});

/** Registers the routes for personal access tokens, which devices and API clients use. */
export async function tokenRoutes(
	app: TypedApp,
	{ me, store }: { me: Me; store: TokenStore },
): Promise<void> {
	app.get(
		"/api/me/tokens",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "List my access tokens",
				tags,
				response: { 200: z.object({ tokens: z.array(accessTokenSchema) }) },
			},
		},
		async ({ identity }) => ({
			tokens: await store.ofOwner(await me.account(identity)),
		}),
	);

	app.post(
		"/api/me/tokens",
		{
			config: { permission: "self:change", audit: "create a token" },
			schema: { summary: "Create an access token", tags, body, response: { 200: createdToken } },
		},
		async (request) => {
			// A token must not create other tokens, which would outlive its revocation.
			if (request.identity.kind === "token") throw new SensoctoError("forbidden");
			const ownerId = await me.account(request.identity);
			const { days, may_command, name } = request.body;
			const { expiresAtMs, id, secret } = await store.issue({
				purpose: "api",
				subject: name,
				ownerId,
				claims: may_command ? { may_command } : {},
				ttlMs: (days ?? Number.POSITIVE_INFINITY) * DAY_MS,
			});
			return { id, token: secret, expires_at: new Date(expiresAtMs).toISOString() };
		},
	);

	app.delete(
		"/api/me/tokens/:id/expiry",
		{
			config: { permission: "self:change", audit: "remove a token's expiry" },
			schema: {
				summary: "Remove an access token's expiry",
				tags,
				params: z.object({ id: z.uuid() }),
				response: { 200: doneSchema },
			},
		},
		async (request) => {
			// A token must not outlive the expiry that its owner chose.
			if (request.identity.kind === "token") throw new SensoctoError("forbidden");
			if (!(await store.removeExpiry(request.params.id, await me.account(request.identity))))
				throw new SensoctoError("not_found", { path: request.url });
			return { ok: true };
		},
	);

	app.delete(
		"/api/me/tokens/:id",
		{
			config: { permission: "self:change", audit: "revoke a token" },
			schema: {
				summary: "Revoke an access token",
				tags,
				params: z.object({ id: z.uuid() }),
				response: { 200: doneSchema },
			},
		},
		async (request) => {
			const ownerId = await me.account(request.identity);
			if (!(await store.revoke(request.params.id, ownerId)))
				throw new SensoctoError("not_found", { path: request.url });
			return { ok: true };
		},
	);
}
