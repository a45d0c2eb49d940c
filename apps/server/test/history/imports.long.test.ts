import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import type { importResponseSchema, ResponseBody } from "@sensocto/protocol/schemas";
import { findExternalData } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

type Import = ResponseBody<typeof importResponseSchema>["import"];

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch({ IMPORT_LIMIT_MB: "2" });
});
afterAll(() => server?.stop());

const table = (rows: number, from = 1.7e9) =>
	`timestamp,hr [bpm],note\n${Array.from({ length: rows }, (_, k) => `${from + k},${60 + (k % 7)},${k === 1 ? "stood up" : ""}`).join("\n")}\n`;

async function send(files: Record<string, string>, fields: Record<string, string> = {}) {
	const form = new FormData();
	for (const [name, content] of Object.entries(files)) form.append("file", new Blob([content]), name);
	for (const [name, value] of Object.entries(fields)) form.append(name, value);
	const { body, status } = await server.request("/api/imports?wait=60", { method: "POST", body: form });
	return {
		status,
		import: (body as { import: Import }).import,
		error: body as { error: string; message: string },
	};
}

const sensors = async () =>
	((await server.request("/api/sensors")).body as { sensors: { sensor_id: string }[] }).sensors.map(
		({ sensor_id }) => sensor_id,
	);

describe("rows with one time", () => {
	const levels = async (sensor: string) =>
		(await server.history(sensor, "level"))!.v.toSorted((a, b) => a! - b!);

	it("are all stored after a clock was set back, and counted once if they only repeat a value", async () => {
		const rows = ["0,1", "1,2", "2,3", "1,4", "2,3", "3,5", "1,6"].map((row) => `170000000${row}\n`);
		const done = (await send({ "logger.csv": `time,level\n${rows.join("")}` }, { sensor: "set-back" }))
			.import;
		expect([done.samples, await levels("set-back")]).toEqual([6, [1, 2, 3, 4, 5, 6]]);
	});

	it("replace each other in line protocol", async () => {
		const lines = [0, 1, 2, 1].map((second, k) => `tank level=${k} 170000000${second}000000000\n`);
		const done = (await send({ "points.lp": lines.join("") }, { sensor: "points" })).import;
		const history = await server.history("points", done.sensors[0]!.attributes[0]!);
		expect([done.samples, history!.v]).toEqual([3, [0, 3, 2]]);
	});

	it("replace none of another recording whose start was assumed too", async () => {
		const run = (name: string, first: number, fields = {}) =>
			send({ "run.csv": `time (s),${name}\n0,${first}\n1,${first + 1}\n` }, { sensor: "runs", ...fields });
		await run("level", 1);
		expect((await run("level", 3)).error.message).toContain("Specify its start time");
		expect((await run("force", 3)).import.state).toBe("done");
		await run("level", 3, { start: "2024-03-01T10:00:00Z" });
		expect(await levels("runs")).toEqual([1, 2, 3, 4]);
	});
});

it.each(["memory", "disk_free", "cpu_usage", "pressure", "altitude"])(
	"keeps all digits of %s",
	async (id) => {
		const sent = [17_179_869_185, 101_325.25];
		for (const [at, value] of sent.entries())
			await server.request("/api/sensors/digits/data", {
				method: "POST",
				body: JSON.stringify({ timestamp: 1.7e12 + 1_000 * at, [id]: value }),
			});
		expect((await server.history("digits", id))!.v).toEqual(sent);
	},
);

