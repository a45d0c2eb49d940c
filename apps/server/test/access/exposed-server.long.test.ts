import { once } from "node:events";
import { rmSync } from "node:fs";
import path from "node:path";
import { findProgram, freePort } from "@sensocto/testkit";
import mqtt from "mqtt";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { BrowserSession } from "../harness/browser-session.ts";
import { launchBareNginx } from "../harness/launch-proxy.ts";
import { TestServer } from "../launch-server.ts";

const PRIVATE_PATHS = [
	"/api/export?sensors=board",
	"/api/admin/resources/users",
	"/api/admin/backups",
	"/api/dev/mailbox",
	"/metrics",
];
const LINK = /http:\S+\/lvn-auth\?token=\S+/;
const PAGE = "http://sensors.example";

describe.skipIf(findProgram("nginx") === undefined)(
	"a default server behind nginx with only proxy_pass",
	() => {
		let server: TestServer;
		let proxy: Awaited<ReturnType<typeof launchBareNginx>>;
		let mqttUrl: string;
		beforeAll(async () => {
			const mqttPort = await freePort();
			mqttUrl = `mqtt://127.0.0.1:${mqttPort}`;
			server = await TestServer.launch({ PORT: String(await freePort()), MQTT_PORT: String(mqttPort) });
			proxy = await launchBareNginx(server.port);
		});
		afterAll(async () => {
			await proxy?.stop();
			await server?.stop();
		});

		async function statusOf(url: string, init: RequestInit = {}): Promise<number> {
			const response = await fetch(url, init);
			await response.arrayBuffer();
			return response.status;
		}
		const statusesAt = (base: string, headers = {}) =>
			Promise.all(PRIVATE_PATHS.map((each) => statusOf(base + each, { headers })));
		const sendSample = (headers = {}) =>
			statusOf(`${server.url}/api/sensors/board/data`, { method: "POST", body: '{"temp": 23.5}', headers });
		const connectByMqtt = () => mqtt.connectAsync(mqttUrl, { reconnectPeriod: 0 }, false);

		it("serves local programs without a token, also after requests of another site", async () => {
			const headers = { referer: "https://news.example/", "sec-fetch-site": "cross-site" };
			await statusOf(`${server.url}/api/me`, { headers });
			// Chromium does not mark a WebSocket handshake.
			const socket = new WebSocket(server.socketUrl("vsn=2.0.0"), { origin: "https://news.example" });
			expect(String(await once(socket, "error"))).toContain("403");
			expect(await sendSample()).toBe(200);
			await expect
				.poll(() => statusesAt(server.url), { timeout: 30_000 })
				.toEqual(PRIVATE_PATHS.map(() => 200));
		});

		it("closes when its page is opened through the proxy, also for connected clients", async () => {
			const socket = new WebSocket(server.socketUrl("vsn=2.0.0"));
			await once(socket, "open");
			const socketClosed = once(socket, "close");
			const subscriber = await connectByMqtt();
			const stream = await fetch(`${server.url}/api/stream?sensors=board`);

			const headers = { referer: `${PAGE}/`, "user-agent": "Mozilla/5.0 Gecko/20100101 Firefox/140.0" };
			expect(await statusOf(`${proxy.url}/api/me`, { headers })).toBe(401);

			expect(await statusesAt(proxy.url)).toEqual([401, 401, 401, 404, 401]);
			expect(await sendSample()).toBe(401);
			expect((await socketClosed)[0]).toBe(1008);
			expect(await stream.text()).toContain("invalid_token");
			await expect.poll(() => subscriber.connected).toBe(false);
			await expect(connectByMqtt()).rejects.toThrow(/not authorized/i);
		});

		it("prints a link that signs in the local user once", async () => {
			const [link] = await server.process.waitForOutput(LINK);
			const owner = new BrowserSession(server);
			expect((await owner.get(link)).headers.get("location")).toBe("/lobby");
			expect((await owner.get("/api/me")).body.user).toMatchObject({ email: null, role: "admin" });
			expect(await statusesAt(server.url, { cookie: owner.cookie })).toEqual(PRIVATE_PATHS.map(() => 200));
			expect((await new BrowserSession(server).get(link)).headers.get("location")).toBe("/sign-in");
		});

		it("stays closed after a restart, and names the cause and the way back", async () => {
			server = await server.restart();
			expect(await statusesAt(proxy.url)).not.toContain(200);
			await server.process.waitForOutput(LINK);
			expect(server.process.output).not.toContain("Only this machine can connect");
			expect(await server.cli("doctor")).toMatch(
				/warning +exposure .* opened at http:\/\/sensors\.example .*\n.*delete \S+exposed\.json/,
			);
		});

		it("lets the command line sign in the local user, whose token feeds the same sensor", async () => {
			const [link] = LINK.exec(await server.cli("admin", "--sign-in"))!;
			const owner = new BrowserSession(server);
			await owner.get(link);
			const { token } = (await owner.post("/api/me/tokens", { name: "board" })).body;
			expect(await sendSample({ authorization: `Bearer ${token}` })).toBe(200);
			const { sensors } = (await owner.get("/api/sensors")).body;
			expect(sensors).toMatchObject([{ sensor_id: "board" }]);
		});

		it("opens again when the operator deletes the record", async () => {
			rmSync(path.join(server.dataDir, "exposed.json"));
			server = await server.restart();
			expect(await sendSample()).toBe(200);
		});
	},
);
