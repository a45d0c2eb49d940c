import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { TimedDevice } from "../harness/timed-device.ts";
import { TestServer } from "../launch-server.ts";

const HOUR_MS = 3_600_000;
const T0 = Date.UTC(2025, 0, 1);

/** The measured offset includes the shortest delay of a ping. */
const TOLERANCE_MS = 100;

let server: TestServer;
let ann: Caller;
beforeAll(async () => {
	server = await TestServer.launch();
	ann = await Caller.local(server);
});
afterAll(() => server?.stop());

const exported = (query: string): Promise<string> => ann.ok("GET", `/api/export?${query}`);

async function ndjson(query: string) {
	const lines = (await exported(`format=ndjson&${query}`)).trim().split("\n");
	const [head, ...rows] = lines.map((line) => JSON.parse(line));
	return { head, rows };
}

async function csvRows(query: string): Promise<string[]> {
	return (await exported(query)).split("\r\n").filter((line) => line !== "" && !line.startsWith("#"));
}

async function rejection(query: string): Promise<string> {
	const { body, status } = await ann.send("GET", `/api/export?${query}`);
	return `${status} ${body.message}`;
}

describe("a device whose clock is an hour behind", () => {
	const peakMs = Math.floor(Date.now() / 1_000) * 1_000 - 60_000;
	const samples = Array.from(
		{ length: 200 },
		(_, k) => [peakMs + 100 * (k - 100), k === 100 ? 99 : 1] as const,
	);
	beforeAll(async () => {
		for (const [id, skewMs] of [
			["slow", -HOUR_MS],
			["correct", 0],
		] as const) {
			const device = await TimedDevice.open(server.url, id, skewMs);
			await device.send("level", samples);
			await device.close();
		}
		const { id, path } = await ann.room();
		await ann.ok("POST", `/api/rooms/${id}/sensors/slow`, {});
		await ann.ok("POST", `${path}/annotations`, { at: peakMs, sensor_id: "slow", data: { text: "Peak" } });
	});

	it.each([
		["sensors=slow", "device"],
		["sensors=slow&clock=server", "server"],
		["sensors=slow&every_ms=10", "server"],
		["sensors=slow,correct", "server"],
		["sensors=slow,correct&clock=device", "device"],
	])("has its range, samples and notes on one clock with %s", async (query, clock) => {
		const expectedMs = clock === "server" ? peakMs : peakMs - HOUR_MS;
		const { head, rows } = await ndjson(`${query}&from=${expectedMs - 5_000}&to=${expectedMs + 5_000}`);
		expect(head.signals[0].clock).toBe(clock);
		const peak = rows.find(({ payload, sensor_id }) => sensor_id === "slow" && payload > 1);
		for (const { timestamp } of [peak, head.notes[0]])
			expect(Math.abs(timestamp - expectedMs)).toBeLessThan(TOLERANCE_MS);
	});

	it("gets its own timestamps back", async () => {
		const { rows } = await ndjson("sensors=slow");
		expect(rows.map(({ timestamp }) => timestamp)).toEqual(samples.map(([ms]) => ms - HOUR_MS));
	});

	it("states the clock of a table and of an EDF+ file", async () => {
		expect(await exported("sensors=slow")).toContain("# time: clock of each device");
		expect(await exported("sensors=slow&clock=server")).toContain("# time: clock of the server");
		expect(await exported("sensors=slow&format=edf")).toContain("UTC; server clock");
		expect(await exported("sensors=slow&format=edf&clock=device")).toContain("UTC; device clock");
	});

	it.each(["edf", "bids"])("names the times of its samples if the range of %s has none", async (format) => {
		const range = `from=${peakMs - HOUR_MS}&to=${peakMs - HOUR_MS + 5_000}`;
		const message = await rejection(`sensors=slow&format=${format}&${range}`);
		const [, from] = /^422 .*has no samples.*server's clock, the samples are between (\S+)/.exec(message)!;
		expect(Math.abs(Date.parse(from!) - samples[0]![0])).toBeLessThan(TOLERANCE_MS);
	});

	it.each(["csv", "parquet", "events"])("rejects an empty %s table only on request", async (format) => {
		const query = `sensors=slow&clock=server&format=${format}`;
		const range = `from=${peakMs - HOUR_MS}&to=${peakMs - HOUR_MS + 5_000}`;
		expect((await ann.send("HEAD", `/api/export?${query}&${range}`)).status).toBe(200);
		expect(await rejection(`${query}&${range}&empty=reject`)).toMatch(/^422 .*has no samples/);
		expect((await ann.send("HEAD", `/api/export?${query}&empty=reject`)).status).toBe(200);
	});

	it("is limited to a recording's times", async () => {
		const [from, to] = [peakMs - 550, peakMs + 550].map((ms) => new Date(ms).toISOString());
		const { recording } = await ann.ok("POST", "/api/recordings", {
			name: "Peak",
			sensors: ["slow"],
			from,
			to,
		});
		const { rows } = await ndjson(`sensors=slow&recording=${recording.id}&from=0`);
		expect(rows.map(({ payload }) => payload).join("")).toMatch(/^1{4,6}991{4,6}$/);
		expect(await rejection(`sensors=slow&recording=${crypto.randomUUID()}`)).toMatch(/^404/);
	});
});