describe("an import into a sensor that has the signal", () => {
	let days = 0;
	/** Imports one column into a sensor, on a new day. */
	const add = (sensor: string, header: string, cells: readonly unknown[], column?: object) => {
		const from = 1.5e9 + 86_400 * days++;
		const text = `time,${header}\n${cells.map((cell, k) => `${from + k},${cell}\n`).join("")}`;
		const recipe = JSON.stringify({ version: 1, columns: column && { [header]: column } });
		return send({ "day.csv": text }, { sensor, recipe });
	};
	const stored = async (sensor: string) => {
		const text = await (await fetch(`${server.url}/api/export?format=ndjson&sensors=${sensor}`)).text();
		const [head, ...rows] = text
			.trim()
			.split("\n")
			.map((line) => JSON.parse(line));
		const signals = head.signals.map((each: Record<string, unknown>) => [each.attribute_type, each.unit]);
		return [...signals.flat(), rows.map(({ payload }) => payload)];
	};
	const plain = { type: "numeric", unit: null };

	it.each([
		["power_kw", plain, [1.5, 2.5], "other_number", null],
		["FridgeTemp", plain, [4.1, 4.2], "other_number", null],
		["ECG_chest", plain, [0.1, 0.2], "other_number", null],
		["RR", plain, [0.8, 0.9], "other_number", null],
		["level_cm", { unit: "mm" }, [15, 25], "numeric", "mm"],
		["speed", { unit: "km/h" }, [30, 31], "speed", "km/h"],
		["ch1", { type: "temperature", unit: "°F" }, [70, 71], "temperature", "°F"],
	])("prefers the stored type and unit of %s to a guess", async (name, first, values, type, unit) => {
		await add(name, name, values, first);
		expect((await add(name, name, values)).status).toBe(200);
		expect(await stored(name)).toEqual([type, unit, [...values, ...values]]);
	});

	it("prefers the stored kind of value to a guess", async () => {
		await add("codes", "state", ["ok", "low"]);
		await add("codes", "state", [3, 4]);
		expect(await stored("codes")).toEqual(["structured", null, ["ok", "low", 3, 4]]);
		await add("faulty", "strain", [1, 2]);
		const { problems } = (await add("faulty", "strain", ["jam", "jam", 3])).import;
		expect(problems.map(({ message }) => message).join()).toContain('such as "jam"');
		expect(await stored("faulty")).toEqual(["numeric", null, [1, 2, null, null, 3]]);
		expect((await add("faulty", "strain", ["jam", "jam"])).status).toBe(409);
	});

	it("converts a stated unit, and stores one of another quantity apart", async () => {
		await add("cellar", "t1 [°C]", [10, 11]);
		const { problems } = (await add("cellar", "t1 [°F]", [50, 59])).import;
		expect(problems.map(({ message }) => message).join()).toContain("converted from °F to °C");
		const apart = (await add("cellar", "t1 [hPa]", [990, 991])).import.problems;
		expect(apart.map(({ message }) => message).join()).toContain('stored in "t1 in hPa"');
		expect((await server.history("cellar", "t1_in_hPa"))?.v).toEqual([990, 991]);
		expect((await server.history("cellar", "t1"))?.v).toEqual([10, 11, 10, 15]);
	});

	it("gives a stated unit to a stored signal that has none", async () => {
		await add("tank", "fill", [1, 2]);
		await add("tank", "fill [L]", [3, 4]);
		expect(await stored("tank")).toEqual(["numeric", "L", [1, 2, 3, 4]]);
	});

	it("asks for the unit of beat intervals that are too short for the stored signal's", async () => {
		await add("strap", "RR [ms]", [900, 1_000]);
		expect((await add("strap", "RR", [1, 1.1])).status).toBe(422);
		await add("strap", "RR [s]", [1, 1.1]);
		expect(await stored("strap")).toEqual(["rr", "ms", [900, 1_000, 1_000, 1_100]]);
	});
});

it("keeps the times of two recordings of one session, however recently they ended", async () => {
	const from = Date.now() - 60_000;
	for (const [sensor, seconds] of [
		["early-end", 40],
		["late-end", 57],
	] as const) {
		const times = Array.from({ length: seconds }, (_, k) => from + k * 1_000);
		await send({ [`${sensor}.csv`]: `time,hr\n${times.map((ms) => `${ms},70\n`).join("")}` }, { sensor });
		const text = await (await fetch(`${server.url}/api/export?format=ndjson&sensors=${sensor}`)).text();
		const [head, ...rows] = text
			.trim()
			.split("\n")
			.map((line) => JSON.parse(line));
		expect(rows.map(({ timestamp }) => timestamp)).toEqual(times);
		expect(head.signals[0].clock_offset_ms ?? 0).toBe(0);
	}
});

