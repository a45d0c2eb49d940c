import { describe, expect, it } from "vitest";
import { surveyFiles } from "../open/survey.ts";
import type { ReadOptions } from "../recording/recording.ts";
import { fileOf, NOW, readAll } from "../testing/read-all.ts";

const START_S = 1_750_000_000;

const range = <T>(count: number, item: (index: number) => T): T[] =>
	Array.from({ length: count }, (_, index) => item(index));

/** Returns the unit and the values of each signal, the times of the first, and the notes. */
async function read(lines: readonly string[], options: ReadOptions = {}) {
	const { messages, signals } = await readAll([fileOf("log.csv", lines.join("\n"))], options);
	const named = signals.map(({ signal, values }) => [signal.name, [signal.unit, ...values]]);
	return { messages, signals: Object.fromEntries(named), times: signals[0].times };
}

const dated = (header: string, ...rows: string[]): string[] => [
	`timestamp,${header}`,
	...rows.map((row, at) => `${START_S + at},${row}`),
];

describe("a unit", () => {
	it("is never an index in brackets", async () => {
		const { signals } = await read(dated("q[0],q[1],v[x],d [mm]", "5,6,7,8"));
		expect(signals).toEqual({ q: [null, 5], "q 2": [null, 6], v: [null, 7], d: ["mm", 8] });
	});

	it.each([
		[['"TS","RN","",""', '"","","Smp","Min"'], null],
		[['"TS","","",""', '"","","Avg","Max"'], null],
		[['"","","Smp","Smp"'], null],
		[['"TS","RN","cm","cm"', '"","","Smp","Min"'], "cm"],
	])("is never a logger's word, as in %j", async (rows, unit) => {
		const { signals } = await read(['"TIMESTAMP","RECORD","a","b"', ...rows, '"2025-06-01 10:00:00",1,2,3']);
		expect(signals).toEqual({ RECORD: [null, 1], a: [unit, 2], b: [unit, 3] });
	});

	it.each([
		["gap", "2 cm", "5 mm"],
		["gap [cm]", "2", "5 mm"],
		["gap,gap_unit", "2,cm", "5,mm"],
		["name,value,unit", "gap,2,cm", "gap,5,mm"],
	])("that changes below %s is converted", async (header, ...rows) => {
		expect((await read(dated(header, ...rows))).signals.gap).toEqual(["cm", 2, 0.5]);
	});

	it("that cannot be converted gets a signal of its own in a long table", async () => {
		const { messages, signals } = await read(dated("name,value,unit", "fuel,2,L", "fuel,3,gal", "fuel,4,l"));
		expect(signals).toEqual({ fuel: ["L", 2, 4], "fuel in gal": ["gal", 3] });
		expect(messages).toContain('were stored in "fuel in gal"');
	});
});

describe("a position", () => {
	it.each([
		["lat,lon,altitude(feet)", "10,20,1000"],
		["lat [°N],lon [°E],alt [ft MSL]", "10,20,1000"],
		["lat,lon,alt", "10,20,1000 ft"],
		["lat [rad],lon [rad],alt [km]", `${Math.PI / 18},${Math.PI / 9},0.3048`],
	])("is converted from %s", async (header, row) => {
		expect((await read(dated(header, row))).signals).toEqual({ position: [null, 10, 20, 304.8] });
	});

	it("leaves out an altitude that cannot be converted", async () => {
		const { signals } = await read(dated("lat,lon,alt [hPa]", "10,20,30"));
		expect(signals).toEqual({ position: [null, 10, 20], alt: ["hPa", 30] });
	});

	it("is stored as numbers if it is out of range, until the recipe has factors", async () => {
		const lines = dated("lat,lon", "0,0", "105000000,205000000");
		const { messages, signals } = await read(lines);
		expect(signals).toEqual({ lat: [null, 0, 105e6], lon: [null, 0, 205e6] });
		expect(messages).toContain("are not in degrees");
		const columns = { lat: { factor: 1e-7 }, lon: { factor: 1e-7 } };
		const scaled = await read(lines, { recipe: { version: 1, columns } });
		expect(scaled.signals).toEqual({ position: [null, 0, 0, 10.5, 20.5] });
	});

	it("reports a single latitude that is out of range", async () => {
		const { messages, signals } = await read(dated("lat,lon", ...range(9, () => "10,20"), "91,20"));
		expect(signals.position).not.toContain(91);
		expect(messages).toContain('"91"');
	});
});

