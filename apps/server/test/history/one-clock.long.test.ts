import { type ExportFormat, WRITERS } from "@sensocto/formats";
import { HOUR_MS, LOBBY_ROOM_ID, MINUTE_MS } from "@sensocto/protocol";
import { type SeededRng, waitUntil, withSeed } from "@sensocto/testkit";
import { parquetReadObjects } from "hyparquet";
import { afterAll, beforeAll, expect, it } from "vitest";
import { fileOf, readAll } from "../../../../packages/formats/src/testing/read-all.ts";
import { Caller } from "../harness/access-fixture.ts";
import { TimedDevice } from "../harness/timed-device.ts";
import { TestServer } from "../launch-server.ts";

type Sample = readonly [time: number, value: number];

const STEP_MS = 50;
const DECLARED = { level: { attribute_type: "numeric", sampling_rate: 1_000 / STEP_MS } };

/** Allowed error of a measured offset on a busy machine, in ms. All readers must have the same error. */
const MEASURING_MS = 2_000;

const WITHIN = { timeoutMs: 30_000 };

let server: TestServer;
let owner: Caller;
beforeAll(async () => {
	server = await TestServer.launch();
	owner = await Caller.local(server);
});
afterAll(() => server?.stop());

const get = async (path: string) => (await server.request(path)).body;
const rounded = (times: readonly number[], values: readonly unknown[]): Sample[] =>
	times.map((time, index) => [Math.round(time), Math.round(values[index] as number)]);

async function plot(sensorId: string, query: string, attributeId = "level"): Promise<Sample[]> {
	const { dt, t0, v } = await get(`/api/sensors/${sensorId}/attributes/${attributeId}/history?${query}`);
	return rounded(
		dt.map((ms: number) => t0 + ms),
		v,
	);
}

async function download(sensorId: string, format: ExportFormat, query: string): Promise<Uint8Array> {
	const response = await fetch(`${server.url}/api/export?sensors=${sensorId}&format=${format}&${query}`);
	expect(response.status, format).toBe(200);
	return new Uint8Array(await response.arrayBuffer());
}

/** Reads the numeric signal of an export. A format without dates counts from `startMs`. */
async function exported(sensorId: string, format: ExportFormat, query: string, startMs?: number) {
	const bytes = await download(sensorId, format, query);
	if (format === "parquet") {
		const rows = await parquetReadObjects({ file: bytes.buffer });
		return rows.map(({ level, time_utc }): Sample => [time_utc.getTime(), level]);
	}
	const file = fileOf(`export.${WRITERS[format].extension}`, bytes);
	const { signals } = await readAll([file], startMs === undefined ? {} : { startMs }, Date.now());
	const { times, values } = signals.find(({ values }) => typeof values[0] === "number");
	return rounded(times, values);
}

/** Connects with a clock, and sends random values: a backlog around the start of an hour, if given, and a live run. */
async function record(
	rng: SeededRng,
	sensorId: string,
	skewMs: number,
	hourMs?: number,
): Promise<Sample[][]> {
	const device = await TimedDevice.open(server.url, sensorId, skewMs, DECLARED);
	const run = (startMs: number, count: number) =>
		Array.from({ length: count }, (_, k): Sample => [startMs + STEP_MS * k, rng.int(0, 999)]);
	const runs = [run(Date.now() + 2 * MEASURING_MS, 40)];
	if (hourMs !== undefined) runs.unshift(run(hourMs - STEP_MS * rng.int(20, 180), 20 * rng.int(10, 40)));
	for (const samples of runs) {
		await waitUntil(() => Date.now() > samples.at(-1)[0], WITHIN);
		await device.send("level", samples);
		await device.send("geolocation", [
			[samples[0][0], { latitude: 47, longitude: 8 }],
			[samples[2][0], { latitude: 48, longitude: 8 }],
		]);
	}
	await device.close();
	await waitUntil(async () => (await server.sensor(sensorId))?.status !== "online", WITHIN);
	return runs;
}