it("restores the last value of a sensor whose clock was set back", async () => {
	for (const [skewMs, value] of [
		[0, 9],
		[-HOUR_MS, 29],
	] as const) {
		const device = await TimedDevice.open(server.url, "reset", skewMs);
		await device.send("level", [[Date.now(), value]]);
		await device.close();
	}
	await expect.poll(async () => (await ndjson("sensors=reset")).rows.length, { timeout: 20_000 }).toBe(2);
	await ann.ok("DELETE", "/api/sensors/reset");
	const { sensor } = await ann.ok("POST", "/api/sensors/reset/restore");
	expect(sensor.attributes[0].last_value.payload).toBe(29);
	expect(Math.abs(sensor.clock_offset_ms - HOUR_MS)).toBeLessThan(1_000);
});

describe("two recordings of different days", () => {
	const DAY_2 = T0 + 24 * HOUR_MS + 333;
	beforeAll(async () => {
		const table = (startMs: number, cells: (k: number) => string) =>
			Array.from({ length: 5 }, (_, k) => `${startMs + 1_000 * k},${cells(k)}\n`).join("");
		await ann.feed("first", `time_ms,level,ch9\n${table(T0 + 250, (k) => `${10 + k},${k === 1 ? 7 : 0}`)}`);
		await ann.feed("second", `time_ms,level,ch9\n${table(DAY_2, (k) => `${20 + k},${k === 3 ? 7 : 0}`)}`);
		await ann.feed(
			"stimuli",
			`time_ms,marker\n${T0},Go\n${T0 + 2_250},Go\n${DAY_2 + 1_000},Go\n${DAY_2 + 2_000},Go\n`,
		);
	});
	const LEVELS = "attributes=level&every_ms=1000";

	it("count from their starts", async () => {
		expect(await csvRows(`sensors=first,second&${LEVELS}&origin=start&elapsed_to_ms=2000`)).toEqual([
			"time_s,first/level,second/level",
			"0,10,20",
			"1,11,21",
			"2,12,22",
		]);
	});

	it("count from the first marker that another sensor has sent during each", async () => {
		const query = `sensors=first,second,stimuli&${LEVELS}&origin=marker&marker=Go&elapsed_from_ms=-1000&elapsed_to_ms=1000`;
		expect((await csvRows(query)).slice(1)).toEqual(["-1,11,20", "0,12,21", "1,13,22"]);
		const { head } = await ndjson(query);
		expect(head.signals.map(({ origin_utc }: { origin_utc: string }) => Date.parse(origin_utc))).toEqual([
			T0 + 2_250,
			DAY_2 + 1_000,
		]);
	});

	it("count from a code of the signals that the caller declares to be triggers", async () => {
		const signals = ["first", "second"].map((id) => ({
			sensor_id: id,
			attribute_ids: ["level"],
			event_ids: ["ch9"],
		}));
		const query = `sensors=first,second&every_ms=1000&origin=marker&marker=7&elapsed_from_ms=0&elapsed_to_ms=0`;
		expect((await csvRows(`${query}&signals=${JSON.stringify(signals)}`)).slice(1)).toEqual(["0,11,23"]);
		expect(await rejection(query)).toMatch(/^422 .*first has no marker "7"/);
	});

	it("export different signals", async () => {
		const signals = JSON.stringify([{ sensor_id: "first", attribute_ids: ["ch9"] }]);
		const [titles] = await csvRows(`sensors=first,second&signals=${signals}`);
		expect(titles).toBe("time_utc,time_ms,first/ch9,second/level,second/ch9");
	});

	it.each([
		['signals=[{"sensor_id":"first","attribute_ids":["blood"]}]', /^404 .*blood/],
		['signals=[{"sensor_id":"second"}]', /^422 .*not in sensors/],
		["origin=start", /^422 .*needs every_ms/],
		["every_ms=1000&origin=marker", /^422 .*need each other/],
		["every_ms=1000&elapsed_to_ms=5", /^422 .*need an origin/],
		["every_ms=1000&origin=start&to=5", /^422 .*has no samples/],
	])("reject %s", async (query, message) => {
		expect(await rejection(`sensors=first&${query}`)).toMatch(message);
	});
});
