import { setTimeout as sleep } from "node:timers/promises";
import { SensoctoSocket, SensorStream, ViewerSession } from "@sensocto/client";
import type { DashboardOverview } from "@sensocto/protocol";
import { FaultProxy, freePort } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { WebSocket } from "ws";
import { MqttSubscriber } from "../harness/live-clients.ts";
import { TestServer } from "../launch-server.ts";

const LIMIT = 125_000;
const LEADS = ["a", "b", "c", "d"];
const WITHIN = { timeout: 30_000 };
const MEASURE_MS = 2_000;

let server: TestServer;
let mqttPort: number;
let socket: SensoctoSocket;
let timer: NodeJS.Timeout;

beforeAll(async () => {
	mqttPort = await freePort();
	server = await TestServer.launch({ UPLINK_MBIT: "1", MQTT_PORT: String(mqttPort) });
	socket = new SensoctoSocket(server.url);
	socket.connect();
	const stream = new SensorStream(socket, {
		...{ sensorId: "cap", sensorName: "Cap", sensorType: "eeg", connectorId: "cap", connectorName: "Cap" },
		connectorType: "typescript",
		provenance: "simulated",
		attributes: Object.fromEntries(LEADS.map((id) => [id, { attribute_type: "eeg", sampling_rate: 1_000 }])),
	});
	await stream.open();
	// This viewer receives nothing, but keeps the device from collecting large batches between the tests.
	const anchor = new ViewerSession(socket, { viewId: "anchor" });
	await anchor.open();
	anchor.attention({ add: [{ sensor_id: "cap", kind: "view" }] });
	let time = Date.now();
	timer = setInterval(() => {
		for (; time < Date.now(); time++) for (const id of LEADS) stream.record(id, 100 * Math.sin(time), time);
	}, 50);
});
afterAll(async () => {
	clearInterval(timer);
	await socket?.close();
	await server?.stop();
});

const budget = async () => ((await server.request("/api/admin/overview")).body as DashboardOverview).budget;

/** Connects a viewer to a port. The promise resolves to the text that the viewer has received so far. */
type Connect = (port: number) => Promise<() => string>;

const channel =
	(topic: string, params: object): Connect =>
	async (port) => {
		let text = "";
		const ws = new WebSocket(`ws://127.0.0.1:${port}/socket/websocket?vsn=2.0.0`);
		ws.on("open", () => ws.send(JSON.stringify(["1", "1", topic, "phx_join", params])));
		ws.on("message", (data, isBinary) => {
			if (!isBinary) text += data;
		});
		ws.on("error", () => {}); // The proxy resets the connection at the end.
		return () => text;
	};

const viewer = (encoding: string) =>
	channel("viewer:v", { encoding, directory: true, subscriptions: [{ sensor_id: "cap" }] });

const http: Connect = async (port) => {
	let text = "";
	const { body } = await fetch(`http://127.0.0.1:${port}/api/stream?sensors=cap`);
	(async () => {
		for await (const chunk of body!.pipeThrough(new TextDecoderStream())) text += chunk;
	})().catch(() => {}); // The proxy resets the connection at the end.
	return () => text;
};

const mqtt: Connect = async (port) => {
	const { messages } = await MqttSubscriber.open(`mqtt://127.0.0.1:${port}`, ["sensocto/cap/#"]);
	return () => messages.map(({ text }) => text).join();
};

const [NOTICE, GAP] = ["server busy: uplink", "left out while the server was busy"];

it.each([
	["rows", 4, viewer("rows"), NOTICE],
	["columns", 12, viewer("columns"), GAP],
	["binary", 40, viewer("binary"), NOTICE],
	["the receiver channel", 4, channel("sensor:cap", { sensor_type: "receiver" }), "measurement"],
	["HTTP", 4, http, GAP],
	["MQTT", 4, mqtt, GAP],
])("limits the bytes of %s to %i viewers, and reports it", async (name, count, connect, expected) => {
	const proxy = await FaultProxy.listen({ port: name === "MQTT" ? mqttPort : server.port });
	const received = () => proxy.connections.reduce((sum, { toClient }) => sum + toClient.bytesForwarded, 0);
	const counted = async () => {
		const text = await (await fetch(`${server.url}/metrics`)).text();
		return Number(/^sensocto_viewer_sent_bytes_total (\d+)/m.exec(text)![1]);
	};
	const [countedBefore, start] = [await counted(), performance.now()];
	const viewers = await Promise.all(Array.from({ length: count }, () => connect(proxy.port)));
	await expect.poll(budget, WITHIN).toMatchObject({ contended: true, reason: "uplink full" });
	for (const text of viewers) await expect.poll(() => text().includes(expected), WITHIN).toBe(true);
	await sleep(MEASURE_MS);
	const bytes = received();
	// The saved bandwidth, the overdraft and the turns in progress come on top.
	expect(bytes).toBeLessThan(LIMIT * ((performance.now() - start) / 1_000 + 7));
	expect(((await counted()) - countedBefore) / bytes).toBeGreaterThan(0.95);
	await proxy.close();
	await expect.poll(budget, WITHIN).toMatchObject({ contended: false });
});
