import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import { connect } from "node:http2";
import { type RequestOptions, request } from "node:https";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { setDefaultCACertificates } from "node:tls";
import { findProgram, TestEventSource, waitUntil } from "@sensocto/testkit";
import { generate } from "mqtt-packet";
import { type Channel, LongPoll, Socket } from "phoenix";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { WebSocket as NodeWebSocket } from "ws";
import { BrowserSession, deviceToken } from "../harness/browser-session.ts";
import {
	type Certificate,
	launchProxy,
	localhostCertificate,
	type ReverseProxy,
} from "../harness/launch-proxy.ts";
import { TestServer } from "../launch-server.ts";

const MB = 1_000_000;
const PROXIES = ["nginx", "caddy", "haproxy"] as const;

const isMissing = (program: string): boolean => findProgram(program) === undefined && !process.env.CI;

let server: TestServer;
let certificate: Certificate;
let token: string;
let authorization: string;
beforeAll(async () => {
	certificate = localhostCertificate();
	setDefaultCACertificates([certificate.cert]);
	server = await TestServer.launch({
		NODE_ENV: "production",
		HOST: "127.0.0.1",
		SECRET_KEY_BASE: "x".repeat(32),
		TRUSTED_PROXIES: "127.0.0.1",
		GUEST_LIMIT_PER_ADDRESS: "1",
		ROOM_FILES_MB: "20",
		MQTT_PORT: "0",
	});
	const [, invitation] = await server.process.waitForOutput(/first-admin\/(\S+)/);
	const admin = new BrowserSession(server);
	const account = { name: "Ann", email: "ann@example.org", password: "good password" };
	await admin.post("/api/auth/first-admin", { token: invitation, account });
	token = await deviceToken(admin);
	authorization = `Bearer ${token}`;
});
afterAll(() => server?.stop());

const reply = (push: ReturnType<Channel["join"]>): Promise<unknown> =>
	new Promise((resolve, reject) => {
		push.receive("ok", resolve).receive("error", reject).receive("timeout", reject);
	});

for (const [index, program] of PROXIES.entries()) {
	describe.skipIf(isMissing(program))(`${program}, if installed`, () => {
		let proxy: ReverseProxy;
		beforeAll(async () => {
			proxy = await launchProxy(program, [server.port], certificate);
		});
		afterAll(() => proxy?.stop());

		/** Sends a POST request. With a `content-length` header, the body can stay incomplete. */
		async function post<Body>(route: string, options: RequestOptions, body: string | Buffer = "{}") {
			const headers = { "content-type": "application/json", ...options.headers };
			const sent = request(proxy.url + route, {
				...options,
				headers,
				method: "POST",
				family: 4,
				agent: false,
			});
			const [response] = (await once(sent.end(body), "response")) as [IncomingMessage];
			const result = {
				status: response.statusCode,
				headers: response.headers,
				body: (await json(response)) as Body,
			};
			sent.destroy();
			return result;
		}

		/** Joins as a guest from one of this proxy's client addresses. Each address may create one guest. */
		const guest = (client: number, headers = {}) =>
			post<{ token: string }>("/api/auth/guest", { localAddress: `127.0.${index + 1}.${client}`, headers });

		/** Creates a room, and returns the route and the headers of an upload to it. */
		async function prepareUpload() {
			const headers = { authorization };
			const { body } = await post<{ room: { id: string } }>("/api/rooms", { headers }, '{"name":"Lab"}');
			const route = `/api/rooms/${body.room.id}/files?name=sound.mp3`;
			return { route, headers: { ...headers, "content-type": "audio/mpeg" } };
		}

		it("redirects to HTTPS, and serves HTTP/2 with HSTS", async () => {
			const { headers, status } = await fetch(`${proxy.plainUrl}/rooms?a=1`, { redirect: "manual" });
			expect(status).toBe(308);
			expect(headers.get("location")).toMatch(/^https:\/\/localhost(:\d+)?\/rooms\?a=1$/);
			const session = connect(proxy.url);
			onTestFinished(() => session.destroy());
			const [response] = await once(session.request({ ":path": "/api/me", authorization }), "response");
			expect(response).toMatchObject({ ":status": 200, "strict-transport-security": "max-age=31536000" });
		});

		it("hides /metrics, even from a caller with a valid token", async () => {
			for (const route of ["/metrics", "/metrics?a=1", "/%6detrics"]) {
				expect((await fetch(server.url + route, { headers: { authorization } })).status, route).toBe(200);
				expect((await fetch(proxy.url + route, { headers: { authorization } })).status, route).toBe(404);
			}
		});

		it("reports the client's address, protocol and host, and ignores the client's own claims", async () => {
			const claims = {
				"x-forwarded-for": "192.0.2.1",
				"x-forwarded-proto": "http",
				"x-forwarded-host": "other.example",
			};
			const first = await guest(1, claims);
			expect(first.headers["set-cookie"]?.[0]).toContain("; Secure");
			expect((await guest(1, { "x-forwarded-for": "192.0.2.2" })).status).toBe(429);
			expect((await guest(2, claims)).status).toBe(200);
			const headers = { ...claims, authorization: `Bearer ${first.body.token}` };
			const { body } = await post<{ deep_link: string }>("/api/auth/code", { headers });
			expect(new URL(body.deep_link).searchParams.get("server")).toBe(proxy.url);
		});

		it.each([
			["a WebSocket", WebSocket],
			["long polling", LongPoll],
		])("carries samples from a device to a viewer over %s", async (name, transport) => {
			const socket = new Socket(`${proxy.url.replace("https", "wss")}/socket`, {
				params: { token },
				transport,
			});
			onTestFinished(() => socket.disconnect());
			socket.connect();
			const id = `${program} with ${name}`;
			const device = socket.channel(`sensor:${id}`, {});
			await reply(device.join());
			const subscriptions = [{ sensor_id: id, attribute_id: "n" }];
			const viewer = socket.channel("viewer:1", { encoding: "columns", subscriptions });
			const seen: number[] = [];
			viewer.on("sensor_batch", (batch?: { columns?: Record<string, { n: { v: number[] } }> }) => {
				seen.push(...(batch?.columns?.[id]?.n.v ?? []));
			});
			await reply(viewer.join());
			for (const n of [1, 2, 3]) await reply(device.push("data", { data: { n } }));
			await expect.poll(() => seen).toEqual([1, 2, 3]);
		});

		it("delivers each event of an event stream without buffering", async () => {
			const source = new TestEventSource(`${proxy.url}/socket/events?vsn=2.0.0&token=${token}`);
			onTestFinished(() => source.close());
			const events: string[] = [];
			for (const type of ["session", "message"])
				source.addEventListener(type, ({ data }) => events.push(data!));
			const session = await waitUntil(() => events.shift(), { what: "the session" });
			const body = JSON.stringify([null, "1", "phoenix", "heartbeat", {}]);
			await fetch(`${proxy.url}/socket/events?session=${session}&number=1`, { method: "POST", body });
			expect(await waitUntil(() => events.shift(), { what: "the reply" })).toContain("phx_reply");
		});

		it("passes a large upload and its download unchanged", async () => {
			const file = randomBytes(16 * MB);
			const { headers, route } = await prepareUpload();
			const { body } = await post<{ url: string }>(route, { headers }, file);
			const download = await fetch(proxy.url + body.url, { headers });
			expect(file.equals(Buffer.from(await download.arrayBuffer()))).toBe(true);
		});

		it("streams uploads, so that the server rejects an oversized one before it has been sent", async () => {
			const { headers, route } = await prepareUpload();
			const response = await post(
				route,
				{ headers: { ...headers, "content-length": 100 * MB } },
				randomBytes(8_192),
			);
			expect(response).toMatchObject({ status: 413, body: { error: "files_full" } });
		});
	});
}