const rangeOf = (samples: readonly Sample[], marginMs = 0): string =>
	`from=${samples[0][0] - marginMs}&to=${samples.at(-1)[0] + marginMs}`;

/** Returns what the plot shows of some samples, which must be near their true times. */
async function shownOf(sensorId: string, sent: readonly Sample[]): Promise<Sample[]> {
	const query = `clock=server&${rangeOf(sent, MEASURING_MS)}`;
	await waitUntil(async () => (await plot(sensorId, query)).length === sent.length, WITHIN);
	const shown = await plot(sensorId, query);
	const errorMs = shown[0][0] - sent[0][0];
	expect(shown).toEqual(sent.map(([time, value]) => [time + errorMs, value]));
	return shown;
}

async function addNote(sensorId: string, [at, value]: Sample): Promise<void> {
	const note = { at, sensor_id: sensorId, data: { text: `At ${value}`, follows_samples: true } };
	await owner.ok("POST", `/api/rooms/${LOBBY_ROOM_ID}/annotations`, note);
}

async function expectSameStatistics(sensorId: string, shown: readonly Sample[]): Promise<void> {
	const [from, to] = [shown[0], shown.at(-1)].map(([time]) => new Date(time).toISOString().slice(0, 10));
	const query = `every=hour&zone=UTC&from=${from}&to=${to}`;
	const { periods } = await get(`/api/sensors/${sensorId}/attributes/level/statistics?${query}`);
	const hours = Map.groupBy(shown, ([time]) => Math.floor(time / HOUR_MS) * HOUR_MS);
	expect(periods.flatMap(({ count, from, sum }) => (count > 0 ? [[Date.parse(from), sum]] : []))).toEqual(
		Array.from(hours, ([hour, samples]) => [hour, samples.reduce((sum, [, value]) => sum + value, 0)]),
	);
}

async function expectSameExports(sensorId: string, shown: readonly Sample[], noted: Sample): Promise<void> {
	const range = `clock=server&${rangeOf(shown)}`;
	for (const format of ["csv", "csv-long", "ndjson", "parquet", "edf", "bdf"] as const)
		expect(await exported(sensorId, format, `attributes=level&${range}`), format).toEqual(shown);
	expect(await exported(sensorId, "bids", `attributes=level&${range}`, shown[0][0]), "bids").toEqual(shown);
	const text = async (format: ExportFormat) =>
		Buffer.from(await download(sensorId, format, range)).toString();
	const tracked = Array.from((await text("gpx")).matchAll(/<trkpt.*?<time>(.*?)</gs), ([, at]) =>
		Date.parse(at),
	);
	expect(tracked).toEqual([shown[0][0], shown[2][0]]);
	expect(await text("events")).toMatch(new RegExp(`${noted[0]}.*At ${noted[1]}`));
}

