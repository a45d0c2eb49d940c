import { describe, expect, it } from "vitest";
import { readTable } from "../message/table-text.ts";
import { openRecordings } from "../open/open-recordings.ts";
import { surveyFiles } from "../open/survey.ts";
import { Reading, type ReadOptions } from "../recording/recording.ts";
import { fileOf, NOW, readAll } from "../testing/read-all.ts";
import { MAX_IMPORTED_SIGNALS } from "./signal-limit.ts";

const range = <T>(count: number, item: (index: number) => T): T[] =>
	Array.from({ length: count }, (_, index) => item(index));

const at = (minute: number): string => `2025-06-21 08:${String(minute).padStart(2, "0")}:00`;

/** Returns the unit and the values of each signal, and the notes. */
async function read(lines: readonly string[], options: ReadOptions = {}) {
	const { messages, signals } = await readAll([fileOf("log.csv", lines.join("\n"))], {
		zone: "UTC",
		...options,
	});
	const named = signals.map(({ signal, values }) => [signal.name, [signal.unit, ...values]]);
	return { messages, signals: Object.fromEntries(named) };
}

/** Returns the unit of each signal that a file adds to a sensor with these signals and units. */
async function continued(lines: readonly string[], units: Record<string, string | null>) {
	const reading = new Reading(NOW, {});
	reading.stored = new Map(Object.entries(units).map(([id, unit]) => [id, { type: "other_number", unit }]));
	const [recording] = await openRecordings([fileOf("log.csv", lines.join("\n"))], {});
	const blocks = await Array.fromAsync(recording!.read(reading));
	return Object.fromEntries(blocks.map(({ signal }) => [signal.name, signal.unit]));
}

describe("a header that starts with #", () => {
	const rows = range(3, (n) => `${n + 1},${at(n)},1${n}.5,`);
	const header = "#,Date-Time (UTC),Ch:1 - Level (cm),End of File";

	it.each([
		["alone", [header, ...rows]],
		["below a comment", ["# pond", header, "", ...rows]],
		["with semicolons", [header, ...rows].map((line) => line.replaceAll(",", ";"))],
		["with tabs", [header, ...rows].map((line) => line.replaceAll(",", "\t"))],
		["before each row", rows.flatMap((row) => [header, row])],
	])("names the columns %s", async (_, lines) => {
		expect((await read(lines)).signals["Ch:1 - Level"]).toEqual(["cm", 10.5, 11.5, 12.5]);
	});

	it.each(["#,,,", "# pond, north, 2025, cm", "#,site,17,north"])(
		"is not the comment %s",
		async (comment) => {
			expect(Object.keys((await read([comment, ...rows])).signals)).toEqual(["log", "log 3"]);
		},
	);

	it("stays a comment for a recipe that numbers the columns", async () => {
		const { signals } = await read([header, ...rows], { recipe: { version: 1, time: { fields: ["#2"] } } });
		expect(Object.keys(signals)).toEqual(["log", "log 3"]);
	});

	it("stays a comment for a sensor whose signals are named after the file", async () => {
		expect(await continued([header, ...rows], { log_3: null })).toEqual({ log: null, "log 3": null });
		expect(await continued([header, ...rows], { log: null })).toHaveProperty(["Ch:1 - Level"], "cm");
	});

	it("names the fields of a message", () => {
		expect(readTable([header, ...rows].join("\n"))?.rows[0]).toMatchObject({
			"Ch:1 - Level": { value: 10.5, unit: "cm" },
		});
	});
});

describe("a short table below many settings", () => {
	const table = ["time,level,flow", "s,cm,l/min", ...range(4, (n) => `${30 * n},${n}.5,7`)];

	it.each<[string, (index: number) => string, number]>([
		["pairs", (n) => `Setting ${n},${n}.25`, 40],
		["rows as wide as the table", (n) => `Setting ${n},${n}.25,V`, 40],
		["wider rows with tabs", (n) => `SETTING${n}\tQUANT\t${n}.25\tGain ${n} (V)`, 150],
		["assignments", (n) => `gain_${n}=${n}`, 600],
		["labels with colons", (n) => `Gain ${n}: ${n}`, 600],
	])("is read if they are %s", async (_, setting, count) => {
		const { signals } = await read([...range(count, setting), ...table]);
		expect(signals).toMatchObject({ level: ["cm", 0.5, 1.5, 2.5, 3.5] });
		expect(Object.keys(signals)).toEqual(["level", "flow"]);
	});

	it("uses the rate among them, and reports the header's line", async () => {
		const settings = ["Sample rate,2", ...range(40, (n) => `Setting ${n},${n}`)];
		const { messages, signals } = await read([...settings, "a,b,c", "1,2,3", "4,5,6"]);
		expect(signals.c).toEqual([null, 3, 6]);
		expect(messages).toContain("above the header in line 42");
	});

	it("does not replace rows that have names and dates", async () => {
		const rows = range(20, (n) => `visit${n},${at(n)},${n}`);
		expect((await read(["id,when,score", ...rows, "mean,sd", "9.5,5.9"])).signals.score).toHaveLength(21);
	});

	it("is rejected with advice on the header line if it is not found", async () => {
		const settings = range(1_200, (n) => `Setting ${n},${n}`);
		await expect(read([...settings, ...table])).rejects.toThrow("header line");
	});
});

