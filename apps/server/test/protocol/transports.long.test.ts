import { TestEventSource, waitUntil } from "@sensocto/testkit";
import { type Channel, LongPoll, Socket, type SocketConnectOption } from "phoenix";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { RawSocket } from "../harness/raw-socket.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let token: string;
const sockets: Socket[] = [];
beforeAll(async () => {
	server = await TestServer.launch({ AUTH_MODE: "required" });
	token = (await makeToken("transports")).secret;
});
afterAll(() => server?.stop());
afterEach(() => {
	for (const socket of sockets.splice(0)) socket.disconnect();
});

async function makeToken(name: string): Promise<{ secret: string; id: string }> {
	const [, secret = "", id = ""] =
		/^(\S+)\n\nid (\S+),/.exec(await server.cli("token", "create", name)) ?? [];
	return { secret, id };
}

type Options = Partial<SocketConnectOption> & { authToken?: string };

/** Connects the official client. */
function connect(options: Options): Socket {
	const socket = new Socket(`${server.url.replace("http", "ws")}/socket`, options);
	sockets.push(socket);
	socket.connect();
	return socket;
}

const settled = (push: ReturnType<Channel["join"]>): Promise<unknown> =>
	new Promise((resolve, reject) => {
		push
			.receive("ok", resolve)
			.receive("error", reject)
			.receive("timeout", () => reject(new Error("timeout")));
	});

const closeCode = (socket: Socket): Promise<number> =>
	new Promise((resolve) => socket.onClose((event: unknown) => resolve((event as { code: number }).code)));

/** A network that blocks WebSockets. */
class RefusedWebSocket {
	onerror: (error: unknown) => void = () => {};
	onclose: (event: unknown) => void = () => {};
	readyState = 0;
	constructor() {
		setImmediate(() => this.onerror(new Error("refused")));
	}
	close(): void {
		this.readyState = 3;
	}
}

const TRANSPORTS: readonly (readonly [string, () => Options])[] = [
	["a WebSocket with authToken", () => ({ authToken: token })],
	["long polls with authToken", () => ({ authToken: token, transport: LongPoll })],
	["long polls with a token parameter", () => ({ params: { token }, transport: LongPoll })],
	[
		"long polls where WebSockets are refused",
		() => ({ authToken: token, transport: RefusedWebSocket as never, longPollFallbackMs: 2_500 }),
	],
];

describe.each(TRANSPORTS)("the official client over %s", (name, options) => {
	it("sends a sensor's values in order and receives them", async () => {
		const socket = connect(options());
		const id = `sensor of ${name}`;
		const device = socket.channel(`sensor:${id}`, {});
		await settled(device.join());
		const viewer = socket.channel(`viewer:${name}`, {
			encoding: "binary",
			subscriptions: [{ sensor_id: id, attribute_id: "n" }],
		});
		const seen: number[] = [];
		const all = new Promise<void>((resolve) => {
			viewer.on("sensor_batch", (batch?: { columns?: Record<string, { n: { v: number[] } }> }) => {
				seen.push(...(batch?.columns?.[id]?.n.v ?? []));
				if (seen.length >= 250) resolve();
			});
		});
		const { encoding } = (await settled(viewer.join())) as { encoding: string };
		expect(encoding).toBe(name.startsWith("a WebSocket") ? "binary" : "columns");
		const answers = Array.from({ length: 250 }, (_, n) => settled(device.push("data", { data: { n } })));
		expect(await Promise.all(answers)).toHaveLength(250);
		if (encoding === "columns") {
			await all;
			expect(seen).toEqual(Array.from({ length: 250 }, (_, n) => n));
		}
		expect(await settled(device.leave())).toEqual({});
	});
});

describe("every transport", () => {
	it("rejects an invalid token, a foreign origin and an unknown version", async () => {
		for (const query of [`vsn=2.0.0&token=bad`, `vsn=3.0.0&token=${token}`]) {
			const { body } = await server.request(`/socket/longpoll?${query}`);
			expect(body).toEqual({ status: 403, token: null, messages: [] });
		}
		expect((await fetch(`${server.url}/socket/events?vsn=2.0.0&token=bad`)).status).toBe(403);
		const headers = { origin: "https://elsewhere.example", "x-phoenix-authtoken": token };
		const { body } = await server.request("/socket/longpoll?vsn=2.0.0", { headers });
		expect(body).toMatchObject({ status: 403 });
		const protocols = ["phoenix", `base64url.bearer.phx.${btoa("bad")}`];
		await expect(
			RawSocket.open(server.socketUrl("vsn=2.0.0"), 2, {
				headers: { "sec-websocket-protocol": protocols.join() },
			}),
		).rejects.toThrow("403");
	});

	it("rejects a session that has ended", async () => {
		const { body } = await server.request("/socket/longpoll?vsn=2.0.0&token=poll_x", {
			method: "POST",
			body: "",
		});
		expect(body).toMatchObject({ status: 410 });
	});
});

describe("revoking a token", () => {
	it("closes only the sockets, streams, long polls and channels that it opened", async () => {
		const revoked = await makeToken("soon revoked");
		const stream = new TestEventSource(`${server.url}/socket/events?vsn=2.0.0&token=${revoked.secret}`);
		const streamEnds = new Promise((resolve) => stream.addEventListener("end", ({ data }) => resolve(data)));
		await new Promise((resolve) => stream.addEventListener("session", resolve));
		const ended = [
			closeCode(connect({ authToken: revoked.secret })),
			closeCode(connect({ authToken: revoked.secret, transport: LongPoll })),
		];
		const other = connect({ authToken: token });
		const own = other.channel("sensor:tr3-own", {});
		const lent = other.channel("sensor:tr3-lent", { bearer_token: revoked.secret });
		await settled(own.join());
		await settled(lent.join());
		const lentEnds = new Promise((resolve) => lent.onError(resolve));
		for (const socket of sockets) await settled(socket.channel("viewer:tr3", {}).join());
		await server.cli("token", "revoke", revoked.id);
		await lentEnds;
		expect(await Promise.all(ended)).toEqual([1008, 3410]);
		expect(await streamEnds).toContain("1008");
		expect(await settled(own.push("ping", { n: 1 }))).toEqual({ n: 1 });
	});

	it("applies to HTTP data with the token in a header or parameter, and disconnects its sensor", async () => {
		const lent = await makeToken("by HTTP");
		const post = (query: string, headers: Record<string, string> = {}) =>
			server.request(`/api/sensors/tr4/data${query}`, { method: "POST", body: "temp=20", headers });
		expect((await post("")).status).toBe(401);
		expect((await post("?token=bad")).status).toBe(401);
		expect((await post(`?token=${lent.secret}`)).status).toBe(200);
		expect((await post("", { authorization: `Bearer ${lent.secret}` })).status).toBe(200);
		const authorization = `Bearer ${token}`;
		const status = async () => {
			const { body } = await server.request("/api/sensors/tr4", { headers: { authorization } });
			return (body as { sensor: { status: string } }).sensor.status;
		};
		expect(await status()).toBe("online");
		await server.cli("token", "revoke", lent.id);
		await waitUntil(async () => (await status()) === "disconnected", { what: "the end of what it opened" });
		await waitUntil(async () => (await post(`?token=${lent.secret}`)).status === 401, {
			what: "the refusal",
		});
	});
});
