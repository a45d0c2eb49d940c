import { MINUTE_MS, SensoctoError } from "@sensocto/protocol";
import { doneSchema, meSchema } from "@sensocto/protocol/schemas";
import type { FastifyReply, FastifyRequest } from "fastify";
import { z } from "zod";
import { API_COOKIE, type Authenticator, guestTokenOf, tokenOf } from "../../accounts/authenticator.ts";
import { setCookie } from "../../accounts/cookies.ts";
import type { GuestUserStore } from "../../accounts/guests/guest-user-store.ts";
import type { Guests } from "../../accounts/guests/guests.ts";
import type { Me } from "../../accounts/me.ts";
import { CODE_CREATED, type SignInCodes } from "../../accounts/pairing/sign-in-codes.ts";
import { SESSION_COOKIE, setTokenCookie } from "../../accounts/users/session.ts";
import { proximityOf } from "../../infrastructure/at-this-machine.ts";
import { bodyTextError } from "../../infrastructure/database/storable-json.ts";
import type { RouteConfig, TypedApp } from "../../infrastructure/typed-app.ts";
import { isCrossSiteRequest } from "../../policy/origin.ts";

const SIGN_IN = { permission: "in handler", audit: { exempt: "authentication" } } satisfies RouteConfig;

const tags = ["accounts"];

/** Matches the path of a page on this server. It has no character with which it could name another host. */
const PAGE_PATH = /^(\/[\w-]+)+$/;

interface ExchangeRoutesContext {
	readonly authenticator: Authenticator;
	readonly guests: Guests;
	readonly guestStore: Pick<GuestUserStore, "protect">;
	readonly me: Me;
	readonly codes: SignInCodes;
	/** Public URL of the server, if the operator has set one. */
	readonly publicUrl: string | undefined;
	/** Enables `/api/auth/debug`. */
	readonly isDevelopment: boolean;
}

const bearerOf = ({ headers }: FastifyRequest): string | undefined =>
	/^bearer\s+(.+)$/i.exec(headers.authorization ?? "")?.[1];

const codeBody = z
	.object({ minutes: z.int().min(1).max(10).default(5).describe("Lifetime of the code.") })
	.nullish();

const tokenBody = z.object({ token: z.string().max(2_048).optional() }).nullish();

const codeResponse = z.object({
	code: z.string(),
	short_code: z.string().describe("The same code for a person to type, for `POST /api/auth/continue`."),
	path: z.string().describe("Path of the page that signs a browser in with the code, after a confirmation."),
	expires_at: z.iso.datetime(),
	deep_link: z.string().describe("Deep link for mobile apps: `sensocto://auth?token=…`."),
});

const session = z.object({ ok: z.boolean(), token: z.string(), user: meSchema });
const exchanged = session.extend({
	socket_token: z.string().describe("Token for socket connections. Same value as `token`."),
});

