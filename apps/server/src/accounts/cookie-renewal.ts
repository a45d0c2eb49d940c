import type { FastifyReply, FastifyRequest } from "fastify";
import { API_COOKIE, type Authenticator, guestTokenOf, tokenOf } from "./authenticator.ts";
import { cookieOf, setCookie } from "./cookies.ts";
import { SESSION_COOKIE, setTokenCookie } from "./users/session.ts";

/** The library's mark for a sign-in that ends when the browser closes. */
const TEMPORARY_COOKIE = "sensocto.dont_remember";

/** The cookies that take precedence over a guest's. */
const ACCOUNT_COOKIES = [{ name: SESSION_COOKIE }, { name: API_COOKIE, path: "/api" }];

/** Sends the cookie that has authenticated a request again, with a full lifetime. */
export function renewCookie(request: FastifyRequest, reply: FastifyReply): void {
	const { headers } = request;
	const value = tokenOf(headers);
	if (value === null || cookieOf(headers.cookie, TEMPORARY_COOKIE) !== undefined) return;
	const used = ACCOUNT_COOKIES.find(({ name }) => cookieOf(headers.cookie, name) === value);
	if (used !== undefined) setCookie(request, reply, { ...used, value });
	else if (value === guestTokenOf(headers)) setTokenCookie(request, reply, value);
}

/** Removes the cookies of expired sign-ins from the browser and from the request, because they would hide a guest's. */
export async function dropExpiredCookies(
	request: FastifyRequest,
	reply: FastifyReply,
	authenticator: Pick<Authenticator, "identify">,
): Promise<void> {
	const { headers } = request;
	for (const cookie of ACCOUNT_COOKIES) {
		const value = cookieOf(headers.cookie, cookie.name);
		if (value === undefined || (await authenticator.identify(value)) !== null) continue;
		setCookie(request, reply, { ...cookie, value: null });
		headers.cookie = headers.cookie!.replace(`${cookie.name}=${value}`, "");
	}
}
