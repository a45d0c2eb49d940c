import type { IncomingMessage } from "node:http";
import { expect, it } from "vitest";
import { isCrossSiteRequest, isOriginAllowed } from "./origin.ts";

it.each([
	[undefined, true],
	["https://lab.example", true],
	["https://app.example", true],
	["http://localhost:5173", true],
	["http://127.0.0.1:5173", true],
	["http://[::1]:5173", true],
	["https://lab.example:8443", false],
	["https://localhost.example", false],
	["http://app.example", false],
	["null", false],
])("the origin %s is allowed: %s", (origin, expected) => {
	const request = { headers: { origin, host: "lab.example" } } as IncomingMessage;
	expect(isOriginAllowed(request, ["https://app.example"])).toBe(expected);
});

const TINY_WEBSOCKETS = "https://github.com/gilmaimon/TinyWebsockets";

it.each([
	[{ origin: "file://", upgrade: "websocket", "user-agent": "arduino-WebSocket-Client" }, true],
	[{ origin: TINY_WEBSOCKETS, upgrade: "websocket", "user-agent": "TinyWebsockets Client" }, true],
	[{ origin: "file://", upgrade: "websocket", "user-agent": "Mozilla/5.0 AppleWebKit/605.1.15" }, false],
	[{ origin: "file://", upgrade: "websocket" }, false],
	// Some browsers let a page set the User-Agent of an ordinary request.
	[{ origin: "file://", "user-agent": "arduino-WebSocket-Client" }, false],
])("only a board's handshake may have any origin: %j is allowed: %s", (headers, expected) => {
	expect(isOriginAllowed({ headers } as IncomingMessage, [])).toBe(expected);
});

it.each([
	["cross-site", true],
	["same-site", true],
	["same-origin", false],
	["none", false],
	[undefined, false],
])("Sec-Fetch-Site %s marks a request from another site: %s", (value, expected) => {
	expect(isCrossSiteRequest({ "sec-fetch-site": value })).toBe(expected);
});
