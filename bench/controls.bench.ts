import { setTimeout as sleep } from "node:timers/promises";
import { SensoctoSocket, SensorStream } from "@sensocto/client";
import { freePort } from "@sensocto/testkit";
import mqtt from "mqtt";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { interleave, median, spreadOf } from "./statistics.ts";

export const name = "controls";
export const description =
	"Measures the time from a command's request until the caller has read its confirmation, for a device on a channel and one on MQTT. No one views the sensors";

const WARM_UP = 50;
const COMMANDS = 200;
/** The pause between two commands, in ms. */
const PAUSE_MS = 50;
const CONTROL = { kind: "number", min: 0, max: 1_000_000 } as const;

/** Connects the JavaScript client. It also records a second signal, whose samples wait for the batch window. */
async function channelDevice(port: number): Promise<() => void> {
	const socket = new SensoctoSocket(`ws://127.0.0.1:${port}`);
	socket.connect();
	const stream = new SensorStream(socket, {
		...{ sensorId: "channel", sensorName: "Fan", sensorType: "fan", provenance: "simulated" },
		...{ connectorId: "channel", connectorName: "Fan", connectorType: "typescript" },
		attributes: { level: { control: CONTROL } },
	});
	stream.onCommand("level", (value) => void stream.record("level", value, Date.now()));
	await stream.open();
	const timer = setInterval(() => stream.record("current", Math.random(), Date.now()), 20);
	return () => {
		clearInterval(timer);
		socket.close();
	};
}

async function mqttDevice(port: number): Promise<() => void> {
	const client = await mqtt.connectAsync(`mqtt://127.0.0.1:${port}`);
	client.on("message", (_, value) => client.publish("sensocto/mqtt/level", value));
	await client.subscribeAsync("sensocto/mqtt/level/set");
	await client.publishAsync(
		"sensocto/mqtt/join",
		JSON.stringify({ attributes: { level: { control: CONTROL } } }),
	);
	await client.publishAsync("sensocto/mqtt/level", "0", { qos: 1 });
	return () => client.end(true);
}

let lastValue = 0;

/** Sends commands one after another. Returns their times in ms, in ascending order. */
async function measure(port: number, sensorId: string, count: number): Promise<number[]> {
	const url = `http://127.0.0.1:${port}/api/sensors/${sensorId}/attributes/level/commands`;
	const headers = { "content-type": "application/json" };
	const times: number[] = [];
	while (times.length < count) {
		const began = performance.now();
		const sent = await fetch(url, { method: "POST", headers, body: JSON.stringify({ value: ++lastValue }) });
		if (!sent.ok) throw new Error(`The command was rejected: ${await sent.text()}`);
		const { command } = await (await fetch(`${url}/${(await sent.json()).command.id}?wait_s=10`)).json();
		if (command.state !== "confirmed") throw new Error(`A command is ${command.state}.`);
		times.push(performance.now() - began);
		await sleep(PAUSE_MS);
	}
	return times.sort((a, b) => a - b);
}

export async function run({ repeats, root }: BenchContext): Promise<Result> {
	const mqttPort = await freePort();
	const settings = { MQTT_PORT: String(mqttPort) };
	const server = await SensoctoServer.start(root, settings, { readyPath: "/health/serving" });
	const devices: (() => void)[] = [];
	try {
		const { port } = server;
		devices.push(await channelDevice(port));
		devices.push(await mqttDevice(mqttPort));
		for (const id of ["channel", "mqtt"]) await measure(port, id, WARM_UP);
		const turns = await interleave(
			{ channel: () => measure(port, "channel", COMMANDS), MQTT: () => measure(port, "mqtt", COMMANDS) },
			repeats,
		);
		const metrics: Record<string, Metric> = {};
		for (const [way, runs] of Object.entries(turns)) {
			metrics[`${way}, median`] = spreadOf(runs.map(median), "ms");
			metrics[`${way} at the 95th percentile`] = spreadOf(
				runs.map((times) => times[Math.ceil(0.95 * COMMANDS) - 1]!),
				"ms",
			);
		}
		return { metrics, notes: ["The time includes two HTTP requests and two commits of the database."] };
	} finally {
		for (const close of devices) close();
		await server.stop();
	}
}
