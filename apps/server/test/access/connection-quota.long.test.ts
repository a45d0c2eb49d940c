import { once } from "node:events";
import { connect as connectTcp } from "node:net";
import { SensoctoSocket } from "@sensocto/client";
import { freePort, waitUntil } from "@sensocto/testkit";
import { connectAsync } from "mqtt";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { WebSocket } from "ws";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { RawSocket } from "../harness/raw-socket.ts";
import { TestServer } from "../launch-server.ts";

const QUOTA = { user: 5, guest: 2, anonymous: 8 };
const EXCEEDED = "connection_quota_exceeded";

let server: TestServer;
let mqttPort: number;
beforeAll(async () => {
	mqttPort = await freePort();
	server = await TestServer.launch({
		...AUTH_REQUIRED,
		MQTT_PORT: String(mqttPort),
		QUOTA_CONNECTIONS: String(QUOTA.user),
		GUEST_QUOTA_CONNECTIONS: String(QUOTA.guest),
		ANONYMOUS_CONNECTIONS: String(QUOTA.anonymous),
	});
});
afterAll(() => server?.stop());

const closers: (() => unknown)[] = [];
const closeAll = () => Promise.all(closers.splice(0).map((close) => close()));
afterEach(closeAll);

async function stream(path: string, token: string): Promise<string> {
	const response = await fetch(server.url + path, { headers: { authorization: `Bearer ${token}` } });
	if (response.ok) closers.push(() => response.body!.cancel());
	else expect(response.status).toBe(429);
	return response.ok ? "ok" : (await response.json()).error;
}

const anonymous = async (): Promise<RawSocket> => {
	const socket = await RawSocket.open(server.socketUrl("vsn=2.0.0"), 2);
	closers.push(() => socket.close());
	return socket;
};

async function mqtt(password: string, clientId = ""): Promise<string> {
	const options = { username: "device", password, clientId, protocolVersion: 5, reconnectPeriod: 0 } as const;
	try {
		const client = await connectAsync(`mqtt://127.0.0.1:${mqttPort}`, options);
		closers.push(() => client.endAsync(true));
		return "ok";
	} catch (error) {
		return (error as { code?: number }).code === 0x97 ? EXCEEDED : String(error);
	}
}

/** Each transport opens a connection, and returns "ok" or the error code. */
const TRANSPORTS: Record<string, (token: string, sensorId: string) => Promise<string>> = {
	WebSocket: (token) =>
		new Promise((resolve) => {
			const socket = new WebSocket(server.socketUrl(`vsn=2.0.0&token=${encodeURIComponent(token)}`));
			socket.on("open", () => {
				closers.push(() => socket.terminate());
				resolve("ok");
			});
			socket.on("unexpected-response", async (_request, response) =>
				resolve(JSON.parse(Buffer.concat(await response.toArray()).toString()).error),
			);
		}),
	"event stream": (token) => stream("/socket/events?vsn=2.0.0", token),
	"value stream": (token, sensorId) => stream(`/api/stream?sensors=${sensorId}`, token),
	MQTT: (token) => mqtt(token),
	"token in the join": async (bearer_token) =>
		(await push(await anonymous(), "connector:c", "phx_join", { bearer_token })).error?.reason ?? "ok",
	"long poll": async (token) => {
		const url = `${server.url}/socket/longpoll?vsn=2.0.0&token=`;
		const session = await (await fetch(url + encodeURIComponent(token))).json();
		// A malformed frame ends the session.
		if (session.token) closers.push(() => fetch(url + session.token, { method: "POST", body: "[" }));
		return session.error ?? "ok";
	},
};

async function withSensor(kind: "user" | "guest" | "operator") {
	const caller = await Caller[kind](server);
	const sensorId = crypto.randomUUID();
	await caller.feed(sensorId);
	return {
		caller,
		open: (transport: string, token = caller.token) => TRANSPORTS[transport]!(token, sensorId),
	};
}

it.each(Object.keys(TRANSPORTS))(
	"limits a guest's parallel connections by %s, and frees closed ones",
	async (name) => {
		const [gil, other] = [await withSensor("guest"), await withSensor("guest")];
		const results = await Promise.all([1, 2, 3, 4].map(() => gil.open(name)));
		expect(results.sort()).toEqual([EXCEEDED, EXCEEDED, "ok", "ok"]);
		expect(await other.open(name)).toBe("ok");
		await closeAll();
		for (let n = 0; n < QUOTA.guest; n++) await expect.poll(() => gil.open(name)).toBe("ok");
	},
);

it("counts all of a user's transports and tokens together", async () => {
	const { caller, open } = await withSensor("user");
	const { topic } = await caller.ok("POST", "/api/viewer-tokens", {});
	const view = async () => (await push(await anonymous(), topic, "phx_join")).error?.reason ?? "ok";
	const personal = (await caller.ok("POST", "/api/me/tokens", { name: "device" })).token;
	expect(await view()).toBe("ok");
	expect(await open("MQTT", personal)).toBe("ok");
	for (const name of ["event stream", "value stream", "long poll"]) expect(await open(name)).toBe("ok");
	for (const name of Object.keys(TRANSPORTS)) expect(await open(name), name).toBe(EXCEEDED);
	expect(await view()).toBe(EXCEEDED);
	// The web UI learns the reason this way.
	expect((await caller.send("GET", "/socket/websocket")).body).toMatchObject({
		error: EXCEEDED,
		details: { limit: QUOTA.user },
	});
});

it("exempts operator tokens, also those that are sent in the join", async () => {
	const { open } = await withSensor("operator");
	for (let n = 0; n <= QUOTA.anonymous; n++) expect(await open("token in the join")).toBe("ok");
});

it("lets an MQTT client at the quota replace its own stale connection", async () => {
	const { token } = await Caller.guest(server);
	expect([await mqtt(token, "a"), await mqtt(token, "b"), await mqtt(token, "a")]).toEqual([
		"ok",
		"ok",
		"ok",
	]);
	expect(await mqtt(token, "c")).toBe(EXCEEDED);
});

it("closes the oldest connections without credentials, but none that has authenticated", async () => {
	const { token: bearer_token } = await Caller.guest(server);
	const device = await anonymous();
	await push(device, "connector:c", "phx_join", { bearer_token });
	const idle = new WebSocket(server.socketUrl("vsn=2.0.0"));
	await once(idle, "open");
	const silent = connectTcp(mqttPort, "127.0.0.1").resume();
	await once(silent, "connect");
	const closed = Promise.all([once(idle, "close"), once(silent, "close")]);
	for (let n = 0; n < QUOTA.anonymous; n++) await anonymous();
	expect((await closed)[0][0]).toBe(1013);
	expect(await push(device, "phoenix", "heartbeat")).toEqual({ ok: {} });
});

it("makes the client library wait, and connect once there is room", async () => {
	const { caller, open } = await withSensor("guest");
	for (let n = 0; n < QUOTA.guest; n++) await open("WebSocket");
	const socket = new SensoctoSocket(server.url, { params: { token: caller.token } });
	socket.connect();
	await waitUntil(() => socket.state === "waiting");
	await closeAll();
	closers.push(() => socket.close());
	await waitUntil(() => socket.state === "open");
});