it("reads a cell that shortens the unit of its column", async () => {
	expect((await read(["time,temp [°C]", ...range(4, (at) => `${START_S + at},2${at}°`)])).times).toHaveLength(
		4,
	);
});

describe("the time of a table", () => {
	it.each([2_147_483_647, START_S, 0])("is not a column that is always %d", async (constant) => {
		const rows = range(50, (at) => `${at * 4},${at},${constant}`);
		const { times } = await read(["time_ms,roll,baro_timestamp", ...rows]);
		expect(times.at(-1) - times[0]).toBe(196);
		expect(times[0]).toBeLessThan(NOW);
	});

	it("is the varying one of two dates", async () => {
		const rows = range(5, (at) => `${START_S},2025-07-01 10:0${at}:00,${at}`);
		expect((await read(["timestamp,measured,v", ...rows])).times[4]).toBe(Date.UTC(2025, 6, 1, 10, 4));
	});

	it.each([
		["one time", 5_000, () => START_S],
		["three days", 12_000, (at) => START_S + (at % 3) * 86_400],
		["a placeholder in most rows", 100, (at) => (at % 10 < 7 ? START_S : START_S + 3_600 + at)],
	])("must be confirmed if it has %s", async (_, count, timeOf) => {
		const lines = ["timestamp,v", ...range(count, (at) => `${timeOf(at)},${at}`)];
		const { error, table } = await surveyFiles([fileOf("log.csv", lines.join("\n"))], {}, NOW);
		expect(error.details.needs).toBe("recipe");
		const recipe = { version: 1, time: { fields: table.recipe.time.fields } } as const;
		expect((await read(lines, { recipe })).times).toHaveLength(count);
		expect((await read(lines, { rateHz: 10 })).times).toHaveLength(count);
	});

	it.each([
		["ten rows every 10 s", (at) => START_S + Math.floor(at / 10) * 10],
		["one time", () => START_S],
	])("needs no confirmation for %s, because no row is lost", async (_, timeOf) => {
		const rows = range(120, (at) => `${timeOf(at)},${at}`);
		expect(new Set((await read(["timestamp,v", ...rows])).times).size).toBe(120);
	});

	it.each([1, 60])("may come from a clock that ticks every %d s", async (tick) => {
		const rows = range(300, (at) => `${START_S + Math.floor(at / 100) * tick},${at}`);
		expect(new Set((await read(["timestamp,v", ...rows])).times).size).toBe(300);
	});

	it("may be shared by the signals of a long table", async () => {
		const rows = range(40, (at) => `${START_S},s${at},1`);
		expect(Object.keys((await read(["timestamp,name,value", ...rows])).signals)).toHaveLength(40);
	});
});

describe("a counter with the size of a Unix time", () => {
	const rows = range(101, (row) => `${1_320_000_000 + row * 20_000},${row % 9}`);

	it("has its guessed unit reported, unlike the Unix times of a logger", async () => {
		expect((await read(["time,level", ...rows])).messages).toContain('"s" was assumed');
		expect((await read(dated("level", "1", "2", "3"))).messages).toBe("");
	});

	it("needs a unit if its steps contradict the stated rate", async () => {
		const lines = ["Sample rate: 50 Hz", "time,level", ...rows];
		await expect(read(lines)).rejects.toMatchObject({ details: { needs: "time_unit" } });
		const { times } = await read(lines, { timeUnit: "us" });
		expect(times.at(-1)! - times[0]!).toBe(2_000);
	});
});

