import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { BrowserSession, register } from "../harness/browser-session.ts";
import { outcome, RawSocket } from "../harness/raw-socket.ts";
import { TestServer } from "../launch-server.ts";

/** Response of `POST /api/auth/exchange`. */
interface Exchanged {
	readonly ok: boolean;
	readonly token: string;
	readonly socket_token: string;
	readonly user: { readonly id: string; readonly email: string | null; readonly display_name: string };
}

let server: TestServer;
let ann: BrowserSession;
beforeAll(async () => {
	server = await TestServer.launch({ AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" });
	ann = await register(server, "ann@example.org");
});
afterAll(() => server?.stop());

/** Sends a request like a native app: without cookies, and with a JSON content type even for an empty body. */
async function app(path: string, bearer?: string, body?: unknown) {
	const response = await fetch(server.url + path, {
		method: "POST",
		redirect: "manual",
		headers: {
			"content-type": "application/json",
			...(bearer !== undefined && { authorization: `Bearer ${bearer}` }),
		},
		body: body === undefined ? "" : JSON.stringify(body),
	});
	const text = await response.text();
	return { status: response.status, headers: response.headers, body: text === "" ? null : JSON.parse(text) };
}

/** Returns the token in the QR code that the web UI shows. */
async function scanned(browser: BrowserSession): Promise<string> {
	const { deep_link } = (await browser.post("/api/auth/code", { minutes: 10 })).body;
	expect(deep_link).toMatch(/^sensocto:\/\/auth\?token=[^&]+/);
	return new URL(deep_link).searchParams.get("token")!;
}

async function exchanged(browser: BrowserSession): Promise<Exchanged> {
	return (await app("/api/auth/exchange", undefined, { token: await scanned(browser) })).body;
}

async function canFeed(sensor: string, socketToken: string | undefined, bearerToken: string) {
	const query = socketToken === undefined ? "" : `token=${encodeURIComponent(socketToken)}`;
	const socket = await RawSocket.open(server.socketUrl(query), 1);
	const join = { sensor_id: sensor, connector_id: "phone", sensor_name: sensor, bearer_token: bearerToken };
	try {
		return outcome(
			await socket.ask({ topic: `sensocto:sensor:${sensor}`, event: "phx_join", payload: join, ref: "1" }),
		);
	} finally {
		await socket.close();
	}
}

describe("an app written for the original Sensocto", () => {
	it("reads the user and the server from the QR code", async () => {
		const { deep_link } = (await ann.post("/api/auth/code")).body;
		const { searchParams } = new URL(deep_link);
		const { id } = (await ann.get("/api/me")).body.user;
		expect([searchParams.get("user"), searchParams.get("user_id")]).toEqual(["Ann", id]);
		expect(searchParams.get("server")).toBe(server.url);
	});

	it("exchanges the QR code's token for a session once, sent in the body or as a bearer token", async () => {
		const token = await scanned(ann);
		const first = await app("/api/auth/exchange", token);
		expect(first.status).toBe(200);
		expect(first.body).toMatchObject({ ok: true, user: { email: "ann@example.org", display_name: "Ann" } });
		expect((await app("/api/auth/exchange", undefined, { token })).status).toBe(401);
		expect((await app("/api/auth/exchange")).status).toBe(400);
		const again = await app("/api/auth/exchange", undefined, { token: first.body.token });
		expect([again.status, again.body.token]).toEqual([200, first.body.token]);
	});

	it("can use a session cookie instead of the bearer token", async () => {
		const { token } = await exchanged(ann);
		const { body, headers, status } = await app("/api/auth/refresh", token);
		expect([status, body]).toMatchObject([200, { ok: true, user: { display_name: "Ann" } }]);
		const [cookie] = headers.getSetCookie();
		expect(cookie).toMatch(/^sensocto_api_token=.*; Path=\/api; HttpOnly/);
		const shown = { cookie: cookie!.split(";")[0]! };
		for (const path of ["/api/rooms", "/api/connectors", "/api/sensors"]) {
			expect((await server.request(path, { headers: shown })).status).not.toBe(401);
		}
		expect((await app("/api/auth/refresh")).status).toBe(401);
		expect((await app("/api/auth/refresh", "fake")).status).toBe(401);
	});

	it("verifies a token in development", async () => {
		const { token } = await exchanged(ann);
		const debug = (body?: unknown) => app("/api/auth/debug", undefined, body);
		expect(await debug({ token })).toMatchObject({
			status: 200,
			body: { ok: true, user: { email: "ann@example.org" } },
		});
		expect([(await debug()).status, (await debug({ token: "x" })).status]).toEqual([400, 401]);
	});

	it("opens a guest's link and transfers the guest to a phone", async () => {
		const guest = new BrowserSession(server);
		const { token, user } = (await guest.post("/api/auth/guest", { name: "Bo" })).body;
		const [, id, secret] = token.split(":");
		const other = new BrowserSession(server);
		const opened = await other.get(`/auth/guest/${id}/${secret}`);
		expect([opened.status, opened.headers.get("location")]).toEqual([302, "/lobby"]);
		expect((await other.get("/api/me")).body.user.id).toBe(user.id);
		const refused = await new BrowserSession(server).get(`/auth/guest/${id}/wrong`);
		expect([refused.status, refused.headers.get("location")]).toEqual([302, "/sign-in"]);

		const phone = await exchanged(guest);
		expect(phone).toMatchObject({ ok: true, user: { id: user.id, display_name: "Bo" } });
		expect(phone.token).not.toBe(token);
		expect(await canFeed("bo:1", phone.socket_token, phone.token)).toEqual({ ok: {} });
	});

	it("signs its web view in by GET, or by POST in either encoding", async () => {
		const form = async (token: string) => {
			const body = new URLSearchParams({ token });
			return fetch(`${server.url}/lvn-auth`, { method: "POST", redirect: "manual", body });
		};
		const view = new BrowserSession(server);
		for (const answer of [
			await view.get(`/lvn-auth?token=${encodeURIComponent(await scanned(ann))}`),
			await new BrowserSession(server).post("/lvn-auth", { token: await scanned(ann) }),
			await form((await exchanged(ann)).token),
		]) {
			expect([answer.status, answer.headers.get("location")]).toEqual([302, "/lobby"]);
		}
		expect((await view.get("/api/me")).body.user.display_name).toBe("Ann");
		// It is an ordinary session, also for the library's own routes.
		expect((await view.get("/api/auth/get-session")).body.user.name).toBe("Ann");
		expect((await form("fake")).headers.get("location")).toBe("/sign-in");
	});

	it("can use any of its tokens for a socket and as a sensor's bearer_token", async () => {
		const session = await exchanged(ann);
		const guest = (await new BrowserSession(server).post("/api/auth/guest")).body.token;
		let made = 0;
		for (const token of [session.token, session.socket_token, guest]) {
			expect(await canFeed(`any:${++made}`, token, "")).toEqual({ ok: {} });
			expect(await canFeed(`any:${++made}`, undefined, token)).toEqual({ ok: {} });
		}
	});
});

describe("an app that opens a page in a browser", () => {
	const newGuest = async () => (await new BrowserSession(server).post("/api/auth/guest")).body;

	async function linkTo(page: string, token: string): Promise<string> {
		const { code } = (await app("/api/auth/code", token, {})).body;
		return `/lvn-auth?${new URLSearchParams({ token: code, return: page })}`;
	}

	const targetOf = async (link: string) =>
		(await new BrowserSession(server).get(link)).headers.get("location");

	it("signs the browser in once, and redirects only to a page of this server", async () => {
		const { token } = await newGuest();
		const link = await linkTo("/reports/1-a", token);
		expect(await targetOf(link)).toBe("/reports/1-a");
		expect(await targetOf(link)).toBe("/sign-in?return=/reports/1-a");
		for (const page of ["//example.org", "/\\example.org", "https://example.org", "/a\nb", ""])
			expect(await targetOf(await linkTo(page, token))).toBe("/lobby");
	});

	it("opens the page again in the browser that has used the link", async () => {
		const link = await linkTo("/reports/1-a", (await newGuest()).token);
		const browser = new BrowserSession(server);
		await browser.get(link);
		const { headers } = await browser.get(link);
		expect([headers.get("location"), headers.getSetCookie()]).toEqual(["/reports/1-a", []]);
	});

	it("keeps its guest's token, however many browsers it signs in", async () => {
		const { token, user } = await newGuest();
		for (let count = 0; count < 7; count++) {
			const browser = new BrowserSession(server);
			await browser.get(await linkTo("/progress", token));
			expect((await browser.get("/api/me")).body.user.id).toBe(user.id);
		}
		expect((await app("/api/auth/refresh", token)).status).toBe(200);
	});

	it("does not replace the key of another guest whom the browser remembers", async () => {
		const browser = new BrowserSession(server);
		const remembered = (await browser.post("/api/auth/guest")).body;
		await browser.post("/api/me/remember");
		const answer = await browser.get(await linkTo("/progress", (await newGuest()).token));
		expect(answer.body.error).toBe("already_signed_in");
		const shown = await fetch(server.url + (await linkTo("/progress", (await newGuest()).token)), {
			headers: { accept: "text/html", cookie: browser.cookie },
		});
		expect([shown.status, await shown.text()]).toEqual([409, answer.body.message]);
		expect((await browser.get(await linkTo("/progress", remembered.token))).status).toBe(302);
		expect((await browser.get("/api/me")).body.user.id).toBe(remembered.user.id);
	});
});

it("rejects sign-in requests from other sites", async () => {
	const { token } = (await new BrowserSession(server).post("/api/auth/guest")).body;
	const [, id, secret] = token.split(":");
	for (const path of [`/auth/guest/${id}/${secret}`, `/lvn-auth?token=${encodeURIComponent(token)}`]) {
		const led = await fetch(server.url + path, {
			redirect: "manual",
			headers: { "sec-fetch-site": "cross-site" },
		});
		expect([led.headers.get("location"), led.headers.getSetCookie()]).toEqual(["/sign-in", []]);
	}
});
