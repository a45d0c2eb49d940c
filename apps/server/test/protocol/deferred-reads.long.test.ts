import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 20_000 };

let server: TestServer;
const url = (path) => `http://127.0.0.1:${server.port}${path}`;
const deferred = async () =>
	Number(/^sensocto_connections_deferred (\d+)/m.exec(await (await fetch(url("/metrics"))).text())[1]);

const dated = (n) => ["measurement", { attribute_id: "level", payload: n, timestamp: Date.now() }];

/** Connects a device that ignores its configuration and sends `message(n)` every 20 ms. */
async function stream(id, message = dated) {
	const ws = new WebSocket(`ws://127.0.0.1:${server.port}/socket/websocket?vsn=2.0.0`);
	await once(ws, "open");
	const send = (event, payload, topic = `sensor:${id}`) =>
		ws.send(JSON.stringify(["1", "1", topic, event, payload]));
	send("phx_join", {});
	await once(ws, "message");
	const device = { ws, send, sent: 0 };
	const timer = setInterval(() => send(...message(device.sent++)), 20);
	device.stop = () => clearInterval(timer);
	onTestFinished(() => {
		device.stop();
		ws.terminate();
	});
	return device;
}

async function expectNeverDeferred() {
	for (let n = 0; n < 10; n++) {
		await sleep(200);
		expect(await deferred()).toBe(0);
	}
}

describe.runIf(process.platform === "linux")("a busy device", () => {
	beforeAll(async () => {
		server = await TestServer.launch();
	});
	afterAll(() => server?.stop());
	beforeEach(() => expect.poll(deferred, WITHIN).toBe(0));

	it("is read once per window, and loses no sample when it disappears", async () => {
		const device = await stream("plain");
		await sleep(1_000);
		await expect.poll(deferred, WITHIN).toBe(1);
		await sleep(200);
		device.stop();
		device.ws.terminate();
		const values = async () => {
			const { v } = await (await fetch(url("/api/sensors/plain/attributes/level/history"))).json();
			return v;
		};
		await expect.poll(values, WITHIN).toEqual(Array.from({ length: device.sent }, (_, n) => n));
	});

	it("is read immediately once it has an alarm", async () => {
		await stream("guarded");
		await expect.poll(deferred, WITHIN).toBe(1);
		const body = JSON.stringify({ sensor_id: "guarded", attribute_id: "level", below: -1 });
		const headers = { "content-type": "application/json" };
		expect((await fetch(url("/api/me/thresholds"), { method: "POST", headers, body })).ok).toBe(true);
		await expect.poll(deferred, WITHIN).toBe(0);
		await expectNeverDeferred();
	});

	it.each([
		["omits timestamps", (n) => ["data", { data: { level: n } }]],
		["sends its uptime", (n) => ["measurement", { attribute_id: "level", payload: n, timestamp: 20 * n }]],
		["has waited for a reply", (n) => (n === 0 ? ["ping", {}] : dated(n))],
	])("is read immediately if it %s", async (title, message) => {
		await stream(title.replaceAll(" ", "-"), message);
		await expectNeverDeferred();
	});

	it("is read immediately if it is also a viewer", async () => {
		const device = await stream("phone");
		device.send("phx_join", {}, "viewer:phone");
		await expectNeverDeferred();
	});
});
