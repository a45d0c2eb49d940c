import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { ConditionReport } from "@sensocto/protocol/schemas";
import { afterAll, beforeAll, expect, it } from "vitest";
import { bytes, chunk, f64, i16, u32 } from "../../../../packages/formats/src/testing/binary-files.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

const CALM_ECG = new URL(
	"../../../../packages/simulator/recordings/ecg/edb-e0103-250hz.csv.gz",
	import.meta.url,
);
const DAY_MS = 86_400_000;
const START = Date.UTC(2025, 2, 1);

let server: TestServer;
let [ann, host] = [] as Caller[] as [Caller, Caller];

const upload = (sensor: string, name: string, text: string) =>
	ann.ok("POST", `/api/imports?name=${name}.csv&sensor=${sensor}`, text);
const markers = (start: number, events: Record<string, number>): string =>
	`time,marker\n${Object.entries(events)
		.map(([name, s]) => `${start + 1_000 * s},${name}`)
		.join("\n")}`;
const read = (query: string, reader = ann): Promise<ConditionReport> =>
	reader.ok("GET", `/api/reports/conditions?${query}`);
const valuesOf = ({ rows }: ConditionReport, name = "heart_rate") =>
	rows
		.filter(({ measure }) => measure === name)
		.map(({ phase, sensor_id, value }) => [sensor_id, phase, Math.round(value!)]);

/** Returns 400 s of intervals: 60 bpm until `changeS`, and then 75 bpm. */
function intervals(start: number, changeS: number): string {
	const lines = ["time,rr"];
	for (let ms = 0, rr = 0; ms < 400_000; ms += rr) {
		rr = Math.round(
			(ms < 1_000 * changeS ? 1_000 : 800) + 20 * Math.sin(ms / 700) + 10 * Math.sin(ms / 9_000),
		);
		lines.push(`${start + ms + rr},${rr}`);
	}
	return lines.join("\n");
}

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	[ann, host] = [await Caller.user(server, "Ann"), await Caller.user(server, "Host")];
	for (const [id, start, changeS] of [
		["p1", START, 150],
		["p2", START + 7 * DAY_MS, 250],
	] as const) {
		await upload(id, "rr", intervals(start, changeS));
		await upload(id, "events", markers(start, { rest: 0, tone: 40, task: changeS }));
	}
	await upload("p3", "rr", intervals(START, 151));
});
afterAll(() => server?.stop());

it("measures each participant between their own events, and names a participant without events", async () => {
	const query = "sensors=p1,p2,p3&event=rest&event=task";
	const report = await read(query);
	expect(report.events).toEqual(["rest", "tone", "task"]);
	expect(valuesOf(report)).toEqual([
		["p1", "rest", 60],
		["p1", "task", 75],
		["p2", "rest", 60],
		["p2", "task", 75],
	]);
	const lines = ((await ann.ok("GET", `/api/reports/conditions/csv?${query}`)) as string)
		.trim()
		.split("\r\n");
	expect(lines[0]).toBe(
		"sensor_id,sensor,phase_number,phase,from,to,measure,value,unit,problem,beat_source,detrend",
	);
	expect(lines).toHaveLength(1 + report.rows.length);
	expect(lines[1]).toMatch(
		/^p1,.*,1,rest,2025-03-01T00:00:00.000Z,2025-03-01T00:02:30.000Z,heart_rate,[\d.]+,bpm,,rr,none$/,
	);
	expect(lines.at(-1)).toMatch(/^p3,.*,,no_events,,$/);
});

it("takes the events from another sensor, for all or for each", async () => {
	const shared = await read("sensors=p1,p3&markers=p1&event=task&length_s=60");
	expect(valuesOf(shared)).toEqual([
		["p1", "task", 75],
		["p3", "task", 75],
	]);
	expect(Date.parse(shared.rows[0]!.to!)).toBe(START + 210_000);
	const paired = await read("sensors=p3,p2&markers=p1,p2&event=task");
	expect(valuesOf(paired)).toEqual([
		["p3", "task", 75],
		["p2", "task", 75],
	]);
	expect(await ann.status("/api/reports/conditions?sensors=p1,p2,p3&markers=p1,p2")).toBe(422);
});

it("finds the marker stream of each XDF file", async () => {
	const header = (id: number, name: string, format: string) =>
		chunk(
			2,
			u32(id),
			`<info><name>${name}</name><channel_count>1</channel_count><channel_format>${format}</channel_format></info>`,
		);
	const form = new FormData();
	for (const [name, bpm] of [
		["rest", 61],
		["task", 82],
	] as const) {
		const rates = Array.from({ length: 90 }, (_, s) => chunk(3, u32(1), [1, 1, 8], f64(s), i16(bpm)));
		const marker = chunk(3, u32(2), [1, 1, 8], f64(5), [1, 4], name);
		const file = bytes(
			"XDF:",
			header(1, "Heart rate", "int16"),
			header(2, "Cues", "string"),
			...rates,
			marker,
		);
		form.append("file", new Blob([new Uint8Array(file)]), `${name}.xdf`);
	}
	const headers = { authorization: `Bearer ${ann.token}` };
	const response = await fetch(`${server.url}/api/imports`, { method: "POST", headers, body: form });
	const { sensors } = (
		(await response.json()) as { import: { sensors: { sensor_id: string; sensor_name: string }[] } }
	).import;
	const ids = sensors.filter(({ sensor_name }) => sensor_name !== "Cues").map(({ sensor_id }) => sensor_id);
	expect(valuesOf(await read(`sensors=${ids}`))).toEqual([
		[ids[0], "rest", 61],
		[ids[1], "task", 82],
	]);
});

