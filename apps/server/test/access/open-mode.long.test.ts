import { request } from "node:http";
import { text } from "node:stream/consumers";
import { freePort } from "@sensocto/testkit";
import mqtt from "mqtt";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { joinParams } from "../harness/sample-plan.ts";
import { TestServer } from "../launch-server.ts";

type Headers = Record<string, string>;

const FOREIGN: Headers[] = [
	{ host: "tunnel.example" },
	{ host: "localhost.tunnel.example" },
	{ host: "203.0.113.9:8080" },
	{ "x-forwarded-for": "203.0.113.9" },
	{ forwarded: "for=203.0.113.9" },
	{ "cf-connecting-ip": "203.0.113.9" },
];
const DIRECT: Headers[] = [
	{},
	{ host: "pi.speedport.ip:4000" },
	{ host: "pi.tail1234.ts.net" },
	{ host: "pi.lan" },
	{ host: "sensocto:4000" },
];

describe.each([
	{ mode: "", admitsForeign: false, warning: "through a proxy or tunnel, or under another host name" },
	{ mode: "open", admitsForeign: true, warning: "every client has full access" },
])("AUTH_MODE=$mode", ({ admitsForeign, mode, warning }) => {
	let server: TestServer;
	beforeAll(async () => {
		server = await TestServer.launch({ AUTH_MODE: mode, MQTT_PORT: String(await freePort()) });
	});
	afterAll(() => server?.stop());

	// `fetch` cannot set the Host header.
	const succeeds = (path: string, headers: Headers, body?: string) =>
		new Promise((resolve, reject) => {
			const sent = request(
				server.url + path,
				{ headers, method: body ? "POST" : "GET" },
				async (response) => {
					// Long polling reports a refusal in the body.
					const isRefused = (await text(response)).includes('"status":403');
					resolve(response.statusCode! < 300 && !isRefused);
				},
			);
			sent.on("error", reject).end(body);
		});

	function joins(headers: Headers) {
		const id = crypto.randomUUID();
		const socket = new WebSocket(server.socketUrl("vsn=2.0.0"), { headers });
		const params = { ...joinParams(id), bearer_token: "placeholder" };
		socket.on("open", () =>
			socket.send(JSON.stringify(["1", "1", `sensocto:sensor:${id}`, "phx_join", params])),
		);
		return new Promise((resolve, reject) => {
			socket.on("error", reject);
			socket.on("message", (data) => {
				const [, , , event, payload] = JSON.parse(String(data));
				if (event === "phx_reply") resolve(payload.status === "ok");
			});
		}).finally(() => socket.close());
	}

	async function connectsByMqtt(headers: Headers) {
		const options = { reconnectPeriod: 0, wsOptions: { headers } };
		const client = await mqtt
			.connectAsync(`ws://127.0.0.1:${server.port}/mqtt`, options, false)
			.catch(() => null);
		await client?.endAsync();
		return client !== null;
	}

	const access = (headers: Headers) =>
		Promise.all([
			succeeds("/api/me", headers),
			succeeds("/api/admin/resources/users", headers),
			succeeds("/metrics", headers),
			succeeds("/api/sensors/board/data", headers, '{"level": 1}'),
			succeeds("/socket/longpoll?vsn=2.0.0&token=placeholder", headers),
			joins(headers),
			connectsByMqtt(headers),
		]);

	it.each(DIRECT)("admits a direct client with %j on every transport", async (headers) => {
		expect(await access(headers)).not.toContain(false);
	});

	it.each(FOREIGN)(`${admitsForeign ? "admits" : "refuses"} a client with %j, and warns`, async (headers) => {
		expect(await access(headers)).toEqual(Array(7).fill(admitsForeign));
		await expect.poll(() => server.process.output.split(warning).length - 1).toBe(1);
	});

	it.skipIf(admitsForeign)(
		"lets a visitor take part as a guest, without the local user's sensors",
		async () => {
			const init = {
				method: "POST",
				headers: { ...FOREIGN[2], "content-type": "application/json" },
				body: "{}",
			};
			const { token } = (await server.request("/api/auth/guest", init)).body as { token: string };
			const guest = {
				...FOREIGN[2],
				cookie: `sensocto_api_token=${token}`,
				authorization: `Bearer ${token}`,
			};
			expect(await joins(guest)).toBe(true);
			expect(await succeeds("/api/sensors/board", guest)).toBe(false);
			expect(await succeeds("/api/admin/resources/users", guest)).toBe(false);
		},
	);
});
