import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { surveyFiles } from "../open/survey.ts";
import { fileOf, NOW, readAll } from "../testing/read-all.ts";

const AT = Date.UTC(2024, 0, 13, 10);
/** On 2 January 1970, the assumed start of an undated table is 0. */
async function read(lines: readonly string[], options = {}) {
	const { notes, signals } = await readAll(
		[fileOf("t.csv", lines.join("\n"))],
		{ zone: "UTC", ...options },
		86_400_000,
	);
	return { signals, notes: notes.filter((reason) => reason !== "start_assumed") };
}
const column = (title: string, cells: readonly unknown[], options = {}) =>
	read([`${title};temperature`, ...cells.map((cell) => `${cell};1`)], options);
const timesOf = async (...args: Parameters<typeof column>) => (await column(...args)).signals[0]!.times;
/** Returns rows that are one second apart. */
const rows = (cells: readonly unknown[]) => cells.map((cell, row) => `${AT / 1_000 + row};${cell}`);
const valuesOf = async (cells: readonly unknown[], options = {}) =>
	(await read(["time;x", ...rows(cells)], options)).signals[0]!.values;
/** Returns more rows than layout detection samples. */
const many = (cell: string): string[] => Array(1_200).fill(cell);

describe("times", () => {
	it.each([
		["time_ms", [0, 1, 2], [0, 1, 2]],
		["time_s", [0, 10, 20], [0, 10_000, 20_000]],
		["seconds_elapsed", [0, 10], [0, 10_000]],
		["timeUs", [0, 500], [0, 0.5]],
		["millis", [30_000, 30_001], [30_000, 30_001]],
		["time [ms]", [400_000_000, 400_000_010], [400_000_000, 400_000_010]],
		["time", ["59:59.5", "00:00.5"], [3_599_500, 3_600_500]],
		["time", [20240113100000, 20240113100100], [AT, AT + 60_000]],
		["date", [20240131, 20240201], [Date.UTC(2024, 0, 31), Date.UTC(2024, 1, 1)]],
		["date", ["31.12.99", "01.01.00"], [Date.UTC(1999, 11, 31), Date.UTC(2000, 0, 1)]],
		["time", ["2024-01-13T10:00:00,25Z"], [AT + 250]],
		["time", ["2024/1/13 10:00"], [AT]],
		["time", ["2024-01-13 10:00:00 PM"], [AT + 43_200_000]],
	])("%s: %j", async (title, cells, times) => {
		expect(await column(title, cells)).toMatchObject({ notes: [], signals: [{ times }] });
	});

	it.each([
		[[0, 20], [0, 20], "s", [0, 20_000]],
		[[0, 10], [0, 10_000], "ms", [0, 10]],
		[[30_000, 30_020], [30_000, 30_020], "us", [30, 30.02]],
		[["00:59", "01:00"], [3_540_000, 3_600_000], "s", [59_000, 60_000]],
	])(
		"%j get a guessed unit and a note, unless the unit is specified",
		async (cells, guessed, timeUnit, times) => {
			expect(await column("time", cells)).toMatchObject({
				notes: ["time_unit_assumed"],
				signals: [{ times: guessed }],
			});
			expect(await column("time", cells, { timeUnit })).toMatchObject({ notes: [], signals: [{ times }] });
		},
	);

	it.each([
		["Europe/Berlin", "2024-10-26T22:00Z"],
		["America/New_York", "2024-11-03T03:00Z"],
		["Australia/Lord_Howe", "2024-04-06T12:00Z"],
	])("distinguish the repeated hour in %s, in ascending or descending row order", async (zone, evening) => {
		const night = Array.from({ length: 40 }, (_, step) => Date.parse(evening) + step * 600_000);
		for (const times of [night, night.toReversed()]) {
			const cells = times.map((time) => new Date(time).toLocaleString("sv", { timeZone: zone }));
			expect(await timesOf("time", cells, { zone })).toEqual(times);
		}
	});

	it("need the date order for an ambiguous start above the table", async () => {
		const lines = ["Start time: 03/04/2024 10:00:00 PM", "time_s,x", "0,1", "1,2"];
		await expect(read(lines)).rejects.toMatchObject({ details: { needs: "date_order" } });
		const start = Date.UTC(2024, 3, 3, 22);
		expect((await read(lines, { dateOrder: "day" })).signals).toMatchObject([
			{ times: [start, start + 1_000] },
		]);
	});

	it("support AM and PM in a separate time column, and respect the date order option", async () => {
		const lines = ["Date;Time;x", "01/02/2024;10:00:00 PM;1"];
		await expect(read(lines)).rejects.toMatchObject({ details: { needs: "date_order" } });
		expect(await read(lines, { dateOrder: "month" })).toMatchObject({
			signals: [{ times: [Date.UTC(2024, 0, 2, 22)] }],
		});
		expect(await read(lines, { dateOrder: "day" })).toMatchObject({
			notes: [],
			signals: [{ times: [Date.UTC(2024, 1, 1, 22)] }],
		});
	});

	it.each([
		["2024-01-13 11:00:0", "time"],
		["2024-01-13 11:00:0", "2024-01-1"],
		["2024-01-13 11:00:0", "0000-00-00 00:00:00"],
		["2024-01-13 11:00:0", "2024-02-30 11:00:00"],
		["13 Jan 2024 11:00:0", "reboot"],
		["170514000", "0"],
	])("like %s… skip only the row with %s", async (begin, wrong) => {
		const cells = [0, 1, 2, 3].map((second) => begin + second).toSpliced(2, 0, wrong);
		expect(await column("time", cells, { zone: "Europe/Berlin" })).toMatchObject({
			notes: ["value_unreadable"],
			signals: [{ times: [AT, AT + 1_000, AT + 2_000, AT + 3_000] }],
		});
	});

	it("are parsed identically in every notation and at any spacing", async () => {
		const notations = [
			(ms: number) => new Date(ms).toISOString(),
			(ms: number) => new Date(ms + 19_800_000).toISOString().replace("Z", "+05:30"),
			(ms: number) => new Date(ms).toISOString().replace(/(\d+)-(\d+)-(\d+)T(.*)\.(\d+)Z/, "$3.$2.$1 $4,$5"),
			(ms: number) => new Date(ms).toISOString().replace(/T(.*)\.(\d+)Z/, " $1:$2"),
		];
		const steps = fc.uniqueArray(fc.oneof(fc.nat(90_000), fc.nat()), { minLength: 1 });
		await fc.assert(
			fc.property(steps, fc.constantFrom(...notations), async (offsets, write) => {
				const times = offsets.map((offset) => AT + offset);
				expect(await timesOf("time", times.map(write))).toEqual(times);
			}),
		);
	});
});

