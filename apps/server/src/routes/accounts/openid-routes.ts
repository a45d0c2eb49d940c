import { phrase, SensoctoError } from "@sensocto/protocol";
import { doneSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import { isLinkTo } from "../../accounts/users/openid-links.ts";
import { PROVIDER_ID } from "../../accounts/users/openid-provider.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

interface OpenIdRoutesContext {
	readonly database: DatabaseRef;
	readonly me: Me;
	/** Whether a user without a password can sign in with an emailed link. */
	readonly hasMail: boolean;
	/** The issuer of the configured provider, if there is one. */
	readonly issuer: string | undefined;
}

const tags = ["accounts"];

/** Registers the routes that list and unlink the caller's OpenID provider. `POST /api/auth/link-social` links it. */
export function openIdRoutes(app: TypedApp, { database, hasMail, issuer, me }: OpenIdRoutesContext): void {
	const methodsOf = async (userId: string): Promise<string[]> => {
		const accounts = database.get().kysely.selectFrom("accounts").where("user_id", "=", userId);
		const rows = await accounts.select(["provider_id", "issuer"]).execute();
		const current = rows.filter(
			(row) => row.provider_id !== PROVIDER_ID || issuer === undefined || isLinkTo(issuer, row),
		);
		return [...new Set(current.map((row) => row.provider_id))];
	};

	app.get(
		"/api/me/providers",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "List my linked OpenID providers",
				tags,
				response: { 200: z.object({ providers: z.array(z.string()) }) },
			},
		},
		async ({ identity }) => ({
			providers: (await methodsOf(await me.account(identity))).filter((id) => id === PROVIDER_ID),
		}),
	);

	app.delete(
		"/api/me/providers/:id",
		{
			config: { permission: "self:change", audit: "unlink a provider" },
			schema: {
				summary: "Unlink an OpenID provider",
				tags,
				params: z.object({ id: z.literal(PROVIDER_ID) }),
				response: { 200: doneSchema },
			},
		},
		async ({ identity, params: { id }, url }) => {
			const userId = await me.account(identity);
			const methods = await methodsOf(userId);
			if (!methods.includes(id)) throw new SensoctoError("not_found", { path: url });
			if (!hasMail && !methods.includes("credential"))
				throw new SensoctoError("conflict", {
					received: phrase`the provider is your only way to sign in, because you have no password and this server cannot send email`,
				});
			await database
				.get()
				.kysely.transaction()
				.execute(async (transaction) => {
					await transaction
						.updateTable("users")
						.set({ has_unlinked_provider: true })
						.where("id", "=", userId)
						.execute();
					await transaction
						.deleteFrom("accounts")
						.where("user_id", "=", userId)
						.where("provider_id", "=", id)
						.execute();
				});
			return { ok: true };
		},
	);
}
