import type { IncomingHttpHeaders, IncomingMessage } from "node:http";

/**
 * The `User-Agent` of Arduino libraries that send a fixed `Origin`: "WebSockets" by Markus Sattler, and
 * "ArduinoWebsockets" by Gil Maimon with its forks.
 */
const BOARD_LIBRARIES = new Set(["arduino-WebSocket-Client", "TinyWebsockets Client"]);

/**
 * Whether a request's origin may open sockets and make changes.
 *
 * A request without an `Origin` header comes from a native client and is always allowed, and so is a board's handshake.
 * Otherwise the origin must be the request's own host, this machine, or one of the configured additional origins.
 */
export function isOriginAllowed(request: IncomingMessage, allowed: readonly string[]): boolean {
	const { origin, host } = request.headers;
	if (origin === undefined || isBoardHandshake(request.headers)) return true;
	if (allowed.includes(origin)) return true;
	if (!URL.canParse(origin)) return false;
	const url = new URL(origin);
	return (
		url.host === host ||
		url.hostname === "localhost" ||
		url.hostname === "127.0.0.1" ||
		url.hostname === "[::1]"
	);
}

/**
 * Whether a board's library is opening a WebSocket. A page can set neither `Upgrade` nor the `User-Agent` of a handshake.
 * The origin `file://` alone proves nothing, because some browsers send it for a downloaded page.
 */
function isBoardHandshake({ upgrade, "user-agent": agent = "" }: IncomingHttpHeaders): boolean {
	return upgrade?.toLowerCase() === "websocket" && BOARD_LIBRARIES.has(agent);
}

/** Whether a page may have caused a GET request, such as for an image. Plain HTTP carries no `Sec-Fetch-Site`. */
export const mayComeFromPage = ({ "sec-fetch-site": from, "user-agent": agent }: IncomingHttpHeaders) =>
	from === undefined ? agent?.startsWith("Mozilla/") === true : from !== "none";

/**
 * Whether the browser reports that another site initiated the request (`Sec-Fetch-Site`).
 *
 * Sign-in URLs must reject such requests. Otherwise another site could sign a user in to a stranger's account (login
 * CSRF).
 */
export function isCrossSiteRequest({ "sec-fetch-site": from }: IncomingHttpHeaders): boolean {
	return from === "cross-site" || from === "same-site";
}
