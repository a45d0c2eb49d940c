import type { Clock } from "@sensocto/supervision";
import type { BetterAuthOptions } from "better-auth";
import { createAuthMiddleware, createEmailVerificationToken } from "better-auth/api";
import { admin, bearer, magicLink } from "better-auth/plugins";
import type { Kysely } from "kysely";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { languageOf } from "../../infrastructure/mail/mail-language.ts";
import type { Mail } from "../../infrastructure/mail/mailbox.ts";
import { COOKIE_S } from "../cookies.ts";
import { ACCOUNT_MAILS } from "./account-mails.ts";
import { confirmAddress, isRegistrant, REGISTRATION_COOKIE, registrationMark } from "./address-proof.ts";
import { recordIssuer } from "./openid-links.ts";
import { type OpenIdProvider, PROVIDER_ID } from "./openid-provider.ts";
import { openIdSignIn } from "./openid-sign-in.ts";
import type { PasswordHashing } from "./password-hashing.ts";
import { FIRST_FACTOR_PATHS, secondFactor } from "./second-factor.ts";
import { IP_HEADER, RENEW_AFTER_S, SESSION_S } from "./session.ts";
import { REQUESTS_PER_ADDRESS } from "./sign-in-limits.ts";

/** Dependencies and settings for better-auth. */
export interface AuthContext {
	readonly clock: Clock;
	readonly secret: string;
	/** Returns the base URL for links in emails and for the OpenID provider's redirect. */
	readonly publicUrl: () => string;
	/**
	 * Whether `publicUrl` is the `localhost` default. A user who opened `127.0.0.1` is then redirected back to
	 * `127.0.0.1`, because browsers store cookies per host name.
	 */
	readonly isLocal: boolean;
	readonly hashing: PasswordHashing;
	readonly provider: OpenIdProvider | undefined;
	readonly post: (mail: Mail) => void;
	/** Whether a registration, a sign-in link or an OpenID sign-in may create an account. */
	readonly isSignupOpen: boolean;
	/** Called after a sign-in has created a session. */
	readonly onSignIn: (user: { readonly id: string; readonly name: string }, method: string) => void;
	/** Called after a user has set a new password with an emailed link. */
	readonly onPasswordReset: (user: { readonly id: string; readonly name: string }) => void;
	/** Called after an account of the OpenID provider has been linked to a user. */
	readonly onLink: (user: { readonly id: string; readonly name: string }) => void;
}

/**
 * Routes whose rate limit per IP address is raised above the library's 3 to 5 requests, because many users can share
 * one address. `SignInLimits` also limits these routes per account.
 */
const SHARED_ADDRESS_PATHS = [
	"/sign-in/*",
	"/sign-up/*",
	"/magic-link/*",
	"/two-factor/*",
	"/request-password-reset",
	"/send-verification-email",
];

/** Maps field names to their snake_case column names. */
const snake = (...names: string[]): Record<string, string> =>
	Object.fromEntries(
		names.map((name) => [name, name.replace(/[A-Z]/g, (capital) => `_${capital.toLowerCase()}`)]),
	);

const STAMPS = ["createdAt", "updatedAt"] as const;

