import { expect, it } from "vitest";
import { proxiedOriginOf } from "./proxied-page.ts";

type Headers = Record<string, string>;

interface Connection {
	readonly method?: string;
	readonly httpVersion?: string;
	readonly remoteAddress?: string;
}

const PAGE = "http://sensors.example";
const OWN_HEADER = { "sensor-ids": "listed" };
const safari = (version: string) =>
	`Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/${version} Safari/605.1.15`;
const FIREFOX = { "user-agent": "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0" };
const OLD_IOS_CHROME =
	"Mozilla/5.0 (iPhone; CPU iPhone OS 16_1 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) CriOS/120.0 Safari/604.1";

function originOf(headers: Headers, connection: Connection) {
	const { httpVersion = "1.1", method = "GET", remoteAddress = "127.0.0.1" } = connection;
	const socket = { localPort: 4000, remoteAddress };
	return proxiedOriginOf({ headers: { host: "127.0.0.1:4000", ...headers }, httpVersion, method, socket });
}

it.each<[string, Headers, Connection]>([
	[PAGE, { referer: `${PAGE}/lobby?token=secret` }, {}],
	[PAGE, { origin: PAGE, ...FIREFOX }, { method: "POST" }],
	[PAGE, { origin: PAGE, "sec-fetch-site": "same-origin" }, { method: "POST" }],
	[PAGE, { referer: PAGE, host: "localhost:4000" }, {}],
	[PAGE, { referer: PAGE, host: "[::1]:4000" }, { remoteAddress: "::1" }],
	[PAGE, { referer: PAGE, "user-agent": safari("16.4") }, {}],
	[PAGE, { referer: PAGE, "user-agent": safari("16.1"), ...OWN_HEADER }, {}],
	[PAGE, { referer: PAGE, "user-agent": "gateway/2.1", ...OWN_HEADER }, {}],
	[PAGE, { referer: PAGE, host: "upstream" }, { httpVersion: "1.0" }],
	[PAGE, { referer: PAGE, host: "192.168.1.20:4000", ...OWN_HEADER }, { remoteAddress: "192.168.1.2" }],
	["https://sensors.example", { referer: "https://sensors.example/", "sec-fetch-site": "same-origin" }, {}],
	["http://192.168.1.20:8080", { referer: "http://192.168.1.20:8080/" }, {}],
	["http://pi.lan", { referer: "http://pi.lan/", host: "pi.lan", ...OWN_HEADER }, {}],
	[
		"https://pi.ts.net",
		{ referer: "https://pi.ts.net/", host: "pi.ts.net", "sec-fetch-site": "same-origin" },
		{},
	],
])("finds the own page at %s in %j and %j", (origin, headers, connection) => {
	expect(originOf(headers, connection)).toBe(origin);
});

it.each<[string, Headers, Connection]>([
	["a program", {}, { httpVersion: "1.0" }],
	["a board's library", { origin: "file://" }, {}],
	["a board that names a site", { origin: PAGE, host: "192.168.1.20:4000" }, { httpVersion: "1.0" }],
	["a script that names a site", { origin: PAGE, "user-agent": "curl/8.5.0" }, { method: "POST" }],
	["a script that was redirected", { referer: PAGE, "user-agent": "Go-http-client/1.1" }, {}],
	["PowerShell", { origin: PAGE, "user-agent": "Mozilla/5.0 (Windows NT 10.0) PowerShell/7.4.1" }, {}],
	["a sandboxed page", { origin: "null", ...FIREFOX }, {}],
	["an extension", { origin: "chrome-extension://abc", ...FIREFOX }, {}],
	["the own page", { referer: "http://127.0.0.1:4000/", "sec-fetch-site": "same-origin" }, {}],
	["the development server", { referer: "http://localhost:5173/", "sec-fetch-site": "same-origin" }, {}],
	["the own page under the host name", { referer: "http://pi:4000/", host: "pi:4000", ...OWN_HEADER }, {}],
	[
		"the own page at a container's published port",
		{ referer: "http://pi.lan:8080/", host: "pi.lan:8080", ...OWN_HEADER },
		{ remoteAddress: "172.17.0.1" },
	],
	["another site", { referer: PAGE, "sec-fetch-site": "cross-site" }, {}],
	["another site's prefetch", { referer: PAGE, "sec-fetch-site": "none" }, {}],
	["another site's preflight", { origin: PAGE, ...FIREFOX }, { method: "OPTIONS" }],
	["another site's link", { referer: PAGE, "sec-fetch-site": "same-origin", accept: "text/html,*/*" }, {}],
	["another site in Safari 16.3", { referer: PAGE, "user-agent": safari("16.3") }, {}],
	["another site on iOS 16.1", { referer: PAGE, "user-agent": OLD_IOS_CHROME }, {}],
	["another site that uses 0.0.0.0", { referer: PAGE, host: "0.0.0.0:4000" }, {}],
	["another site that uses a mapped address", { referer: PAGE, host: "[::ffff:7f00:1]:4000" }, {}],
	["another site that guesses the host name", { referer: PAGE, host: "raspberrypi.local:4000" }, {}],
	[
		"another site that guesses the address",
		{ origin: PAGE, host: "192.168.1.20:4000", ...FIREFOX },
		{ method: "POST", remoteAddress: "192.168.1.2" },
	],
])("finds no evidence in a request of %s", (_sender, headers, connection) => {
	expect(originOf(headers, connection)).toBeUndefined();
});
