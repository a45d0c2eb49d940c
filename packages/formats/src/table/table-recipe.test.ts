import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { surveyFiles } from "../open/survey.ts";
import type { Recipe } from "../recipe/recipe.ts";
import { fileOf, NOW, readAll } from "../testing/read-all.ts";

type Choices = Omit<Recipe, "version">;

const T = 1_700_000_000;

const read = (text: string, choices: Choices = {}) =>
	readAll([fileOf("t.csv", text)], { recipe: { version: 1, ...choices } });

async function valuesOf(text: string, choices?: Choices) {
	const { signals } = await read(text, choices);
	return Object.fromEntries(signals.map(({ signal, values }) => [signal.name, values]));
}

const column = (title: string, cells: readonly unknown[]): string =>
	`time;${title}\n${cells.map((cell, at) => `${T + at};${cell}`).join("\n")}`;

describe("the time", () => {
	it.each<[string, Recipe["time"]]>([
		["time,x\n23.06.14 06:30,1", { format: "ymd" }],
		["Time,Date,x\n06:30:00,23/06/14,1", { format: "ymd" }],
		["Time,Date,x\n06:30:00,06/14/2023,1", { format: "mdy" }],
		["when,x\n2023年6月14日 6時30分,1", { fields: ["when"], format: "ymd" }],
		["a,b,x\n140623,63000,1", { fields: ["a", "b"], format: "dmy" }],
		["d,m,y,h,n,x\n14,6,2023,6,30,1", { fields: ["d", "m", "y", "h", "n"], format: "dmy" }],
		["time,x\n23/06/14 1:30 PM +07:00,1", { format: "ymd" }],
		["time,sent,x\n1700000000,1686724200,1", { fields: ["sent"] }],
		["n,x\n/Date(1686724200000+0200)/,1", { fields: ["n"], format: "unix" }],
		["n,x\n740039400,1", { fields: ["n"], format: "unix2000" }],
		["time,tz,x\n2023-06-14 08:30,Europe/Berlin,1", { zone_field: "tz" }],
		["time,tz,x\n2023-06-14 08:30,UTC+0200,1", { zone_field: "tz" }],
		["time,x\n08:30:00,1", { format: "clock", zone: "Europe/Berlin", start: Date.UTC(2023, 5, 14, 12) }],
		["time,x\n03:15:00,1", { format: "elapsed", start: Date.UTC(2023, 5, 14, 3, 15) }],
		["time,x\n1700000000,1", { fields: [], rate_hz: 1, start: Date.UTC(2023, 5, 14, 6, 30) }],
		["time,x\n06:30:00,1", { start: Date.UTC(2023, 5, 14, 6, 30) }],
		["time,x\n08:30:00,1", { start: Date.UTC(2023, 5, 13, 22) }],
		["Time (UTC+5:30),x\n2023-06-14 12:00,1", {}],
		["Time (Europe/Berlin),x\n2023-06-14 08:30,1", {}],
		["Time [CEST],x\n2023-06-14 08:30,1", {}],
		["time_utc-4,x\n2023-06-14 02:30,1", {}],
		["Time (CET),x\n2023-06-14 08:30,1", { zone: "Europe/Berlin" }],
		["time,tz,x\n2023-06-14 08:30,EST,1", { zone: "Europe/Berlin" }],
		["time,tz,x\n2023-06-14 08:30,CET,1", { zone_field: "tz" }],
		["time,tz,x\n2023-06-14 01:30,Etc/GMT+5,1", { zone_field: "tz" }],
		["time,tz,x\n2023-06-13 23:30,PDT,1", { zone_field: "tz" }],
		["time,tz,x\n2023-06-14 05:30,Mars,1\n2023-06-14 06:30,UTC,1", { zone_field: "tz" }],
		["t,from,x\n1800,2023-06-14T06:00Z,1", { fields: ["t"], format: "elapsed", start_field: "from" }],
		["time,x\n23-06-14 06:30,1\n23-06-14 18:30,1\n23-06-15 06:30,1", {}],
		['{"time":"2023-06-14T08:30:00","x":1}', { zone: "Europe/Berlin" }],
	])("of %j with %j", async (text, time) => {
		const { signals } = await read(text, { time });
		expect(new Date(signals[0]!.times[0]!).toISOString()).toBe("2023-06-14T06:30:00.000Z");
	});
});

