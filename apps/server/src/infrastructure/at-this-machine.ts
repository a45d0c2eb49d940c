import type { IncomingHttpHeaders } from "node:http";
import { isIP, type Socket } from "node:net";
import { hostname } from "node:os";
import { isLoopback, localName } from "./network-addresses.ts";

/** An incoming request, or a connection without headers. */
export interface Arrival {
	readonly headers: IncomingHttpHeaders;
	readonly socket: Pick<Socket, "remoteAddress">;
}

/** Headers that a proxy adds when it forwards a request. */
const FORWARDED = [
	"forwarded",
	"via",
	"x-forwarded-for",
	"x-forwarded-host",
	"x-forwarded-proto",
	"x-real-ip",
];

const OWN_NAMES = new Set(["localhost", hostname().toLowerCase(), localName()]);

/**
 * Whether the caller is on this machine, as far as the connection shows. All of these must be true:
 *
 * 1. The connection uses loopback and no TLS. The HTTPS server is for other people, whatever address they use.
 * 2. The request was not forwarded. A tunnel or proxy on this machine forwards remote callers.
 * 3. The `Host` header is an IP address or this machine's own name. A remote site can resolve its own name to this
 *    machine's address (DNS rebinding), and the browser would treat that as the same origin.
 */
export function isAtThisMachine({ headers, socket }: Arrival): boolean {
	if ("encrypted" in socket || !isLoopback(socket.remoteAddress ?? "")) return false;
	if (FORWARDED.some((name) => headers[name] !== undefined)) return false;
	return headers.host === undefined || isOwnName(headers.host);
}

function isOwnName(host: string): boolean {
	const name = URL.parse(`http://${host}`)?.hostname ?? "";
	return isIP(name.replace(/^\[|\]$/g, "")) !== 0 || OWN_NAMES.has(name) || name.endsWith(".localhost");
}