describe("a header that is repeated", () => {
	const rows = range(3, (n) => `${at(n)},${n}.5,on`);

	it.each([
		["alone", ["time,level,pump"], null],
		["with its units", ["time,level,pump", "-,cm,-"], "cm"],
	])("is skipped %s", async (_, header, unit) => {
		const { messages, signals } = await read(rows.flatMap((row) => [...header, row]));
		expect(signals).toEqual({ level: [unit, 0.5, 1.5, 2.5], pump: [null, "on", "on", "on"] });
		expect(messages).not.toContain("skipped");
	});

	it("takes no sample's place in a table with a rate", async () => {
		const { signals } = await readAll([fileOf("a.csv", "a,b\n1,2\na,b\n3,4")], { rateHz: 1, startMs: 0 });
		expect(signals[0]!.times).toEqual([0, 1_000]);
	});

	it("is reported if its last titles differ", async () => {
		const lines = range(3, (n) => [`Id,From,Hours,"${n + 1}:00"`, `${n + 70},${at(n)},7.${n},0.1`]).flat();
		const { messages, signals } = await read(lines);
		expect(signals.Hours).toEqual([null, 7, 7.1, 7.2]);
		expect(messages).toContain("other titles after column 3");
	});

	it("is still reported as an invalid row if it has other names", async () => {
		const { messages } = await read(["time,level,pump", ...rows, ...rows, "time,flow,pump"]);
		expect(messages).toContain("line 8");
	});

	it("is skipped in a message", () => {
		const text = "a,b\n1,2\na,b\n3,4";
		expect(readTable(text)?.rows).toEqual([
			{ a: 1, b: 2 },
			{ a: 3, b: 4 },
		]);
	});
});

describe("a column of units", () => {
	const rows = range(3, (n) => [`${at(n)},Probe,4${n},°F`, `${at(n)},Supply,${n},V`]).flat();

	it.each([
		"time,signal,value,Units",
		"time,signal,value,UOM",
		"time,signal,value,Unit of measure",
		"time,Description,Data,Units",
	])("applies to each row's signal in %s", async (header) => {
		expect((await read([header, ...rows])).signals).toEqual({
			Probe: ["°F", 40, 41, 42],
			Supply: ["V", 0, 1, 2],
		});
	});

	it("does not end the imports into a sensor that was created without it", async () => {
		const lines = ["time,signal,value,Units", ...rows];
		expect(await continued(lines, { Supply: "mV" })).toMatchObject({ Supply: "V" });
		expect(await continued(lines, { Supply: "%" })).not.toMatchObject({ Supply: "V" });
		expect(await continued(["time,Description,Data,Units", ...rows], { Units: null })).toHaveProperty("Data");
	});

	it("is not a column of amounts", async () => {
		const { signals } = await read(["time,signal,value,Units", ...range(3, (n) => `${at(n)},dose,${n},4`)]);
		expect(signals).toEqual({ dose: [null, 0, 1, 2] });
	});
});

describe("the limit of signals", () => {
	const tableOf = (cells: readonly string[]) =>
		fileOf("wide.csv", `time,${cells.map((_, n) => `c${n}`)}\n${at(0)},${cells}\n${at(1)},${cells}`);

	it("is checked before a sample is read", async () => {
		const { problem, signals } = await surveyFiles(
			[tableOf(range(MAX_IMPORTED_SIGNALS + 1, String))],
			{},
			NOW,
		);
		expect(problem).toContain("more than 10000 signals");
		expect(signals).toEqual([]);
	});

	it("does not count empty columns", async () => {
		const cells = range(MAX_IMPORTED_SIGNALS + 1, (n) => (n < 3 ? "1" : ""));
		expect((await readAll([tableOf(cells)])).signals).toHaveLength(3);
	});
});
