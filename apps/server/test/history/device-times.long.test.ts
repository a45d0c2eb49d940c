import { type Channel, SensoctoSocket, SensorStream } from "@sensocto/client";
import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { Observer } from "../harness/observer.ts";
import { type HistoryAnswer, TestServer } from "../launch-server.ts";

const HOUR_MS = 3_600_000;
/** Maximum rate at which every sample of a waveform is stored, in Hz. */
const FASTEST_HZ = 20_000;

let server: TestServer;
let socket: SensoctoSocket;
beforeAll(async () => {
	server = await TestServer.launch();
	socket = new SensoctoSocket(server.url);
	socket.connect();
});
afterAll(async () => {
	await socket?.close();
	await server?.stop();
});

async function device(id: string): Promise<Channel> {
	const channel = socket.channel(`sensor:${id}`, { sensor_id: id });
	await channel.join();
	return channel;
}

/** Sends values in sequence, each with the current time plus an offset. */
async function send(channel: Channel, values: readonly number[], offsetMs: number): Promise<void> {
	for (const payload of values) {
		channel.send("measurement", { attribute_id: "hr", payload, timestamp: Date.now() + offsetMs });
		await channel.push("ping", {});
		await new Promise((resolve) => setTimeout(resolve, 2)); // Lets the millisecond clock advance.
	}
}

/** Waits until enough samples are stored, and returns the response to a request without a time range. */
function stored(id: string, attribute: string, samples: number): Promise<HistoryAnswer> {
	return waitUntil(
		async () => {
			const { body } = await server.request(`/api/sensors/${id}/attributes/${attribute}/history`);
			const answer = body as HistoryAnswer & { from_memory?: true };
			return answer.samples === samples && !answer.from_memory && answer;
		},
		{ what: `${samples} samples of ${id} in the default range` },
	);
}

describe("device timestamps", () => {
	it("continue live when a clock is set back, and the history keeps both ranges", async () => {
		const observer = await Observer.open(server.url, "watch", ["watch"]);
		const watch = await device("watch");
		await send(watch, [61, 62, 63], 2 * HOUR_MS);
		await send(watch, [148, 149, 150], HOUR_MS);
		const seen = await observer.until("watch", "hr", 6);
		expect(seen.map(({ value }) => value)).toEqual([61, 62, 63, 148, 149, 150]);
		const { attributes, clock_offset_ms } = (await server.sensor("watch"))!;
		expect(attributes[0]!.last_value!.payload).toBe(150);
		expect(Math.abs(clock_offset_ms! + HOUR_MS)).toBeLessThan(1_000);
		expect((await stored("watch", "hr", 6)).v).toEqual([148, 149, 150, 61, 62, 63]);
		await observer.close();
	});

	it("are assigned by the server if a device sends no date, which the sensor list reports", async () => {
		const began = Date.now();
		const node = await device("node");
		await send(node, [1, 2, 3], 5_000 - began);
		const { t0, v } = await stored("node", "hr", 3);
		expect(v).toEqual([1, 2, 3]);
		expect(t0).toBeGreaterThanOrEqual(began);
		expect(t0).toBeLessThanOrEqual(Date.now());
		expect((await server.sensor("node"))!.clock_set_ms! / began).toBeCloseTo(1, 3);
	});

	it("have the same gaps in every range around a change of the rate", async () => {
		const changeMs = Date.UTC(2025, 0, 1);
		const slowS = Array.from({ length: 10 }, (_, k) => 60 * (k - 10));
		const fastS = Array.from({ length: 40 }, (_, k) => 2 * k + (k < 20 ? 0 : 58));
		const rows = [...slowS, ...fastS].map((s, k) => `${changeMs + 1_000 * s},${k}`);
		const ann = await Caller.local(server);
		await ann.feed("logger", `time_ms,level\n${rows.join("\n")}`);
		const read = (fromS: number, neighbours = false) =>
			ann.ok(
				"GET",
				`/api/sensors/logger/attributes/level/history?from=${changeMs + 1_000 * fromS}&to=${changeMs + 200_000}&neighbours=${neighbours}`,
			);
		const storedCount = () => read(-600).then(({ from_memory, samples }) => (from_memory ? 0 : samples));
		await expect.poll(storedCount, { timeout: 20_000 }).toBe(rows.length);
		const outage = { from: changeMs + 38_000, to: changeMs + 98_000 };
		for (const fromS of [-600, -240, -180, -120, -60, -30, 38])
			for (const neighbours of [false, true])
				expect((await read(fromS, neighbours)).gaps, `from ${fromS} s`).toMatchObject([outage]);
	});

	it("show a steady signal without gaps, regardless of its type's default rate", async () => {
		const belt = await device("belt");
		const start = Date.now() - 4_000;
		for (let second = 0; second < 4; second++) {
			const batch = Array.from({ length: 50 }, (_, k) => ({
				attribute_id: "ecg",
				payload: k / 100,
				timestamp: start + second * 1_000 + k * 20,
			}));
			belt.send("measurements_batch", batch);
		}
		const answer = await stored("belt", "ecg", 200);
		expect((answer as HistoryAnswer & { gaps: unknown }).gaps).toEqual([]);
		expect((await server.sensor("belt"))!.attributes[0]!.interval_ms).toBe(20);
	});

	it("stay distinct at 20 kHz, for viewers and in the history", async () => {
		const observer = await Observer.open(server.url, "muscle", ["muscle"]);
		const emg = { attribute_id: "emg", attribute_type: "emg", sampling_rate: FASTEST_HZ };
		const stream = new SensorStream(socket, {
			sensorId: "muscle",
			sensorName: "Muscle",
			sensorType: "generic",
			connectorId: "c",
			connectorName: "C",
			connectorType: "test",
			attributes: { emg },
			bearerToken: "",
			provenance: "simulated",
		});
		await stream.open();
		const values = Array.from({ length: FASTEST_HZ / 2 }, (_, k) => k);
		const start = Date.now() - 1_000;
		for (const k of values) stream.record("emg", k, start + (k * 1_000) / FASTEST_HZ);
		stream.flush();
		const seen = await observer.until("muscle", "emg", values.length);
		expect(seen.map(({ value }) => value)).toEqual(values);
		const late = seen.map(({ timestamp }, k) => Math.abs(timestamp - start - (k * 1_000) / FASTEST_HZ));
		expect(Math.max(...late)).toBeLessThan(0.01);
		await stored("muscle", "emg", values.length);
		expect((await server.history("muscle", "emg"))!.v).toEqual(values);
		await stream.close();
		await observer.close();
	});
});