it("moves simultaneous texts by less than 1 ms, however regularly they come", async () => {
	const rows = range(6, (row) => `${START_S + 2 * Math.floor(row / 2)},${row % 2 ? "left" : "tone"}`);
	const { times } = await read(["timestamp,event", ...rows]);
	expect(times.map((time) => Math.floor(time) - START_S * 1_000)).toEqual([0, 0, 2_000, 2_000, 4_000, 4_000]);
});

it("reads local times in the zone that their rows state", async () => {
	const { times } = await read([
		"time,timezone,level",
		"2024-07-01 12:00:00,Europe/Berlin,1",
		"2024-07-01 12:00:00,UTC,2",
	]);
	expect(times).toEqual([Date.UTC(2024, 6, 1, 10), Date.UTC(2024, 6, 1, 12)]);
});

it.each([
	"Time (CET),level\n2024-01-15 13:00:00,1",
	"time_est,level\n2024-01-15 07:00:00,1",
	"Time (UTC+2),level\n2024-01-15 14:00:00,1",
	'"Date Time, GMT-05:00",level\n2024-01-15 07:00:00,1',
	"Datum;Zeit [MEZ];level\n15.01.2024;13:00:00;1",
	"time,timezone,level\n2024-01-15 13:00:00,CET,1",
	"time,timezone,level\n2024-01-15 07:00:00,EST,1",
	"time,timezone,level\n2024-01-15 07:00:00,US/Eastern,1",
	"time,level\n2024-01-15 21:00:00 JST,1",
	"Time zone: Asia/Tokyo\n\ntime,level,flow\n2024-01-15 21:00:00,1,2\n2024-01-15 21:01:00,3,4",
	"# Time zone: CET\n# Start: 2024-01-15 13:00:00\ntime_s,level\n0,1\n1,2",
	"# Date: 2024-01-15\nTime (UTC+2),level\n14:00:00,1\n14:00:01,2",
	'{"time":"2024-01-15T13:00:00","level":1,"timezone":"CET"}',
])("applies the zone that %j states", async (text) => {
	const { messages, signals } = await readAll([fileOf("a.csv", text)]);
	expect(signals[0]!.times[0]).toBe(Date.UTC(2024, 0, 15, 12));
	expect(messages).not.toContain("time zone");
});

it("separates the repeated hour by the abbreviations of its rows", async () => {
	const { times } = await read(["time,tz,level", "2024-10-27 02:30:00,CEST,1", "2024-10-27 02:30:00,CET,2"]);
	expect(times).toEqual([Date.UTC(2024, 9, 27, 0, 30), Date.UTC(2024, 9, 27, 1, 30)]);
});

it.each([
	["Time (CET),level\n2024-01-15 13:00:00,1\n2024-07-15 13:00:00,2", '"CET" with a date in summer time'],
	["time,timezone,level\n2024-07-15 13:00:00,EST,1", "America/New_York if the clock follows summer time"],
	["Time (IST),level\n2024-01-15 13:00:00,1", 'ambiguous time zone "IST"'],
	["Time (Europe/Nowhere),level\n2024-01-15 13:00:00,1", '"Europe/Nowhere"'],
	["time,timezone,level\n2024-01-15 13:00:00,Mars,1", '"Mars"'],
	["time,level\n2024-10-15 13:00:00 CDT,1\n2024-11-15 13:00:00 CST,2", '"CST"'],
])("asks for the zone of %j", async (text, cause) => {
	const files = [fileOf("a.csv", text)];
	await expect(readAll(files)).rejects.toMatchObject({
		message: expect.stringContaining(cause),
		details: { needs: "zone" },
	});
	const { signals } = await readAll(files, { zone: "+03:00" });
	expect(new Date(signals[0]!.times.at(-1)!).getUTCHours()).toBe(10);
});
