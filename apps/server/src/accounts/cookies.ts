import { parseCookie, stringifySetCookie } from "cookie";
import type { FastifyReply, FastifyRequest } from "fastify";

/**
 * Lifetime of every cookie with a credential, in s: the longest that browsers allow. The server decides on expiry, because
 * a socket extends a sign-in but cannot renew its cookie.
 */
export const COOKIE_S = 400 * 86_400;

/** Values are tokens, which are compared as they were sent. Decoding could also put a NUL into a query. */
export const VERBATIM = { decode: String, encode: String } as const;

/** Returns the value of one cookie in a `Cookie` header. */
export function cookieOf(header: string | undefined, name: string): string | undefined {
	return header === undefined ? undefined : parseCookie(header, VERBATIM)[name];
}

/** Sets an `HttpOnly`, `SameSite=Lax` cookie. A null value deletes it. */
export function setCookie(
	{ protocol }: Pick<FastifyRequest, "protocol">,
	reply: FastifyReply,
	{ name, path = "/", value }: { name: string; value: string | null; path?: string },
): void {
	const maxAge = value === null ? 0 : COOKIE_S;
	const secure = protocol === "https";
	reply.header(
		"set-cookie",
		stringifySetCookie(
			{ name, value: value ?? "", path, maxAge, secure, httpOnly: true, sameSite: "lax" },
			VERBATIM,
		),
	);
}
