import { parquetMetadata } from "hyparquet";
import { afterAll, beforeAll, expect, it } from "vitest";
import { TestServer } from "../launch-server.ts";

const T0 = Date.UTC(2025, 0, 1);
const RATE_HZ = 250;
const CLEAN = "notch(highpass(x, 1), 50)";
const SETTLED = { from: T0 + 12_000, to: T0 + 19_999 };
const STATED = { expression: CLEAN, rate_hz: RATE_HZ, max_gap_s: 2 };

let server: TestServer;

/** An alpha rhythm of 10 µV, with an offset, a drift and hum. */
function eegAt(n: number): number {
	const wave = (hz: number) => Math.sin((2 * Math.PI * hz * n) / RATE_HZ);
	return 4_000 + n / 100 + 10 * wave(10) + 200 * wave(50);
}

beforeAll(async () => {
	server = await TestServer.launch();
	const rows = Array.from(
		{ length: 20 * RATE_HZ },
		(_, n) => `${T0 + 4 * n},${eegAt(n)},${n},${n === 9 ? "go" : ""}`,
	);
	const post = (sensor: string, body: string) =>
		server.request(`/api/sensors/${sensor}/data`, { method: "POST", body });
	await post("cap", `time_ms,fp1,ramp,note\n${rows.join("\n")}\n`);
	const tilt = (k: number) => ({
		attribute_id: "accelerometer",
		payload: { x: k, y: 2 * k, z: -k },
		timestamp: T0 + 1_000 * k,
	});
	await post("wrist", JSON.stringify([1, 2].map(tilt)));
});
afterAll(() => server?.stop());

const search = (query: object) => new URLSearchParams(query as Record<string, string>);
const read = (path: string, query: object, sensor = "cap") =>
	server.request(`/api/sensors/${sensor}/attributes/${path}?${search(query)}`);
const exported = (query: object) => fetch(`${server.url}/api/export?${search({ sensors: "cap", ...query })}`);
const linesOf = async (query: object) =>
	(await (await exported({ ...query, format: "ndjson" })).text())
		.trim()
		.split("\n")
		.map((line) => JSON.parse(line));

it("gives the same filtered values to the plot, the summary, the spectrum and the export", async () => {
	const query = { ...SETTLED, filter: CLEAN };
	const { body: plot } = await read("fp1/history", { ...query, max_points: 2_000 });
	expect(plot).toMatchObject({ filter: STATED, samples: 2_000, decimated: false, gaps: [] });
	expect(Math.max(...plot.v)).toBeCloseTo(10, 0);
	const { body: summary } = await read("fp1/summary", query);
	expect(summary).toMatchObject({
		filter: STATED,
		count: 2_000,
		max: expect.closeTo(Math.max(...plot.v), 5),
	});
	const { body: spectrum } = await read("fp1/spectrum", query);
	expect(spectrum).toMatchObject({ filter: STATED, spectrum: { peak_hz: expect.closeTo(10, 0) } });
	const [head, ...samples] = await linesOf({ ...query, attributes: "fp1" });
	expect(head.signals[0].filter).toBe(CLEAN);
	expect(samples.map(({ payload }) => payload)).toEqual(plot.v);
});

it("computes statistics of the results, and states the filter", async () => {
	const query = { from: "2025-01-01", to: "2025-01-01", zone: "UTC", filter: "-x" };
	const { body } = await read("ramp/statistics", query);
	expect(body).toMatchObject({ filter: { expression: "-x" }, periods: [{ count: 5_000, min: -4_999 }] });
	const csv = await fetch(
		`${server.url}/api/sensors/cap/attributes/ramp/statistics?${search({ ...query, format: "csv" })}`,
	);
	expect(await csv.text()).toMatch(/,unit,filter\r\n.*,'-x\r\n$/);
});

it("states the sampling for a range without samples", async () => {
	const { body } = await read("fp1/history", {
		from: 0,
		to: 0,
		filter: CLEAN,
		neighbours: true,
		outages: true,
	});
	expect(body).toMatchObject({ filter: STATED, samples: 0 });
});

it("filters each field of a vector", async () => {
	const query = { from: T0, to: T0 + 2_000, filter: "10 * x" };
	expect((await read("accelerometer/history", query, "wrist")).body.v).toEqual([10, 20, -10, 20, 40, -20]);
	expect((await read("accelerometer/summary", { ...query, field: "y" }, "wrist")).body.max).toBe(40);
});

it.each([
	["fp1", "x + nope(x)", { error: "invalid_expression", details: { position: 4, length: 4 } }],
	["fp1", "lowpass(x, 125)", { error: "invalid_expression" }],
	["fp1", "", { error: "invalid_expression" }],
	["note", "x", { error: "validation_failed", message: expect.stringContaining("a filter needs numbers") }],
])("rejects for %s the filter '%s'", async (attribute, filter, body) => {
	expect(await read(`${attribute}/history`, { filter })).toMatchObject({ status: 422, body });
});

it("exports each signal with its own filter, and texts without one", async () => {
	const filters = JSON.stringify([{ sensor_id: "cap", attribute_ids: ["fp1"], filter: null }]);
	const [head, ...samples] = await linesOf({ filters, filter: "2 * x", from: T0 + 36, to: T0 + 36 });
	expect(head.signals.flatMap(({ attribute_id, filter }) => (filter ? [attribute_id] : []))).toEqual([
		"ramp",
	]);
	const values = Object.fromEntries(samples.map(({ attribute_id, payload }) => [attribute_id, payload]));
	expect(values).toEqual({ fp1: expect.closeTo(eegAt(9), 2), ramp: 18, note: "go" });
});

it("filters before it aligns", async () => {
	const [, first] = await linesOf({ attributes: "ramp", filter: "x ^ 2", every_ms: 16, to: T0 + 15 });
	expect(first.payload).toBe((0 + 1 + 4 + 9) / 4);
});

it("states the expression in every format that takes a filter", async () => {
	const file = async (format: string) =>
		(await exported({ format, attributes: "fp1", filter: CLEAN })).arrayBuffer();
	const text = async (format: string) => Buffer.from(await file(format)).toString("latin1");
	expect(await text("csv")).toContain(CLEAN);
	expect(await text("csv-long")).toContain(CLEAN);
	for (const format of ["edf", "bdf"]) {
		expect(await text(format)).toContain(`Filter of fp1: ${CLEAN}`);
		expect(await text(format)).toMatch(/HP:1Hz N:50Hz; sensor 1;/);
	}
	const [{ value }] = parquetMetadata(await file("parquet")).key_value_metadata;
	expect(JSON.parse(value).columns[0].filter).toBe(CLEAN);
});

it.each([
	[{ filter: "x", format: "bids" }, "one of the formats"],
	[{ filters: "[{" }, "expected JSON"],
	[{ filters: '[{"sensor_id":"cap","attribute_ids":["fp2"],"filter":"x"}]' }, "fp2 of cap"],
	[{ filter: "x +" }, "invalid_expression"],
])("rejects an export with %j", async (query, cause) => {
	const response = await exported(query);
	expect([response.status, await response.text()]).toEqual([422, expect.stringContaining(cause)]);
});