describe("numbers", () => {
	const texts = fc.array(fc.stringMatching(/^-?\d{1,18}(\.\d{1,18})?(e-?\d)?$/), { minLength: 1 });

	it("match JavaScript's parsing, with either decimal separator", async () => {
		await fc.assert(
			fc.property(texts, async (cells) => {
				expect(await valuesOf(cells, { decimal: "point" })).toEqual(cells.map(Number));
				const german = cells.map((cell) => cell.replace(".", ","));
				expect(await valuesOf(german, { decimal: "comma" })).toEqual(cells.map(Number));
			}),
		);
	});

	it("have a decimal point by default, unless every point can separate thousands", async () => {
		const isAmbiguous = (cells) =>
			cells.filter((cell) => cell.includes(".")).every((cell) => /^-?[1-9]\d{0,2}\.\d{3}$/.test(cell));
		await fc.assert(
			fc.property(texts, async (cells) => {
				const { signals, notes } = await read(["time;x", ...rows(cells)]);
				if (isAmbiguous(cells) && notes.includes("decimal_assumed")) return;
				expect(signals[0]!.values).toEqual(cells.map(Number));
			}),
		);
	});

	it("report a point that was read as a thousands separator", async () => {
		const { signals, notes } = await read(["time;x", ...rows(["0", "8000", "6.000"])]);
		expect(signals[0]!.values).toEqual([0, 8_000, 6_000]);
		expect(notes).toContain("decimal_assumed");
	});

	it("may reveal their decimal separator late in the file", async () => {
		expect((await valuesOf([...many("0"), "0,125", "1,250"])).slice(-2)).toEqual([0.125, 1.25]);
		expect((await valuesOf([...many("0"), "0.5", "1,250"])).slice(-2)).toEqual([0.5, 1_250]);
		await expect(valuesOf([...many("0"), "1,250"])).rejects.toMatchObject({ details: { needs: "decimal" } });
	});

	it("use the decimal separator from the options", async () => {
		expect(await valuesOf(["1,250"], { decimal: "comma" })).toEqual([1.25]);
		expect(await valuesOf(["1,250"], { decimal: "point" })).toEqual([1_250]);
		expect(await valuesOf(["1.250", "0.125"], { decimal: "comma" })).toEqual([1_250, 0.125]);
	});
});