/** Registers the routes with which apps and browsers get one-time codes and exchange them for session tokens. */
export async function exchangeRoutes(app: TypedApp, context: ExchangeRoutesContext): Promise<void> {
	const { authenticator, codes, guests, me } = context;
	/** Returns a new session token for a one-time code. A valid token is returned unchanged. */
	const exchange = async (presented: string, request: FastifyRequest): Promise<string | null> => {
		const token = await codes.useLong(presented, request);
		if (token !== null) return token;
		return (await authenticator.identify(presented)) === null ? null : presented;
	};

	app.post(
		"/api/auth/code",
		{
			config: { ...SIGN_IN, audit: { inHandler: CODE_CREATED } },
			schema: {
				summary: "Create a code to sign in on another device",
				tags,
				body: codeBody,
				response: { 200: codeResponse },
			},
		},
		async (request) => {
			const identity = await authenticator.request(request.headers, proximityOf(request));
			if (identity === null) throw new SensoctoError("unauthorized");
			const { expiresAtMs, long, short } = await codes.create(
				identity,
				(request.body?.minutes ?? 5) * MINUTE_MS,
			);
			// Each used code adds a secret, which must not sign out the device that creates the codes.
			if (identity.kind === "guest") await context.guestStore.protect(tokenOf(request.headers) ?? "");
			const { display_name: user, id: user_id } = await me.view(identity);
			const server = context.publicUrl ?? `${request.protocol}://${request.host}`;
			return {
				code: long,
				short_code: short,
				// A browser does not send the fragment, so the code appears in no log.
				path: `/continue#${short}`,
				expires_at: new Date(expiresAtMs).toISOString(),
				deep_link: deepLink({ token: long, user, user_id, server }),
			};
		},
	);

	app.post(
		"/api/auth/continue",
		{
			config: SIGN_IN,
			schema: {
				summary: "Sign this browser in with a short code from another device",
				tags,
				body: z.object({ code: z.string().max(100).describe("Case, spaces and dashes are ignored.") }),
				response: { 200: doneSchema },
			},
		},
		async (request, reply) => {
			// The new cookie would replace a user's session, or the only key of a remembered guest.
			const current = await authenticator.identify(tokenOf(request.headers) ?? "");
			const known = guests.byToken(guestTokenOf(request.headers) ?? "");
			if (current?.kind === "user" || known?.isRemembered) throw new SensoctoError("already_signed_in");
			const token = await codes.useShort(request.body.code, request);
			const guest = guests.byToken(token);
			// The cookie of an expired session would hide the guest's.
			if (guest !== null) setCookie(request, reply, { name: SESSION_COOKIE, value: null });
			setTokenCookie(request, reply, token);
			return { ok: true };
		},
	);

	app.post(
		"/api/auth/exchange",
		{
			config: SIGN_IN,
			schema: {
				summary: "Exchange a code for a session",
				tags,
				body: tokenBody,
				response: { 200: exchanged },
			},
		},
		async (request) => {
			const presented = request.body?.token || bearerOf(request);
			if (presented === undefined) throw new SensoctoError("bad_request", { received: "no token" });
			const token = await exchange(presented, request);
			const identity = token === null ? null : await authenticator.identify(token);
			if (token === null || identity === null) throw new SensoctoError("invalid_session");
			return { ok: true, token, socket_token: token, user: await me.view(identity) };
		},
	);

	app.post(
		"/api/auth/refresh",
		{
			config: SIGN_IN,
			schema: { summary: "Store the bearer token in a cookie", tags, response: { 200: session } },
		},
		async (request, reply) => {
			const token = bearerOf(request);
			const identity = token === undefined ? null : await authenticator.identify(token);
			if (token === undefined || identity === null) throw new SensoctoError("invalid_session");
			setCookie(request, reply, { name: API_COOKIE, value: token, path: "/api" });
			return { ok: true, token, user: await me.view(identity) };
		},
	);

	if (context.isDevelopment)
		app.post(
			"/api/auth/debug",
			{ config: SIGN_IN, schema: { hide: true, body: tokenBody } },
			async ({ body }) => {
				if (!body?.token) throw new SensoctoError("bad_request", { received: "no token" });
				const identity = await authenticator.identify(body.token);
				if (identity === null) throw new SensoctoError("invalid_session");
				return { ok: true, user: await me.view(identity) };
			},
		);

	/** Whether a token's cookie would replace the only key of another guest, who is remembered in this browser. */
	const replacesRememberedGuest = ({ headers }: FastifyRequest, token: string): boolean => {
		const known = guests.byToken(guestTokenOf(headers) ?? "");
		const arriving = guests.byToken(token);
		return known?.isRemembered === true && arriving !== null && arriving.id !== known.id;
	};

	/** Returns the target of an invalid or used link. A browser that it has signed in before needs no sign-in form. */
	const pageWithoutToken = async (request: FastifyRequest, page: string | undefined): Promise<string> => {
		if (page === undefined) return "/sign-in";
		const identity = await authenticator.request(request.headers, proximityOf(request));
		return identity === null ? `/sign-in?return=${page}` : page;
	};

	/** An app opens this URL to sign in its web view, or with `return` to show a page in any browser. */
	const enter = async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
		const fields: { token?: unknown; return?: unknown } = {
			...(request.query as object),
			...(request.body as object | null),
		};
		const presented = fields.token;
		const page = typeof fields.return === "string" ? PAGE_PATH.exec(fields.return)?.[0] : undefined;
		const isAllowed =
			typeof presented === "string" && presented !== "" && !isCrossSiteRequest(request.headers);
		const token = isAllowed ? await exchange(presented, request) : null;
		if (token === null) return reply.redirect(await pageWithoutToken(request, page));
		if (page !== undefined && replacesRememberedGuest(request, token))
			return refuse(request, reply, new SensoctoError("already_signed_in"));
		setTokenCookie(request, reply, token);
		return reply.redirect(page ?? "/lobby");
	};
	await app.register(async (scope) => {
		scope.addContentTypeParser<Buffer>(
			"application/x-www-form-urlencoded",
			{ parseAs: "buffer" },
			({ headers }, body, done) =>
				done(
					bodyTextError(body, headers["content-type"]),
					Object.fromEntries(new URLSearchParams(body.toString())),
				),
		);
		scope.route({
			method: ["GET", "POST"],
			url: "/lvn-auth",
			config: SIGN_IN,
			schema: { hide: true },
			handler: enter,
		});
	});
}

/** Shows an error as text to a person who has opened a link. @throws the error if the caller is a program */
function refuse(request: FastifyRequest, reply: FastifyReply, error: SensoctoError): FastifyReply {
	if (!request.headers.accept?.includes("text/html")) throw error;
	return reply.code(error.status).type("text/plain; charset=utf-8").send(error.message);
}

/** Builds the deep link from which mobile apps read the token, the server and the user. */
function deepLink(parameters: Readonly<Record<string, string>>): string {
	// Not `URLSearchParams`: it encodes spaces as plus signs, which the apps do not decode.
	const query = Object.entries(parameters).map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
	return `sensocto://auth?${query.join("&")}`;
}
