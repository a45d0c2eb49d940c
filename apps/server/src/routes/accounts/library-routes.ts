import { z } from "zod";

/** A better-auth route that the server exposes under `/api/auth/`. */
export interface LibraryRoute {
	readonly method: "GET" | "POST";
	/** A fixed path, so that a request cannot choose what the library receives. */
	readonly path: string;
	/** Anyone may call the route; the library checks a password, code or link; or the route needs a valid session. */
	readonly access: "public" | "credential" | "session";
	/** The action that is logged on success. A route that needs no session must log it in a hook of the library. */
	readonly audit?: string;
	/** A route without a summary is omitted from the OpenAPI description. */
	readonly summary?: string;
	/** For documentation only; the library validates the body. */
	readonly body?: z.ZodType;
	readonly answer?: z.ZodType;
}

const email = z.email();
const password = z.string().min(8).max(128);
const currentPassword = z.object({
	password: z.string().optional().describe("Required if the account has one."),
});
const callbackURL = z.string().optional().describe("Path to redirect to afterwards.");
const authorizationRequest = z.object({
	provider: z.string(),
	callbackURL,
	errorCallbackURL: z
		.string()
		.optional()
		.describe("Path to redirect to on failure, with the cause in `error`."),
});
const authorization = z.object({
	url: z.string().describe("Authorization URL to open."),
	redirect: z.boolean(),
});

const user = z.looseObject({
	id: z.uuid(),
	name: z.string(),
	email: z.string(),
	emailVerified: z.boolean(),
	image: z.string().nullish(),
	createdAt: z.iso.datetime(),
	updatedAt: z.iso.datetime(),
});
const token = z.string().nullable().describe("For `Authorization: Bearer`; the session cookie is also set.");
const status = z.object({ status: z.boolean(), message: z.string().optional() });

/** The allow-list of library routes. All others, such as `admin/*` and `update-user`, respond with 404. */
export const LIBRARY_ROUTES: readonly LibraryRoute[] = [
	{
		method: "POST",
		path: "sign-up/email",
		access: "public",
		summary: "Register",
		body: z.object({ name: z.string(), email, password, callbackURL }),
		answer: z.object({ token, user }),
	},
	{
		method: "POST",
		path: "sign-in/email",
		access: "credential",
		summary: "Sign in with a password",
		body: z.object({ email, password: z.string(), callbackURL }),
		answer: z
			.object({ token, user, redirect: z.boolean(), url: z.string().optional() })
			.partial()
			.extend({
				twoFactorRedirect: z
					.boolean()
					.optional()
					.describe("Set, instead of the session, if a second factor is needed."),
				twoFactorMethods: z.array(z.string()).optional(),
			}),
	},
	{
		method: "POST",
		path: "sign-in/magic-link",
		access: "public",
		summary: "Request a sign-in link",
		body: z.object({ email, callbackURL }),
		answer: status,
	},
	{
		method: "POST",
		path: "sign-in/social",
		access: "public",
		summary: "Start signing in with an OpenID provider",
		body: authorizationRequest,
		answer: authorization,
	},
	{
		method: "POST",
		path: "link-social",
		access: "session",
		audit: "start linking a provider",
		summary: "Start linking an OpenID provider to my account",
		body: authorizationRequest,
		answer: authorization,
	},
	{
		method: "POST",
		path: "send-verification-email",
		access: "public",
		summary: "Resend the confirmation email",
		body: z.object({ email, callbackURL }),
		answer: status,
	},
	{
		method: "POST",
		path: "request-password-reset",
		access: "public",
		summary: "Request a password reset link",
		body: z.object({ email }),
		answer: status,
	},
	{
		method: "POST",
		path: "reset-password",
		access: "credential",
		audit: "reset the password",
		summary: "Reset the password",
		body: z.object({ token: z.string(), newPassword: password }),
		answer: status,
	},
	{
		method: "POST",
		path: "two-factor/enable",
		access: "session",
		audit: "set up two-factor authentication",
		summary: "Start setting up two-factor authentication; the first verified code enables it",
		body: currentPassword,
		answer: z.looseObject({ totpURI: z.string(), backupCodes: z.array(z.string()) }),
	},
	{
		method: "POST",
		path: "two-factor/verify-totp",
		access: "credential",
		summary: "Verify a code from the authenticator app",
		body: z.object({ code: z.string() }),
		answer: z.object({ token, user }),
	},
	{
		method: "POST",
		path: "two-factor/verify-backup-code",
		access: "credential",
		summary: "Sign in with a recovery code",
		body: z.object({ code: z.string() }),
		answer: z.object({ token, user }),
	},
	{
		method: "POST",
		path: "two-factor/disable",
		access: "session",
		audit: "disable two-factor authentication",
		summary: "Disable two-factor authentication",
		body: currentPassword,
		answer: status,
	},
	{
		method: "POST",
		path: "sign-out",
		access: "credential",
		summary: "Sign out of the current session",
		answer: z.object({ success: z.boolean() }),
	},
	{
		method: "GET",
		path: "get-session",
		access: "credential",
		summary: "Get the current session",
		answer: z
			.object({ session: z.looseObject({ id: z.string(), expiresAt: z.iso.datetime() }), user })
			.nullable(),
	},
	{ method: "GET", path: "ok", access: "public" },
	{ method: "GET", path: "callback/google", access: "credential" },
	{ method: "POST", path: "callback/google", access: "credential" },
	{ method: "GET", path: "list-accounts", access: "session" },
	{ method: "POST", path: "verify-password", access: "session" },
	{ method: "POST", path: "change-password", access: "session", audit: "change the password" },
	{ method: "GET", path: "list-sessions", access: "session" },
	{ method: "POST", path: "revoke-session", access: "session", audit: "end a session" },
	{ method: "POST", path: "revoke-other-sessions", access: "session", audit: "end other sessions" },
	{ method: "POST", path: "revoke-sessions", access: "session", audit: "end all sessions" },
	{ method: "POST", path: "two-factor/get-totp-uri", access: "session", audit: "read the TOTP secret" },
	{
		method: "POST",
		path: "two-factor/generate-backup-codes",
		access: "session",
		audit: "renew recovery codes",
	},
];
