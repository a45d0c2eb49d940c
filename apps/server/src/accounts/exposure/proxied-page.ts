import type { IncomingHttpHeaders } from "node:http";
import type { Socket } from "node:net";
import { isLoopbackName, nameIn } from "../../infrastructure/host-names.ts";
import { isLoopback } from "../../infrastructure/network-addresses.ts";

/** The parts of an HTTP request that can reveal a proxy. */
export interface ObservedRequest {
	readonly method?: string | undefined;
	readonly httpVersion: string;
	readonly headers: IncomingHttpHeaders;
	readonly socket: Pick<Socket, "localPort" | "remoteAddress">;
}

/** The only hosts to which all browsers send `Sec-Fetch-Site` without TLS. */
const MARKED_HOSTS = new Set(["localhost", "127.0.0.1", "::1"]);

/**
 * Returns the origin under which the server's own page is open, if a request shows that this is not the address at
 * which the request arrived. Returns undefined for every request that another site can cause.
 */
export function proxiedOriginOf(request: ObservedRequest): string | undefined {
	const { host = "localhost", origin, referer } = request.headers;
	if (origin === undefined && referer === undefined) return undefined;
	const name = nameIn(URL.parse(`http://${host}`));
	const pages = pageHeaders(request.headers).flatMap((text) => URL.parse(text ?? "") ?? []);
	const page = pages.find((url) => isElsewhere(url, name, request.socket));
	return page !== undefined && isFromOwnPage(request, name) ? page.origin : undefined;
}

/** Returns the headers that name the page which has sent a request. */
function pageHeaders(headers: IncomingHttpHeaders): (string | undefined)[] {
	if (isFromBrowser(headers)) return [headers.origin, headers.referer];
	// Scripts and boards send whichever `Origin` their library requires, and a `Referer` after a redirect.
	// A proxy may remove or replace a browser's `User-Agent`, but passes on the web UI's own header.
	const isScript = headers["user-agent"] !== undefined && headers["sensor-ids"] === undefined;
	return isScript ? [] : [headers.referer];
}

/** Whether a request has a browser's mark, or names a browser's engine. PowerShell also calls itself "Mozilla". */
function isFromBrowser({ "sec-fetch-site": site, "user-agent": agent = "" }: IncomingHttpHeaders): boolean {
	return site !== undefined || /(AppleWebKit|Gecko)\//.test(agent);
}

/** Whether a page has an address that other machines can use, and that is not the one at which its request arrived. */
function isElsewhere(page: URL, name: string, socket: ObservedRequest["socket"]): boolean {
	if (page.protocol !== "http:" && page.protocol !== "https:") return false;
	if (isLoopbackName(nameIn(page))) return false;
	if (nameIn(page) !== name) return true;
	// A container's port may be published under another number.
	if (!isLoopback(socket.remoteAddress ?? "")) return false;
	return page.protocol === "https:" || Number(page.port || 80) !== socket.localPort;
}

/** Whether the page that sent a request was served by this server. */
function isFromOwnPage({ headers, httpVersion, method }: ObservedRequest, name: string): boolean {
	// After a link from another site, a service worker repeats the navigation as its own request, with that `Referer`.
	if (headers.accept?.includes("text/html")) return false;
	// The own page needs no CORS preflight.
	if (method === "OPTIONS") return false;
	const site = headers["sec-fetch-site"];
	if (site !== undefined) return site === "same-origin";
	// Another site cannot add the web UI's header, and only proxies send a browser's request as HTTP/1.0.
	if (headers["sensor-ids"] !== undefined || httpVersion === "1.0") return true;
	// A missing mark is evidence only if the browser would have marked a request from another site.
	return MARKED_HOSTS.has(name) && !isSafariWithoutMarks(headers["user-agent"]);
}

/** Safari sends `Sec-Fetch-Site` from version 16.4 on. All browsers on iOS use the system's Safari engine. */
function isSafariWithoutMarks(agent = ""): boolean {
	const version = /Version\/(\d+)\.(\d+)/.exec(agent) ?? /CPU (?:iPhone )?OS (\d+)_(\d+)/.exec(agent);
	if (version === null || !agent.includes("AppleWebKit/605")) return false;
	const major = Number(version[1]);
	return major < 16 || (major === 16 && Number(version[2]) < 4);
}
