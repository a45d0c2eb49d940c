import type { FastifyReply, FastifyRequest } from "fastify";
import { setCookie } from "../cookies.ts";
import { GUEST_COOKIE, isGuest } from "../guests/guests.ts";

/** Cookie that carries a session. */
export const SESSION_COOKIE = "sensocto.session_token";

/** A session expires after this long without use, in s. */
export const SESSION_S = 14 * 86_400;

/** A session that is used this long after its last renewal is renewed, in s. */
export const RENEW_AFTER_S = 86_400;

/** Header with the client's IP address. The server sets it on every request that it forwards to better-auth. */
export const IP_HEADER = "x-sensocto-ip";

/** Signs a browser in by storing a session token or guest token in a cookie. */
export function setTokenCookie(request: FastifyRequest, reply: FastifyReply, token: string): void {
	if (isGuest(token)) {
		const value = token.slice("guest:".length).replace(":", ".");
		setCookie(request, reply, { name: GUEST_COOKIE, value });
	} else {
		const value = encodeURIComponent(token);
		setCookie(request, reply, { name: SESSION_COOKIE, value });
	}
}