describe("recipes", () => {
	const recipe = { version: 1, columns: { hr: { factor: 2 } } };
	const doubled = { recipe: JSON.stringify(recipe) };
	const idOf = ({ sensors: [first] }: Import) => first!.sensor_id;

	it("replaces an import only if the new one succeeds and differs, and remembers the recipe", async () => {
		const files = { "again.csv": table(3, 1.61e9) };
		const old = (await send(files)).import;
		const replace = old.id;
		expect((await send(files, { replace })).import.id).toBe(old.id);
		expect((await send({ "again.csv": "no table" }, { replace })).error.error).toBe("unreadable_file");
		expect((await send({ "other.csv": table(3) }, { replace })).error.message).toContain("again.csv");
		expect(await sensors()).toContain(idOf(old));

		const done = (await send(files, { ...doubled, replace, recipe_key: "watch" })).import;
		expect((await server.history(idOf(done), "hr"))!.v).toEqual([120, 122, 124]);
		expect(await sensors()).not.toContain(idOf(old));
		for (const query of ["recipe_key=watch", `sensor=${idOf(done)}`])
			expect((await server.request(`/api/imports?${query}`)).body).toMatchObject({
				imports: [{ id: done.id, recipe }],
			});

		const back = (await send(files, { replace: done.id })).import;
		expect((await server.history(idOf(back), "hr"))!.v).toEqual([60, 61, 62]);
	});

	it("keeps the names of a replaced sensor and its signals, but not their units", async () => {
		const files = { "named.csv": table(3, 1.64e9) };
		const old = (await send(files)).import;
		const change = (path: string, body: object) =>
			server.request(`/api/sensors/${idOf(old)}${path}`, {
				method: "PATCH",
				headers: { "content-type": "application/json" },
				body: JSON.stringify(body),
			});
		await change("", { sensor_name: "Anna's watch" });
		await change("/attributes/hr", { display_name: "Pulse", unit: "Hz" });
		const done = (await send(files, { ...doubled, replace: old.id })).import;
		const sensor = await server.sensor(idOf(done));
		expect(sensor).toMatchObject({ sensor_name: "Anna's watch" });
		expect(sensor!.attributes[0]).toMatchObject({ display_name: "Pulse", unit: "bpm" });
	});

	it.each([
		["another zone", { zone: "+02:00" }, -7_200_000, 1],
		["another rate", { rate: "2" }, 0, 0.5],
		["other values", doubled, 0, 1],
	])(
		"keeps notes and beat corrections with their samples after %s",
		async (name, options, shiftMs, stretch) => {
			const rows = Array.from({ length: 20 }, (_, k) => `2024-03-01 10:00:${10 + k},${60 + k},${k % 3}\n`);
			const files = { "noted.csv": `time,hr,ecg\n${rows.join("")}${"\n".repeat(name.length)}` };
			const old = (await send(files)).import;
			const start = Date.parse(old.sensors[0]!.from);
			const post = async (route: string, body: object) => {
				const init = {
					method: "POST",
					headers: { "content-type": "application/json" },
					body: JSON.stringify(body),
				};
				expect((await server.request(route, init)).status).toBeLessThan(300);
			};
			const data = { text: "Stood up", until: start + 8_000, follows_samples: true };
			await post(`/api/rooms/${LOBBY_ROOM_ID}/annotations`, {
				type: "note",
				at: start + 4_000,
				sensor_id: idOf(old),
				data,
			});
			await post(`/api/sensors/${idOf(old)}/attributes/ecg/corrections`, {
				kind: "add",
				from: start + 6_000,
			});
			await post(`/api/sensors/${idOf(old)}/samples/shift`, { by_ms: -60_000 });

			const path = `/api/sensors/${idOf((await send(files, { ...options, replace: old.id })).import)}`;
			const at = (ms: number) => start + shiftMs + ms * stretch;
			expect((await server.request(`${path}/annotations?from=0`)).body).toMatchObject({
				annotations: [{ at: at(4_000), data: { text: "Stood up", until: at(8_000) } }],
			});
			expect((await server.request(`${path}/attributes/ecg/corrections`)).body).toMatchObject({
				corrections: [{ kind: "add", from: at(6_000) }],
			});
		},
	);

	it("does not replace a sensor that also contains another import", async () => {
		const files = { "first.csv": table(3, 1.62e9) };
		const { id } = (await send(files, { sensor: "nights" })).import;
		await send({ "second.csv": table(3, 1.63e9) }, { sensor: "nights" });
		expect((await send(files, { ...doubled, replace: id })).error.message).toContain(
			"also contains other imports",
		);
		expect((await server.history("nights", "hr"))!.samples).toBe(6);
	});

	it("names an invalid field, and reports an implausible result", async () => {
		const withFactor = (factor: unknown) =>
			send({ "odd.csv": table(9) }, { recipe: JSON.stringify({ version: 1, columns: { hr: { factor } } }) });
		expect((await withFactor("ten")).error.message).toContain("recipe.columns.hr.factor");
		expect((await withFactor(10)).import.problems).toMatchObject([{ reason: "suspicious" }]);
	});
});