/** Returns the better-auth configuration. */
export function authOptions(context: AuthContext, db: Kysely<Schema>): BetterAuthOptions {
	const { clock, hashing, isLocal, isSignupOpen, onSignIn, post, provider, secret } = context;
	const publicUrl = context.publicUrl();
	/**
	 * Builds the URL for a link in an email. It leads to a page on which the user confirms the action with a button,
	 * because mail scanners open links automatically.
	 */
	const page = (path: string, token: string, libraryUrl: string, returnPath: string | null): string => {
		const url = new URL(`${path}/${encodeURIComponent(token)}`, libraryUrl);
		if (returnPath !== null && returnPath !== "/") url.searchParams.set("return", returnPath);
		return url.href;
	};
	const mail = (
		what: keyof typeof ACCOUNT_MAILS,
		to: string,
		address: string,
		request: { readonly headers?: Headers | undefined } | undefined,
	): void => {
		const language = languageOf(request?.headers?.get("accept-language"));
		post({ to, ...ACCOUNT_MAILS[what][language](address) });
	};
	const returnPathOf = (url: string): string | null => new URL(url).searchParams.get("callbackURL");
	/** Ids of users to whom a request sent a confirmation email. */
	const unconfirmed = new WeakMap<Request, string>();
	const auditSignIns = createAuthMiddleware(async ({ context: { newSession }, path }) => {
		if (newSession !== null) onSignIn(newSession.user, path);
	});
	return {
		baseURL: isLocal
			? { allowedHosts: [`127.0.0.1:${new URL(publicUrl).port}`], protocol: "http", fallback: publicUrl }
			: publicUrl,
		basePath: "/api/auth",
		secret,
		telemetry: { enabled: false },
		logger: { level: "error" },
		onAPIError: { errorURL: "/sign-in" },
		database: { db, type: "postgres", transaction: true },
		// The server's routes have already checked the origin.
		trustedOrigins: (request) => [request?.headers.get("origin")],
		advanced: {
			database: { generateId: () => uuidV7(clock.now()) },
			ipAddress: { ipAddressHeaders: [IP_HEADER] },
			cookiePrefix: "sensocto",
			// By default the library checks nothing when NODE_ENV is `test`.
			disableOriginCheck: false,
			disableCSRFCheck: false,
			useSecureCookies: false,
		},
		user: {
			modelName: "users",
			fields: snake("emailVerified", ...STAMPS),
			additionalFields: { epoch: { type: "number", required: false, input: false } },
		},
		hooks: {
			after: createAuthMiddleware(async (call) => {
				// If the address is already registered, the library returns a fake user id. The cookie is therefore set in both
				// cases and does not reveal whether the address has an account.
				const registered = (call.context.returned as { user?: { id: string } } | undefined)?.user?.id;
				const byOpenId =
					call.path === "/callback/:id" ? call.request && unconfirmed.get(call.request) : undefined;
				const userId = call.path === "/sign-up/email" ? registered : byOpenId;
				if (userId !== undefined)
					call.setCookie(REGISTRATION_COOKIE, registrationMark(secret, userId), {
						httpOnly: true,
						sameSite: "lax",
						path: "/api/auth",
						maxAge: COOKIE_S,
					});
			}),
		},
		databaseHooks: {
			account: {
				create: {
					after: async ({ providerId, userId }, call) => {
						if (providerId !== PROVIDER_ID || provider === undefined) return;
						await recordIssuer(db, provider.issuer, userId);
						const user = await call?.context.internalAdapter.findUserById(userId);
						if (user) context.onLink(user);
					},
				},
			},
			user: {
				update: {
					// When a sign-in link confirms an address, the library revokes earlier passwords and sessions, but not tokens.
					after: async ({ id }, call) => {
						if (call?.path === "/magic-link/verify")
							await db.deleteFrom("tokens").where("owner_id", "=", id).execute();
					},
				},
				create: {
					// A user who registers through a sign-in link has not entered a name yet.
					before: async (user) => ({
						data: { ...user, name: user.name.trim() || user.email.replace(/@.*/, "") },
					}),
				},
			},
		},
		session: {
			modelName: "sessions",
			fields: snake("expiresAt", "ipAddress", "userAgent", "userId", ...STAMPS),
			expiresIn: SESSION_S,
			updateAge: RENEW_AFTER_S,
			// Disables the library's freshness check, which would keep users from listing their sessions once their sign-in
			// is more than a day old.
			freshAge: 0,
		},
		account: {
			modelName: "accounts",
			accountLinking: { allowDifferentEmails: true },
			fields: snake(
				...["accountId", "providerId", "userId", "accessToken", "refreshToken", "idToken"],
				...["accessTokenExpiresAt", "refreshTokenExpiresAt", ...STAMPS],
			),
		},
		verification: { modelName: "verifications", fields: snake("expiresAt", ...STAMPS) },
		rateLimit: {
			enabled: true,
			storage: "memory",
			customRules: Object.fromEntries(
				SHARED_ADDRESS_PATHS.map((path) => [path, { window: 60, max: REQUESTS_PER_ADDRESS }]),
			),
		},
		emailAndPassword: {
			enabled: true,
			disableSignUp: !isSignupOpen,
			// Without required verification, the response to a registration would reveal whether the address has an account.
			requireEmailVerification: true,
			minPasswordLength: 8,
			revokeSessionsOnPasswordReset: true,
			onPasswordReset: ({ user }) => {
				context.onPasswordReset(user);
				return confirmAddress(db, user.id, "keep");
			},
			onExistingUserSignUp: async ({ user }, request) => {
				if (user.emailVerified) return;
				const token = await createEmailVerificationToken(secret, user.email, undefined, undefined, {
					userId: user.id,
				});
				mail("confirm", user.email, page("/confirm", token, publicUrl, null), request);
			},
			password: {
				hash: (password) => hashing.hash(password),
				verify: ({ hash, password }) => hashing.verify(hash, password),
			},
			sendResetPassword: async ({ token, url, user }, request) =>
				mail("reset", user.email, page("/reset", token, url, null), request),
		},
		emailVerification: {
			sendOnSignUp: true,
			sendOnSignIn: true,
			// If the account was registered in another browser, revoke its password. An attacker may have registered the
			// address before its owner did.
			beforeEmailVerification: async ({ id }, request) => {
				if (!isRegistrant(secret, id, request)) await confirmAddress(db, id, "revoke");
			},
			autoSignInAfterVerification: true,
			sendVerificationEmail: async ({ token, url, user }, request) => {
				if (request !== undefined) unconfirmed.set(request, user.id);
				mail("confirm", user.email, page("/confirm", token, url, returnPathOf(url)), request);
			},
		},
		plugins: [
			magicLink({
				expiresIn: 3_600,
				storeToken: "hashed",
				disableSignUp: !isSignupOpen,
				sendMagicLink: async ({ email, token, url }, request) => {
					// The response stays the same, so it does not reveal which addresses have an account.
					if (!isSignupOpen && !(await hasAccount(db, email))) return;
					mail("signIn", email, page("/magic-link", token, url, returnPathOf(url)), request);
				},
			}),
			secondFactor(db),
			// This plugin must come after `secondFactor`, which discards the new session until the user enters the code.
			{
				id: "audit",
				hooks: {
					after: [
						{
							matcher: ({ path = "" }) =>
								FIRST_FACTOR_PATHS.has(path) || path.startsWith("/two-factor/verify"),
							handler: auditSignIns,
						},
					],
				},
			},
			bearer({ requireSignature: true }),
			admin({
				schema: {
					user: { fields: snake("banReason", "banExpires") },
					session: { fields: snake("impersonatedBy") },
				},
			}),
			...(provider?.endpoints === undefined ? [] : [openIdSignIn(provider, db, isSignupOpen)]),
		],
	};
}

async function hasAccount(db: Kysely<Schema>, email: string): Promise<boolean> {
	const user = await db
		.selectFrom("users")
		.select("id")
		.where("email", "=", email.toLowerCase())
		.executeTakeFirst();
	return user !== undefined;
}