it.concurrent.each([
	["wrong", 1],
	["wrong", -1],
	["set", -1],
	["set back", 1],
])("finds the same value at the same time everywhere if a clock is %s (direction %d)", (kind, sign) =>
	withSeed(async (rng) => {
		const id = `${kind.replace(" ", "-")}${sign}`;
		const path = `/api/sensors/${id}`;
		const hourMs = (Math.floor(Date.now() / HOUR_MS) - 4) * HOUR_MS;
		// The new times of a clock that is set back must not reach those of its last samples during the test.
		const minMs = kind === "set back" ? 10 * MINUTE_MS : 10_000;
		const wrongMs = sign * rng.pick([minMs + rng.int(0, MINUTE_MS), HOUR_MS, rng.int(minMs, 3 * HOUR_MS)]);
		const blocks: { sent: Sample[]; shown: Sample[]; noted: Sample; skewMs: number }[] = [];
		for (const skewMs of kind === "wrong" ? [wrongMs] : [wrongMs, 0])
			for (const sent of await record(rng, id, skewMs, skewMs === 0 ? undefined : hourMs)) {
				const shown = await shownOf(id, sent);
				const noted = rng.pick(shown);
				await addNote(id, noted);
				blocks.push({ noted, sent, shown, skewMs });
			}
		const all = blocks.flatMap(({ shown }) => shown);
		const everything = rangeOf(all, 4 * HOUR_MS);

		// Setting the clock has moved nothing, and a program still gets its own timestamps.
		expect(await plot(id, `clock=server&${everything}`)).toEqual(all);
		const stamped = blocks.flatMap(({ sent, skewMs }) => sent.map(([time, value]) => [time + skewMs, value]));
		stamped.sort(([a], [b]) => a - b);
		expect(await plot(id, everything)).toEqual(stamped);
		expect(await exported(id, "ndjson", "attributes=level")).toEqual(stamped);
		expect((await get(`${path}/extent?clock=server`)).extent).toEqual({ from: all[0][0], to: all.at(-1)[0] });

		await expectSameStatistics(id, all);
		const inputs = { x: { sensor_id: id, attribute_id: "level" } };
		const { formula } = await owner.ok("POST", "/api/formulas", { name: id, expression: "x", inputs });
		const { annotations } = await get(`${path}/notes?clock=device`);
		for (const [index, { noted, shown }] of blocks.entries()) {
			expect(await plot(formula.sensor_id, rangeOf(shown), "value")).toEqual(shown);
			expect(await plot(id, `clock=server&filter=x&${rangeOf(shown)}`)).toEqual(shown);
			const { at } = annotations[index];
			expect(await plot(id, `from=${at}&to=${at}`)).toEqual([[at, noted[1]]]);
			await expectSameExports(id, shown, noted);
		}

		const [scaled, deleted] = [rng.int(0, 50), rng.int(100, 150)];
		const range = { from: all[scaled][0], to: all[scaled + 20][0] };
		const rescale = { attribute: "level", offset: 1_000, ...range };
		const { edit } = await owner.ok("POST", `${path}/samples/rescale?clock=server`, rescale);
		expect({ from: Date.parse(edit.from), to: Date.parse(edit.to) }).toEqual(range);
		// This range includes the setting of the clock.
		const query = `clock=server&${rangeOf(all.slice(deleted, -10))}`;
		const { removal } = await owner.ok("DELETE", `${path}/samples?${query}`);
		const edited = all.map(([time, value]) => [
			time,
			time >= range.from && time <= range.to ? value + 1_000 : value,
		]);
		expect(await plot(id, `clock=server&${everything}`)).toEqual([
			...edited.slice(0, deleted),
			...edited.slice(-10),
		]);
		await owner.ok("POST", `${path}/edits/${removal.id}/undo`);
		expect(await plot(id, `clock=server&${everything}`)).toEqual(edited);
	}),
);

it("computes a formula's live results on the server's clock, also after the device's clock is set", async () => {
	const inputs = { x: { sensor_id: "live", attribute_id: "level" } };
	let formulaId: string | undefined;
	for (const [value, skewMs] of [HOUR_MS, 0, -HOUR_MS].entries()) {
		const device = await TimedDevice.open(server.url, "live", skewMs);
		await device.send("level", [[Date.now(), value]]);
		if (formulaId === undefined) {
			await waitUntil(async () => (await server.history("live", "level"))?.samples === 1);
			formulaId = (await owner.ok("POST", "/api/formulas", { name: "Live", expression: "x", inputs })).formula
				.sensor_id;
			// An alarm keeps the formula running.
			await owner.ok("POST", "/api/me/thresholds", {
				sensor_id: formulaId,
				attribute_id: "value",
				above: 10,
			});
		}
		const lastValue = async () => {
			await device.send("level", [[Date.now(), value]]);
			const last = (await server.sensor(formulaId))?.attributes[0]?.last_value;
			return last && { value: last.payload, isCurrent: Math.abs(last.timestamp - Date.now()) < MINUTE_MS };
		};
		await expect.poll(lastValue, { interval: 300, timeout: 20_000 }).toEqual({ value, isCurrent: true });
		await device.close();
	}
});