describe("rows", () => {
	it("continue after a quote inside a text or a comment", async () => {
		const texts = ['5" pipe', "b", "c"];
		expect(await valuesOf(texts)).toEqual(texts);
		const { signals } = await read(["time;x", ...rows([1, 2, 3, 4]).toSpliced(1, 0, '# a;"b')]);
		expect(signals[0]!.values).toEqual([1, 2, 3, 4]);
	});

	it("are rejected when a quoted cell is never closed", async () => {
		await expect(valuesOf(["a", '"b', "c"])).rejects.toThrow("an unclosed quote in line 3");
	});

	it("with the name Max are not treated as a summary", async () => {
		const { signals } = await read(["who;time;x", ...rows([1, 2]).map((row) => `Max;${row}`)]);
		expect(signals.map(({ values }) => values)).toEqual([
			["Max", "Max"],
			[1, 2],
		]);
	});

	it("become one sensor per study participant", async () => {
		const { signals } = await read(["participant;time_s;hr", "P1;0;60", "P1;1;61", "P2;0;80", "P2;1;81"]);
		expect(signals.filter(({ signal }) => signal.name === "hr")).toMatchObject([
			{ signal: { device: { name: "t P1" } }, times: [0, 1_000], values: [60, 61] },
			{ signal: { device: { name: "t P2" } }, times: [0, 1_000], values: [80, 81] },
		]);
	});

	it("below the header RR are beat-to-beat intervals", async () => {
		expect((await read(["RR (ms)", "800", "810"])).signals).toMatchObject([{ times: [800, 1_610] }]);
	});

	it("with more columns than a spreadsheet allows are rejected", async () => {
		await expect(read([`1${";1".repeat(20_000)}`, "1;1"])).rejects.toThrow("more than 16384 columns");
	});

	it("may have numbers as headers", async () => {
		const { notes, signals } = await read(["time;660;940", ...rows(["1;2", "3;4"])]);
		expect([notes, signals.map(({ signal }) => signal.name)]).toEqual([[], ["660", "940"]]);
	});

	it("may follow any number of comments", async () => {
		expect((await read([...many("# note"), "time;x", ...rows([7])])).signals[0]!.values).toEqual([7]);
	});

	it("keep the markers and numbers of columns that start empty", async () => {
		const { signals } = await read(["time;x;marker;y", ...rows([...many("1;;"), "1;eyes closed;5"])]);
		expect(signals.slice(1).map(({ values }) => values)).toEqual([["eyes closed"], [5]]);
	});

	it("from Home Assistant's history become one signal per entity", async () => {
		const states = ["sensor.a,21.5", "light.b,unavailable", "light.b,on", "sensor.a,22"];
		const lines = states.map((state, row) => `${state},2024-01-13T10:00:0${row}.000Z`);
		const { signals } = await read(["entity_id,state,last_changed", ...lines]);
		expect(signals.map(({ signal, values }) => [signal.name, values])).toEqual([
			["sensor.a", [21.5, 22]],
			["light.b", ["on"]],
		]);
	});

	it("include sparse signals in the preview of a large file", async () => {
		const text = ["time;ecg;battery", ...rows(["1;80", ...Array(200_000).fill("1;")])].join("\n");
		const { recordings } = await surveyFiles([fileOf("t.csv", text, text.length)], {}, NOW);
		expect(recordings[0]!.signals.map(({ name }) => name)).toEqual(["ecg", "battery"]);
	});
});
