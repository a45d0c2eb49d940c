import type { FastifyReply, FastifyRequest } from "fastify";

/**
 * Lifetime of every cookie with a credential, in s: the longest that browsers allow. The server decides on expiry, because
 * a socket extends a sign-in but cannot renew its cookie.
 */
export const COOKIE_S = 400 * 86_400;

/** Returns the value of one cookie in a `Cookie` header. */
export function cookieOf(header: string | undefined, name: string): string | undefined {
	for (const pair of header?.split(";") ?? []) {
		const at = pair.indexOf("=");
		if (at > 0 && pair.slice(0, at).trim() === name) return pair.slice(at + 1).trim();
	}
	return undefined;
}

/** Sets an `HttpOnly`, `SameSite=Lax` cookie. A null value deletes it. */
export function setCookie(
	{ protocol }: Pick<FastifyRequest, "protocol">,
	reply: FastifyReply,
	{ name, path = "/", value }: { name: string; value: string | null; path?: string },
): void {
	const parts = [`${name}=${value ?? ""}`, "HttpOnly", "SameSite=Lax", `Path=${path}`];
	parts.push(`Max-Age=${value === null ? 0 : COOKIE_S}`);
	if (protocol === "https") parts.push("Secure");
	reply.header("set-cookie", parts.join("; "));
}
