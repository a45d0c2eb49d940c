import { SensoctoSocket } from "@sensocto/client";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { freePort, waitUntil } from "@sensocto/testkit";
import mqtt from "mqtt";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { TestServer } from "../launch-server.ts";

type Reading = readonly [time: number | string, level: number];
type Send = (id: string, readings: readonly Reading[]) => Promise<unknown>;

let server: TestServer;
let mqttPort: number;
beforeAll(async () => {
	mqttPort = await freePort();
	server = await TestServer.launch({ MQTT_PORT: String(mqttPort) });
});
afterAll(() => server?.stop());

async function post(id: string, body: string): Promise<void> {
	const { status } = await server.request(`/api/sensors/${id}/data`, { method: "POST", body });
	expect(status).toBe(200);
}

/** Connects for each message, as a board that sleeps does. */
async function publish(topic: string, payload: string): Promise<void> {
	const client = await mqtt.connectAsync(`mqtt://127.0.0.1:${mqttPort}`);
	await client.publishAsync(topic, payload, { qos: 1, retain: true });
	await client.endAsync();
}

const json = (readings: readonly Reading[]) =>
	JSON.stringify(readings.map(([time, level]) => ({ time, level })));

const WAYS: Record<string, Send> = {
	json: (id, readings) => post(id, json(readings)),
	csv: (id, readings) => post(id, `time,level\n${readings.join("\n")}\n`),
	lines: (id, readings) =>
		fetch(`${server.url}/write?precision=ms`, {
			method: "POST",
			body: readings.map(([time, level]) => `${id} level=${level} ${time}`).join("\n"),
		}),
	mqtt: (id, readings) => publish(`sensocto/${id}`, json(readings)),
	async channel(id, readings) {
		const socket = new SensoctoSocket(server.url);
		socket.connect();
		const channel = socket.channel(`sensor:${id}`, { sensor_id: id });
		await channel.join();
		const batch = readings.map(([timestamp, payload]) => ({ attribute_id: "level", payload, timestamp }));
		channel.send("measurements_batch", batch);
		await channel.push("ping", {});
		await socket.close();
	},
};

/** Returns the stored readings, once the one with this value is among them. */
async function stored(id: string, last: number): Promise<Reading[]> {
	const { dt, t0, v } = await waitUntil(async () => {
		const history = await server.history(id, "level");
		return history?.v.includes(last) && !("from_memory" in history) && history;
	});
	return dt.map((ms, k) => [t0 + ms, v[k] as number]);
}

const lastValue = async (id: string) => (await server.sensor(id))!.attributes[0]!.last_value!.payload;

describe.each(Object.entries(WAYS))("by %s", (way, send) => {
	it.each([3, -3, 900, -900])(
		"a clock that is off by %i days keeps its dates, and gets an offset",
		async (days) => {
			const id = `${way}-clock${days}`;
			const sent: Reading[] = [];
			await waitUntil(async () => {
				sent.push([Date.now() + days * DAY_MS, sent.length]);
				await send(id, sent.slice(-1));
				const offsetMs = (await server.sensor(id))!.clock_offset_ms!;
				return sent.length > 1 && Math.abs(offsetMs + days * DAY_MS) < 2_000;
			});
			expect(await stored(id, sent.length - 1)).toEqual(sent);
			expect(await lastValue(id)).toBe(sent.length - 1);
		},
	);

	it("a forecast keeps its dates, and is no wrong clock", async () => {
		const id = `${way}-forecast`;
		const now = Date.now();
		const prices = Array.from({ length: 48 }, (_, hour): Reading => [now + (hour + 1) * HOUR_MS, hour]);
		await send(id, prices);
		expect(await stored(id, 47)).toEqual(prices);
		expect((await server.sensor(id))!.clock_offset_ms).toBe(0);
	});

	it("a repeated reading is one sample, unless another value came between", async () => {
		const id = `${way}-retry`;
		const now = Math.floor(Date.now() / 1_000) * 1_000;
		for (const level of [1, 1, 2, 2, 2]) await send(id, [[now + level * 100 - 40_000, level]]);
		for (const level of [3, 4, 4]) await send(id, [[now, level]]);
		await send(id, [[now + 1_500, 5]]);
		expect((await stored(id, 5)).map(([, level]) => level)).toEqual([1, 2, 3, 4, 5]);
	});

	it("a repeated packet with one timestamp is stored once", async () => {
		const id = `${way}-packet`;
		const now = Date.now();
		const packet = [7, 7, 8].map((level): Reading => [now, level]);
		for (const readings of [packet, packet, [[now + 1_000, 9] as const]]) await send(id, readings);
		expect((await stored(id, 9)).map(([, level]) => level)).toEqual([7, 7, 8, 9]);
	});
});

it("keeps a state that returns within a second, although each message has its own connection", async () => {
	const now = Math.floor(Date.now() / 1_000) * 1_000;
	for (const level of [1, 0, 1, 2]) await WAYS.mqtt!("switch", [[now, level]]);
	expect((await stored("switch", 2)).map(([, level]) => level)).toEqual([1, 0, 1, 2]);
});

it("stores each retained publication of a device that sends no time", async () => {
	for (const level of ["3", "3", "3", "4"]) await publish("sensocto/gauge/level", level);
	expect((await stored("gauge", 4)).map(([, level]) => level)).toEqual([3, 3, 3, 4]);
});

it("recognises a retry, shows the live value and applies a learned zone after a restart", async () => {
	const now = Math.floor(Date.now() / 1_000) * 1_000;
	const local = (ms: number) => new Date(ms + 2 * HOUR_MS).toISOString().slice(0, 19);
	await WAYS.json!("plug", [[local(now), 1]]);
	for (const [way, send] of Object.entries(WAYS)) {
		await send(`${way}-restart`, [[now - 60_000, 1]]);
		for (const [level, days] of [0, 4_000, 0].entries())
			await send(`${way}-stray`, [[Date.now() + days * DAY_MS, level]]);
		expect(await lastValue(`${way}-stray`)).toBe(2);
	}
	server = await server.restart();

	for (const [way, send] of Object.entries(WAYS)) {
		const readings: Reading[] = [
			[now - 60_000, 1],
			[now - 30_000, 2],
		];
		for (const reading of readings) await send(`${way}-restart`, [reading]);
		expect(await stored(`${way}-restart`, 2)).toEqual(readings);
		expect(await lastValue(`${way}-stray`)).toBe(2);
		expect((await stored(`${way}-stray`, 1)).map(([, level]) => level)).toEqual([0, 2, 1]);
	}
	await WAYS.json!("plug", [[local(now - 5 * HOUR_MS), 2]]);
	expect(await stored("plug", 2)).toEqual([
		[now - 5 * HOUR_MS, 2],
		[now, 1],
	]);
	expect(JSON.stringify((await server.request("/api/sensors/plug/recipe")).body)).not.toMatch(
		/"zone"|learned/,
	);
}, 120_000);
