import type { BetterAuthPlugin } from "better-auth";
import { APIError, getOAuthState } from "better-auth/api";
import { genericOAuth } from "better-auth/plugins";
import type { Kysely } from "kysely";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { confirmAddress } from "./address-proof.ts";
import { accountIdOf } from "./openid-links.ts";
import {
	type AuthorizationCode,
	OpenIdError,
	type OpenIdProvider,
	type OpenIdUser,
	PROVIDER_ID,
} from "./openid-provider.ts";

/** Returns the plugin for signing in with an OpenID provider whose endpoints are known, and for linking it. */
export function openIdSignIn(
	provider: OpenIdProvider,
	db: Kysely<Schema>,
	isSignupOpen: boolean,
): BetterAuthPlugin {
	const { clientId, log } = provider.options;
	return genericOAuth({
		config: [
			{
				providerId: PROVIDER_ID,
				clientId,
				pkce: true,
				disableSignUp: !isSignupOpen,
				requireEmailVerification: true,
				scopes: ["openid", "email", "profile"],
				authorizationUrl: provider.endpoints!.authorization_endpoint,
				// The code is exchanged in the next step, because the library reports every error of this step as
				// `invalid_code`. This also prevents it from storing the provider's tokens, which nothing needs.
				getToken: async (code) => ({ raw: { code } }),
				getUserInfo: async ({ raw }) => {
					const state = await getOAuthState();
					try {
						const found = await provider.identify(await provider.exchange(raw?.code as AuthorizationCode));
						if (found === null) return null;
						const user = { ...found, id: await accountIdOf(db, provider.issuer, found.id) };
						// A signed-in user has proven control of both accounts. The library demands a verified address even so,
						// but does not store it.
						return state?.link ? { ...user, emailVerified: true } : await matchAccount(db, user);
					} catch (error) {
						if (!(error instanceof OpenIdError)) throw error;
						log.warn({ code: error.code, problem: error.message }, "rejected an OpenID sign-in");
						throw new APIError("FOUND", undefined, { location: withError(state?.errorURL, error.code) });
					}
				},
			},
		],
	});
}

/**
 * Decides which account a provider's user may enter: the linked one, or else the one with the same verified address.
 * The library then links or creates the account.
 * @throws OpenIdError
 */
async function matchAccount(db: Kysely<Schema>, user: OpenIdUser): Promise<OpenIdUser> {
	const linked = await db
		.selectFrom("accounts")
		.innerJoin("users", "users.id", "accounts.user_id")
		.select("users.email")
		.where("provider_id", "=", PROVIDER_ID)
		.where("account_id", "=", user.id)
		.executeTakeFirst();
	if (linked !== undefined)
		return user.email === "" ? { ...user, email: linked.email, emailVerified: false } : user;
	if (user.email === "")
		throw new OpenIdError(
			"email_not_found",
			"the provider sent no email address; let it release the email claim",
		);
	const owner = await db
		.selectFrom("users")
		.select(["id", "is_local", "has_unlinked_provider"])
		.where("email", "=", user.email.toLowerCase())
		.executeTakeFirst();
	if (owner === undefined) return user;
	if (!user.emailVerified || owner.is_local)
		throw new OpenIdError(
			"account_not_linked",
			"the provider has not verified the address of an existing account; the user can link the provider in Settings, or you can set OIDC_TRUSTED_DOMAINS",
		);
	if (owner.has_unlinked_provider)
		throw new OpenIdError(
			"account_unlinked",
			"the user has unlinked the provider, and can link it again in Settings",
		);
	// If the account is unconfirmed, another person may have registered it.
	await confirmAddress(db, owner.id, "revoke");
	return user;
}

/** Adds an error code to the query of a path or URL. */
function withError(url: string | undefined, code: string): string {
	const [base = "", ...fragment] = (url ?? "/sign-in").split("#");
	return [`${base}${base.includes("?") ? "&" : "?"}error=${code}`, ...fragment].join("#");
}