describe("the rows and columns", () => {
	const tables = `time,a\n${T},1\n\ntime,b\n${[2, 3, 4, 5].map((value) => `${T + value},${value}`).join("\n")}`;

	it.each<[string, Choices, object]>([
		[tables, {}, { b: [2, 3, 4, 5] }],
		[tables, { rows: { header_line: 1, last_line: 2 } }, { a: [1] }],
		[tables, { rows: { header_line: 4, first_line: 7 } }, { b: [4, 5] }],
		[`time~a\n${T}~1,5`, { rows: { delimiter: "~", decimal: "," } }, { a: [1.5] }],
		[column("k;v", ["a;1", "b;2"]), { rows: { name_field: "k" } }, { a: [1], b: [2] }],
		[column("k;v", ["a;1", "b;2"]), { rows: { filter: { field: "k", equals: "b" } } }, { k: ["b"], v: [2] }],
		[column("d", ["a=1 b=-2", "a=3 b=4"]), { rows: { split: "d" } }, { a: [1, 3], b: [-2, 4] }],
		[column("d", ["a=1,s=on", "a=n/a,s=off"]), { rows: { split: "d" } }, { a: [1], s: ["on", "off"] }],
		[column("d", ["a=1,surname=Lee,token=abc"]), { rows: { split: "d" } }, { a: [1] }],
		[
			"d,k\nt=1700000000 a=1,x",
			{ rows: { delimiter: ",", split: "d" }, time: { fields: ["t"] } },
			{ a: [1], k: ["x"] },
		],
		[column("d", ["got 72 beats, 98 %"]), { rows: { split: "d" } }, { "d 1": [72], "d 2": [98] }],
		[column("d;e", ["a=1;b=2", "c=3;b=4"]), { rows: { split: ["d", "e"] } }, { a: [1], b: [2, 4], c: [3] }],
		[
			"up a=1\nup a=2",
			{ rows: { delimiter: "|", header_line: 0, split: "#1" }, time: { rate_hz: 1 } },
			{ a: [1, 2] },
		],
		[column("g", ["Low", "5,5"]), { columns: { g: { states: { low: 2 } } } }, { g: [2, 5.5] }],
		[column("g", [235, -1]), { columns: { g: { factor: 0.1, missing: [-1] } } }, { g: [23.5, Number.NaN] }],
		[column("g", ["about 7 steps"]), { columns: { g: { type: "numeric" } } }, { g: [7] }],
		[`${T},1\n${T + 1},2`, { columns: { "#2": { offset: 1 } } }, { "t 2": [2, 3] }],
		[column("co2", [950, "1.020", 980]), {}, { co2: [950, 1_020, 980] }],
		[column("v", [999, "1.020", 999]), {}, { v: [999, 1.02, 999] }],
		[column("spo2", [97, 255, 96]), {}, { spo2: [97, Number.NaN, 96] }],
		[column("spo2", [97, 255, 96]), { columns: { spo2: { missing: [] } } }, { spo2: [97, 255, 96] }],
		[column("temperature [°C]", [20, 254, 255]), {}, { temperature: [20, 254, 255] }],
		[
			`{"a":[{"x":1}],"b":{"${T}":{"y":2}}}`,
			{ rows: { path: "$.b[*]" }, time: { fields: ["key"] } },
			{ y: [2] },
		],
		[`[{"time":${T},"r":[{"y":2}]}]`, { rows: { path: "$[*].r" } }, { y: [2] }],
	])("of %j with %j", async (text, choices, expected) => {
		expect(await valuesOf(text, choices)).toEqual(expected);
	});

	it.each<[string, string, Choices]>([
		["stored as text", column("g", ["about 7 steps"]), { columns: { g: { type: "numeric" } } }],
		["stored as text", `${T};a=1 b=2`, { rows: { split: "#2" } }],
		["stored whole", column("g", ["[1,2,3]", "[4,5,6]"]), { rows: { split: "g" } }],
	])("previews the note %j for %j until it is corrected", async (note, text, correction) => {
		const notesWith = async (choices: Choices): Promise<string> => {
			const recipe: Recipe = { version: 1, ...choices, rows: { delimiter: ";", ...choices.rows } };
			const { notes } = await surveyFiles([fileOf("t.csv", text)], { recipe }, NOW);
			return notes.map(({ message }) => message).join();
		};
		expect(await notesWith({})).toContain(note);
		expect(await notesWith(correction)).not.toContain(note);
	});

	it("does not assume a zone if the header states UTC", async () => {
		const { notes } = await surveyFiles([fileOf("t.csv", "Time (UTC),x\n2023-06-14 06:30,1")], {}, NOW);
		expect(notes.map(({ reason }) => reason)).not.toContain("zone_assumed");
	});

	it("separates and joins sensors", async () => {
		const sensors = async (title: string, field: string | null) => {
			const { signals } = await read(column(`${title};x`, ["a;1", "b;2"]), { sensor: { field } });
			return new Set(signals.map(({ signal }) => signal.device?.name));
		};
		expect(await sensors("cage", "cage")).toEqual(new Set(["t a", "t b"]));
		expect(await sensors("subject", null)).toEqual(new Set([undefined]));
	});

	it("reads a label that first occurs late in a log", async () => {
		const lines = Array.from({ length: 2_500 }, (_, at) => `${T + at} a: 1${at === 2_400 ? ", b: 2 V" : ""}`);
		const { signals } = await read(lines.join("\n"));
		expect(signals[0]!.values).toHaveLength(2_500);
		expect(signals[1]).toMatchObject({
			signal: { name: "b", unit: "V" },
			times: [(T + 2_400) * 1_000],
			values: [2],
		});
	});

	it("gives a result or an explanation for any recipe", async () => {
		const field = fc.constantFrom("time", "a", "b", "#1");
		const line = fc.integer({ min: 1, max: 9 });
		const some = <T>(model: { [Key in keyof T]: fc.Arbitrary<T[Key]> }) =>
			fc
				.tuple(fc.record(model), fc.subarray(Object.keys(model), { maxLength: 2 }))
				.map(([all, keys]) => Object.fromEntries(keys.map((key) => [key, all[key as keyof T]])));
		const choices = fc.record({
			rows: some({
				delimiter: fc.constantFrom(...',; "1'),
				header_line: fc.nat(9),
				first_line: line,
				last_line: line,
				path: fc.constantFrom("$", "$[*].a", "$[0][*]"),
				split: field,
				name_field: field,
				value_field: field,
			}),
			time: some({
				fields: fc.array(field, { maxLength: 3 }),
				format: fc.constantFrom("ymd", "mdy", "clock", "unix", "elapsed", "spreadsheet"),
				zone: fc.constant("Asia/Tokyo"),
				zone_field: field,
				rate_hz: line,
				start: line,
			}),
			sensor: some({ field, id: field }),
		});
		const texts = fc.constantFrom(
			tables,
			"time,a,b\n10:00,x=1,2\n,,\n10:01,,3",
			`[{"time":${T},"a":[1],"b":2}]`,
			"a: 1, b: 2\n".repeat(9),
		);
		await fc.assert(
			fc.property(texts, choices, async (text, chosen) => {
				const { problem, signals } = await surveyFiles(
					[fileOf("t.csv", text)],
					{ recipe: { version: 1, ...chosen } },
					NOW,
				);
				expect(problem !== null || signals.every(({ times }) => times.every(Number.isFinite))).toBe(true);
			}),
		);
	});

	it("keeps the untitled columns of several files apart", async () => {
		const files = ["a.csv", "b.csv"].map((name) => fileOf(name, `${T},1\n${T + 1},2`));
		expect((await surveyFiles(files, {}, NOW)).signals.map(({ field }) => field)).toEqual(["a 2", "b 2"]);
	});

	it("names a missing column, and still previews the source", async () => {
		const recipe: Recipe = { version: 1, time: { fields: ["when"] } };
		const { problem, table } = await surveyFiles([fileOf("t.csv", "a,b\n1,2")], { recipe }, NOW);
		expect(problem).toContain('no column "when"');
		expect(table).toEqual({ fields: ["a", "b"], lines: ["a,b", "1,2"] });
	});
});