describe("importing files", () => {
	it("creates a sensor with all of a file's samples, marked as replayed", async () => {
		const done = (await send({ "Morning run.csv": table(5_000) })).import;
		expect(done).toMatchObject({
			state: "done",
			samples: 5_001,
			progress: 1,
			files: [{ name: "Morning run.csv", format: "Table" }],
		});
		const [sensor] = done.sensors;
		expect(sensor).toMatchObject({
			sensor_name: "Morning run",
			attributes: ["hr", "note"],
			from: "2023-11-14T22:13:20.000Z",
		});
		expect(await server.sensor(sensor!.sensor_id)).toMatchObject({
			sensor_name: "Morning run",
			provenance: "replayed",
			source: "Imported from Morning run.csv (Table)",
		});
		const stored = await server.history(sensor!.sensor_id, "hr");
		expect(stored!.samples).toBe(5_000);
		expect(stored!.v.slice(0, 8)).toEqual([60, 61, 62, 63, 64, 65, 66, 60]);
		expect((await server.history(sensor!.sensor_id, "note"))!.v).toEqual(["stood up"]);
		expect((await server.request(`/api/imports/${done.id}`)).body).toEqual({ import: done });
	});

	it("applies the types that the user sets, and reports unknown options and unused corrections", async () => {
		const files = { "types.csv": "time_ms,CH1,ECG\n0,1,2\n8,2,3\n16,3,4\n" };
		const signals = '{"CH1": {"type": "PPG", "gain": 2}, "ECG": {"type": "numeric"}, "CH9": {"skip": true}}';
		const messages = ({ problems }: Import) => problems.map(({ message }) => message);
		const done = (await send(files, { signals, kind: "ecg" })).import;
		expect(await server.sensor(done.sensors[0]!.sensor_id)).toMatchObject({
			attributes: [{ attribute_type: "ppg" }, { attribute_type: "other_number" }],
		});
		expect(messages(done)).toContain("These options are unknown and were ignored: gain, kind.");
		expect(messages(done)).toContain("These corrections match no signal: CH9.");
		const again = (await send(files, { signals, other: "1" })).import;
		expect(again.id).toBe(done.id);
		expect(messages(again)).toContain("These options are unknown and were ignored: gain, other.");
		expect((await send(files, { signals: '{"CH1": {"type": "gps"}}' })).error.message).toContain(
			'type "gps"',
		);
	});

	it("stores JSON nested 64 levels deep and rejects a file with a deeper value", async () => {
		const nested = (depth: number) => `${'{"a":'.repeat(depth)}1${"}".repeat(depth)}`;
		const upload = (depth: number) =>
			send({
				[`depth-${depth}.ndjson`]: `{"timestamp":1700000000000,"attribute_id":"tree","payload":${nested(depth)}}\n`,
			});
		const [sensor] = (await upload(64)).import.sensors;
		expect((await server.history(sensor!.sensor_id, "tree"))!.v).toEqual([JSON.parse(nested(64))]);
		const before = await sensors();
		for (const depth of [65, 5_000])
			expect(JSON.stringify(await upload(depth))).toContain("nested more than 64 levels");
		expect(await sensors()).toEqual(before);
	});

	it("treats the same file as one import, and as a new one after its sensor is deleted", async () => {
		const content = { "again.csv": table(10) };
		const [first, second] = await Promise.all([send(content), send(content)]);
		expect(second.import).toEqual(first.import);
		const [{ sensor_id }] = first.import.sensors as [Import["sensors"][0]];
		expect((await server.history(sensor_id, "hr"))!.samples).toBe(10);
		await server.request(`/api/sensors/${sensor_id}`, { method: "DELETE" });
		const third = await send(content);
		expect(third.import.id).not.toBe(first.import.id);
		expect((await server.history(sensor_id, "hr"))!.samples).toBe(10);
	});

	it("reports that the same file does not bring back deleted samples", async () => {
		const content = { "thinned.csv": table(12) };
		const [{ from, sensor_id }] = (await send(content)).import.sensors as [Import["sensors"][0]];
		const reasons = async () => (await send(content)).import.problems.map(({ reason }) => reason);
		await server.request(`/api/sensors/${sensor_id}/data?from=${from}&to=${Date.parse(from) + 1}`, {
			method: "DELETE",
		});
		expect(await reasons()).toContain("already_imported");
		expect((await server.history(sensor_id, "hr"))!.samples).toBe(11);
		await server.request(`/api/sensors/${sensor_id}/restore`, { method: "POST" });
		expect(await reasons()).not.toContain("already_imported");
	});

	it("replaces a deleted sensor, and keeps none of its signals, settings or samples", async () => {
		const [sensor, at] = ["redone", "/api/sensors/redone"];
		const files = { "redone.csv": "a,b\n1,5\n3,4\n2,6\n" };
		await send(files, { sensor, rate: "10" });
		const headers = { "content-type": "application/json" };
		await server.request(`${at}/attributes/a`, { method: "PATCH", headers, body: '{"type": "ppg"}' });
		await server.request(at, { method: "DELETE" });
		expect((await send(files, { sensor })).error.error).toBe("unreadable_file");
		expect((await server.request(`${at}/restore`, { method: "POST" })).status).toBeLessThan(300);

		await server.request(at, { method: "DELETE" });
		await send(files, { sensor, rate: "25", signals: '{"b": {"skip": true}}' });
		expect(await server.sensor(sensor)).toMatchObject({
			attributes: [{ attribute_id: "a", attribute_type: "numeric", sampling_rate: 25 }],
		});
		const restored = await server.request(`${at}/restore`, { method: "POST" });
		expect(restored.body).toMatchObject({ error: "removal_over" });
		expect((await server.history(sensor, "a"))!.v).toEqual([1, 3, 2]);

		await server.request(at, { method: "DELETE" });
		await send(files, { sensor, rate: "25", signals: '{"a": {"unit": "mV"}}' });
		expect(await server.sensor(sensor)).toMatchObject({ attributes: [{ unit: "mV" }, { unit: null }] });
	});

	it("adds files to an imported sensor, but never to a sensor of a device", async () => {
		await send({ "a.csv": table(10) }, { sensor: "belt-2023" });
		await send({ "b.csv": table(10, 1.7e9 + 10) }, { sensor: "belt-2023" });
		expect((await server.history("belt-2023", "hr"))!.samples).toBe(20);
		await server.request("/api/sensors/live/data", { method: "POST", body: '{"hr": 60}' });
		const refused = await send({ "c.csv": table(10) }, { sensor: "live" });
		expect([refused.status, refused.error.error]).toEqual([409, "sensor_not_imported"]);
		await server.request("/api/sensors/live", { method: "DELETE" });
		expect((await send({ "c.csv": table(10) }, { sensor: "live" })).status).toBe(409);
		await server.request("/api/sensors/live/restore", { method: "POST" });
		expect((await server.history("live", "hr"))!.v).toEqual([60]);
	});

	it("assumes no unit that a file does not state", async () => {
		const done = (await send({ "u.csv": "time,distance,temp [°C],hr\n1700000000,412,21,60\n" })).import;
		const { attributes } = (await server.sensor(done.sensors[0]!.sensor_id))!;
		expect(attributes.map(({ unit }) => unit)).toEqual([null, "°C", "bpm"]);
	});

	it("finds the time range of unsorted rows, and reports the samples that it cannot store", async () => {
		const options = { start: "2024-01-01T00:00:00Z", time_unit: "min", decimal: "comma" };
		const done = (await send({ "mixed.csv": "time;x\n1;1,250\n9;2\n1e30;3\n0;4\n5;5\n" }, options)).import;
		expect(done).toMatchObject({
			samples: 4,
			sensors: [{ from: "2024-01-01T00:00:00.000Z", to: "2024-01-01T00:09:00.000Z" }],
			problems: [{ reason: "left_out", phrase: { values: ["mixed.csv"] } }, { reason: "unordered" }],
		});
		expect((await server.history(done.sensors[0]!.sensor_id, "x"))!.v).toEqual([4, 1.25, 5, 2]);
	});

	it("stores nothing from a file that cannot be read completely, and names the cause", async () => {
		const before = await sensors();
		const broken = `${'<gpx><trk><trkseg><trkpt lat="1" lon="2"><time>2024-01-01T00:00:00Z</time></trkpt>'.repeat(1)}${'<trkpt lat="1" lon="2"/>'.repeat(20_000)}`;
		const answers = [
			await send({ "cut.gpx": broken }),
			await send({ "words.txt": "no numbers\nat all\n" }),
			await send({ "large.csv": table(200_000) }),
			await send({}),
			await send({ "a.csv": table(3) }, { zone: "Mars/Olympus" }),
		];
		expect(answers.map(({ error, status }) => [status, error.error])).toEqual([
			[422, "unreadable_file"],
			[422, "unreadable_file"],
			[413, "file_too_large"],
			[400, "bad_request"],
			[422, "invalid_zone"],
		]);
		expect(answers[0]!.error.message).toMatch(/cut\.gpx has an unclosed <trkseg> element.*truncated/);
		expect(await sensors()).toEqual(before);
		expect(readdirSync(path.join(server.dataDir, "imports"))).toEqual([]);
	});

	it("reports a lost database connection as an outage, and accepts the file afterwards", async () => {
		const before = await sensors();
		const files = { "interrupted.csv": table(17, 1.6e9) };
		await queryDatabase(
			server.dataDir,
			`create function disconnect() returns trigger language plpgsql
			as 'begin perform pg_terminate_backend(pg_backend_pid()); return new; end';
			create trigger disconnect before insert on imports for each row execute function disconnect()`,
		);
		const interrupted = await send(files);
		await queryDatabase(server.dataDir, "drop function disconnect cascade");

		expect([interrupted.status, interrupted.error.error]).toEqual([503, "storage_unavailable"]);
		expect(await sensors()).toEqual(before);
		expect((await send(files)).import).toMatchObject({ state: "done", samples: 18 });
	});

	it("leaves no data from a cancelled import", async () => {
		const before = await sensors();
		const cancelled = async (turn: number): Promise<Import> => {
			const form = new FormData();
			form.append("file", new Blob([table(60_000, 1.7e9 + turn)]), "long.csv");
			const begun = await server.request("/api/imports?wait=0", { method: "POST", body: form });
			const at = `/api/imports/${(begun.body as { import: Import }).import.id}`;
			const { import: ended } = (await server.request(at, { method: "DELETE" })).body as { import: Import };
			if (ended.state !== "done") return ended;
			// The import finished before the cancellation, so it remains until it is deleted.
			await server.request(`/api/sensors/${ended.sensors[0]!.sensor_id}`, { method: "DELETE" });
			return cancelled(turn + 1);
		};
		expect(await cancelled(0)).toMatchObject({ state: "cancelled", samples: 0, sensors: [] });
		expect(await sensors()).toEqual(before);
	});
});