it.for(PROXIES)("%s logs no URL when a request fails", async (program, { skip }) => {
	skip(isMissing(program));
	// Stands in for a server that fails before or during its response. HAProxy would pass on a plain disconnect.
	const failing = createServer(({ socket, url }, response) => {
		if (url!.startsWith("/health")) response.end();
		else if (url!.startsWith("/before")) socket.end("HTTP/1.1 200 OK\r\ninvalid header\r\n\r\n");
		else response.writeHead(200, { "content-type": "text/event-stream" }).write("data: 1\n\n");
	});
	await once(failing.listen(0, "127.0.0.1"), "listening");
	onTestFinished(() => failing.close().closeAllConnections());
	const proxy = await launchProxy(program, [(failing.address() as AddressInfo).port], certificate);
	onTestFinished(() => proxy.stop());
	const get = (route: string, base = proxy.url) =>
		fetch(`${base}${route}/secret-key?token=secret-token`, {
			headers: { referer: `${proxy.url}/secret-page` },
			redirect: "manual",
		});
	expect((await get("/plain", proxy.plainUrl)).status).toBe(308);
	expect((await get("/before")).status).toBe(502);
	await (await get("/client-leaves")).body!.cancel();
	const cut = await get("/during");
	failing.close().closeAllConnections();
	await cut.text().catch(() => {});
	expect([502, 503]).toContain((await get("/down")).status);
	await expect.poll(proxy.logs).toMatch(/(GET |"status":)502[\s\S]*(GET |"status":)50[23]/);
	const written = proxy.logs();
	await proxy.stop();
	expect(written + proxy.logs()).not.toContain("secret");
});

// The server sends a ping every 30 s, so the proxies wait together.
it.concurrent.for(PROXIES)(
	"%s carries the pings that keep an idle MQTT connection open",
	async (program, { expect, onTestFinished, skip }) => {
		skip(isMissing(program));
		const proxy = await launchProxy(program, [server.port], certificate);
		onTestFinished(() => proxy.stop());
		const socket = new NodeWebSocket(`${proxy.url}/mqtt`, "mqtt");
		onTestFinished(() => socket.terminate());
		await once(socket, "open");
		socket.send(
			generate({
				cmd: "connect",
				clientId: program,
				keepalive: 600,
				username: "u",
				password: Buffer.from(token),
			}),
		);
		await once(socket, "message");
		for (const _ping of [1, 2]) await once(socket, "ping");
		expect(socket.readyState).toBe(socket.OPEN);
	},
);