it("equals the analysis of the ECG, with and without detrending", async () => {
	const ecg = gunzipSync(readFileSync(CALM_ECG)).toString().trim().split("\n");
	await upload("calm", "ecg", `time,ecg\n${ecg.map((mv, n) => `${START + 4 * n},${mv}`).join("\n")}`);
	const sdnn: number[] = [];
	for (const detrend of ["none", "smoothness_priors"]) {
		const analysis = await ann.ok("GET", `/api/sensors/calm/analysis/hrv?detrend=${detrend}`);
		const { rows } = await read(`sensors=calm&markers=p1&event=rest&detrend=${detrend}`);
		const row = rows.find(({ measure }) => measure === "sdnn")!;
		expect([analysis.detrend, row.detrend, row.beat_source]).toEqual([detrend, detrend, "ecg"]);
		expect(row.value).toBeCloseTo(analysis.hrv.sdnn, 0);
		sdnn.push(row.value!);
	}
	expect(sdnn[1]).toBeLessThan(sdnn[0]!);
});

it("gives the same results for an ECG whose packets have nearly equal timestamps", async () => {
	const ecg = gunzipSync(readFileSync(CALM_ECG)).toString().trim().split("\n");
	const rmssd: number[] = [];
	for (const size of [1, 500]) {
		const timeOf = (n: number): number => START + 4 * (n - (n % size)) + (n % size) / 100;
		await upload(
			`packets-${size}`,
			"ecg",
			`time,ecg\n${ecg.map((mv, n) => `${timeOf(n)},${mv}`).join("\n")}`,
		);
		for (const attribute of ["ecg", "ecg_rr"]) {
			const analysis = await ann.ok(
				"GET",
				`/api/sensors/packets-${size}/analysis/hrv?attribute=${attribute}`,
			);
			expect(analysis).toMatchObject({ attribute_id: attribute, problem: null, gaps: 0 });
			rmssd.push(analysis.hrv.rmssd);
		}
	}
	for (const each of rmssd) expect(each).toBeCloseTo(rmssd[0]!, 0);
});

it("prefers a corrected ECG to the file's own intervals, in every result", async () => {
	const ecg = gunzipSync(readFileSync(CALM_ECG)).toString().trim().split("\n");
	const rows = ecg.slice(0, 35_000).map((mv, n) => `${START + 4 * n},${mv},${n % 200 === 0 ? 800 : ""}`);
	await upload("both", "both", `time,ecg,rr\n${rows.join("\n")}`);
	const [from, to] = [START, START + 120_000].map((ms) => new Date(ms).toISOString());
	const { recording } = await ann.ok("POST", "/api/recordings", { name: "R", sensors: ["both"], from, to });
	const conditions = () => read("sensors=both&markers=p1&event=rest&event=tone&length_s=40");
	const sources = async () => [
		(await ann.ok("GET", `/api/reports/${recording.id}`)).report.people[0].beat_source,
		(await conditions()).rows[0]!.beat_source,
	];
	const compared = async () =>
		(await ann.ok("GET", `/api/analysis/synchrony?sensors=both,p1&kind=heart rate&from=${from}&to=${to}`))
			.synchrony.members[0];
	expect(await sources()).toEqual(["rr", "rr"]);
	expect(await compared()).toMatchObject({ attribute_id: "rr" });

	const path = "/api/sensors/both/attributes/ecg/corrections";
	await ann.ok("POST", path, { kind: "exclude", from: START + 110_000 });
	expect(await sources()).toEqual(["ecg", "ecg"]);
	const member = await compared();
	expect(member.attribute_id).toBe("ecg");
	expect(member.accepted_s).toBeGreaterThan(0);

	const rates = async () => valuesOf(await conditions()).map(([, , value]) => value !== 0);
	expect(await rates()).toEqual([true, true]);
	await ann.ok("POST", path, { kind: "exclude", from: START + 42_000, to: START + 80_000 });
	expect(await rates()).toEqual([true, false]);
	expect((await compared()).accepted_s).toBeLessThan(member.accepted_s);
});

it("uses only the signals, events and annotations that the caller may read", async () => {
	const room = await host.room(ann);
	await ann.ok("POST", `${room.path}/sensors/p3`);
	await ann.ok("PATCH", `/api/sensors/p3/rooms/${room.id}`, { history: "all" });
	const note = (author: Caller, text: string, at: number, audience?: string) =>
		author.ok("POST", `${room.path}/annotations`, { at, data: { text, until: at + 100_000 }, audience });
	await note(host, "shared", START);
	await note(ann, "private", START + 200_000, "author");
	expect(valuesOf(await read("sensors=p3"))).toEqual([
		["p3", "shared", 60],
		["p3", "private", 75],
	]);
	expect(await read("sensors=p3", host)).toMatchObject({ events: ["shared"] });
	for (const query of ["sensors=p1", "sensors=p3&markers=p1"])
		expect(await host.status(`/api/reports/conditions?${query}`)).toBe(404);
});