describe("an imported ECG", () => {
	const START = 1.7e12;
	const recording = new URL(
		"../../../../packages/simulator/recordings/ecg/edb-e0103-250hz.csv.gz",
		import.meta.url,
	);
	/** 30 s at about 60 bpm. */
	const calm = gunzipSync(readFileSync(recording)).toString().split("\n", 7_500).map(Number);
	const valuesOf = async (sensor: string, attribute: string) =>
		((await server.history(sensor, attribute))?.v ?? []).filter((value) => value !== null) as number[];

	it("gets a heart rate and RR intervals, in any row order and never across a gap", async () => {
		const rows = calm.map((mv, n) => `${START + 4 * n + (n < 4_000 ? 0 : 700)},${mv}`).reverse();
		const file = { "calm.csv": `time,ecg\n${rows.join("\n")}` };
		const done = (await send(file, { sensor: "calm" })).import;
		expect(done.samples).toBe(7_500);
		const intervals = await valuesOf("calm", "ecg_rr");
		expect(intervals.length).toBeGreaterThan(15);
		expect(intervals.filter((ms) => ms < 850 || ms > 1_150)).toEqual([]);
		expect((await valuesOf("calm", "ecg_heartrate")).at(-1)).toBeCloseTo(60, -1);
		expect((await server.request("/api/sensors/calm")).body).toMatchObject({
			sensor: {
				attributes: expect.arrayContaining([
					expect.objectContaining({ attribute_id: "ecg", provenance: "replayed" }),
					expect.objectContaining({ attribute_id: "ecg_rr", provenance: "derived", derived_from: "ecg" }),
				]),
			},
		});

		await send(file, { sensor: "calm", zone: "Europe/Berlin" });
		expect(await valuesOf("calm", "ecg_rr")).toEqual(intervals);
		await server.request(`/api/sensors/calm/samples?from=${START + 16_000}`, { method: "DELETE" });
		expect((await valuesOf("calm", "ecg_rr")).length).toBeLessThan(intervals.length - 5);
		await server.request("/api/sensors/calm/restore", { method: "POST" });
		expect(await valuesOf("calm", "ecg_rr")).toEqual(intervals);
	});

	it("loses the beats after samples that are marked as missing, until that is undone", async () => {
		// The first code is at 5 s, and the second at 50 s.
		const rows = [...calm, ...calm].map(
			(mv, n) => `${START + 4 * n},${n === 1_250 || n === 12_500 ? 4.5 : mv}`,
		);
		await send({ "coded.csv": `time,ecg\n${rows.join("\n")}` }, { sensor: "coded" });
		const seconds = async (attribute: string) => {
			const { dt, t0 } = (await server.history("coded", attribute))!;
			return dt.map((ms) => (t0 + ms - START) / 1_000);
		};
		const beats = () => Promise.all(["ecg_rr", "ecg_heartrate"].map(seconds));
		const before = await beats();
		const remaining = before.map((all) => all.filter((s) => s < 5 || (s >= 20.001 && s < 50)));
		expect(remaining[0]!.length).toBeGreaterThan(20);
		expect(remaining[0]!.length).toBeLessThan(before[0]!.length - 15);
		await server.request("/api/sensors/coded/samples/missing", {
			method: "POST",
			headers: { "content-type": "application/json" },
			body: JSON.stringify({ attribute: "ecg", min: 4.5 }),
		});
		expect(await beats()).toEqual(remaining);
		await server.request("/api/sensors/coded/restore", { method: "POST" });
		expect(await beats()).toEqual(before);
	});

	it("loses its own derived signals when it is deleted, whatever the leads are called", async () => {
		const long = "ecg_".padEnd(62, "x");
		const leads = ["ecg", "ecg_2", long];
		const rows = calm.map((mv, n) => `${START + 4 * n},${mv},${mv},${mv}`);
		const signals = JSON.stringify(Object.fromEntries(leads.map((id) => [id, { type: "ecg", unit: "mV" }])));
		await send({ "leads.csv": `time,${leads}\n${rows.join("\n")}` }, { sensor: "leads", signals });
		const rates = ["ecg_heartrate", "ecg_2_heartrate", `${long.slice(0, 54)}_heartrate`];
		const remaining = () => Promise.all(rates.map(async (id) => (await valuesOf("leads", id)).length > 0));
		await server.request("/api/sensors/leads/samples?attribute=ecg", { method: "DELETE" });
		expect(await remaining()).toEqual([false, true, true]);
		await server.request(`/api/sensors/leads/samples?attribute=${long}`, { method: "DELETE" });
		expect(await remaining()).toEqual([false, true, false]);
	});

	it("keeps the file's heart rate, and its beats are replayed even at 4 kHz", async () => {
		const rows = Array.from({ length: 48_000 }, (_, n) => {
			const [before, after] = [calm[n >> 4]!, calm[(n >> 4) + 1]!];
			return `${(before + ((after - before) * (n % 16)) / 16).toFixed(3)},${n % 4_000 === 0 ? 99 : ""}`;
		});
		const done = await send({ "fast.csv": `ecg,hr\n${rows.join("\n")}` }, { sensor: "fast", rate: "4000" });
		expect(done.import.sensors[0]!.attributes.toSorted()).toEqual(["ecg", "ecg_rr", "hr"]);
		expect(new Set(await valuesOf("fast", "hr"))).toEqual(new Set([99]));
		expect((await valuesOf("fast", "ecg_rr")).at(-1)! / 1_000).toBeCloseTo(1, 0);
		const { body } = await server.request("/api/replays", {
			method: "POST",
			headers: { "content-type": "application/json" },
			body: JSON.stringify({ sensors: ["fast"] }),
		});
		const { id, sensors: played } = (body as { replay: { id: string; sensors: { sensor_id: string }[] } })
			.replay;
		const replayed = await server.request(`/api/sensors/${played[0]!.sensor_id}`);
		await server.request(`/api/replays/${id}`, { method: "DELETE" });
		expect(JSON.stringify(replayed.body)).toContain('"ecg_rr"');
	});
});

it("works from the command line", async () => {
	const file = path.join(server.dataDir, "belt.csv");
	writeFileSync(file, "time,hr\n2024-01-01 10:00:00,61\n2024-01-01 10:00:01,62\n");
	const output = await server.cli(
		"import",
		file,
		"--url",
		server.url,
		"--sensor",
		"belt",
		"--zone",
		"Europe/Berlin",
	);
	expect(output).toContain(
		`2 samples of belt.csv\n${server.url}/sensors/belt  hr  2024-01-01T09:00:00.000Z to 2024-01-01T09:00:01.000Z`,
	);
	expect((await server.history("belt", "hr"))!.v).toEqual([61, 62]);
});

/** Public files of every format with known content, which are not part of the project. */
const SAMPLES = findExternalData("formats");

it.skipIf(SAMPLES === undefined)("imports public recordings", async () => {
	const read = (name: string) => new Blob([readFileSync(path.join(SAMPLES!, name))]);
	const form = new FormData();
	for (const name of [
		"edf/short_psg.edf",
		"wfdb/100_3chan.dat",
		"wfdb/100_3chan.hea",
		"gpx/around-visnjan-with-car.gpx",
	])
		form.append("file", read(name), path.basename(name));
	const { body } = await server.request("/api/imports?wait=60", { method: "POST", body: form });
	const done = (body as { import: Import }).import;
	expect(done.samples).toBe(3 * 30_000 + 4 * 300 + 3 * 999 + 104);
	const find = (name: string) => done.sensors.find(({ sensor_name }) => sensor_name === name)!.sensor_id;
	const eeg = await server.history(find("short_psg"), "EEG_Fpz-Cz");
	expect(eeg).toMatchObject({ samples: 30_000, attribute_type: "eeg" });
	expect(done.sensors[1]).toMatchObject({
		from: "1989-04-24T16:13:00.000Z",
		to: "1989-04-24T16:17:59.990Z",
	});
	const track = await server.history(find("around-visnjan-with-car"), "Position");
	expect(track!.samples).toBe(104);
	expect(track!.v.slice(0, 2)).toEqual([45.273518851, 13.7142099626]);
});
