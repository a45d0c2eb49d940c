import { describe, expect, it } from "vitest";
import { fileOf, readAll } from "../testing/read-all.ts";

const START = Date.UTC(2024, 4, 15, 10);
const TEN_O_CLOCK = 36_000_000;
const VALUES = Array.from({ length: 30 }, (_, at) => 70 + ((at * 7) % 5));
const seconds = (from: number) => VALUES.map((_, at) => from + at * 1_000);

/** Repeats a row. `@` is its two-digit number, `§` its number without padding, and `$` a value. */
const repeat = (row: string) =>
	VALUES.map((value, at) =>
		row.replaceAll("@", `${at}`.padStart(2, "0")).replaceAll("§", `${at}`).replaceAll("$", `${value}`),
	);

/** Undated files start at 0. */
async function read(lines: readonly string[], file = "t.csv", options = {}) {
	const result = await readAll([fileOf(file, lines.join("\n"), 61)], options, 86_400_000);
	return { ...result, signals: result.signals.map(({ signal, ...samples }) => ({ ...signal, ...samples })) };
}

describe("times", () => {
	it.each([
		"Wed May 15 10:00:@ 2024",
		"Wed May 15 12:00:@ CEST 2024",
		"Wed May 15 2024 12:00:@ GMT+0200 (Central European Summer Time)",
		'"Wed, 15 May 2024 10:00:@ GMT"',
		"2024-05-15_10-00-@",
		"2024_05_15_10_00_@",
		"2024-05-15T10.00.@.000",
		"202405151000@000",
		"'[10:00:@.000 15/05/2024]'",
		"15-May-24 10:00:@",
		"2024-May-15 10:00:@",
		"2024-05-15 10:00:@ +0000 UTC",
		"2024/5/15 10:0:§",
		"2024/5/15 10:00:§",
		'"May 15, 2024 at 10:00:@AM"',
		"15.05.2024 - 10:00:@",
		"15/05/2024 12:00:@ +02:00",
		"2024-05-15T12:00:@+02:00[Europe/Berlin]",
		"15/05/2024 10:00:@ a.m.",
	])("may be written as %s", async (time) => {
		expect((await read(["time,x", ...repeat(`${time},$`)])).signals).toMatchObject([
			{ name: "x", times: seconds(START) },
		]);
	});

	it("are rejected if the name of their zone is ambiguous", async () => {
		await expect(read(["time,x", ...repeat("2024-05-15 10:00:@ IST,$")])).rejects.toThrow('zone "IST"');
	});

	it.each([
		["Year,Month,Day,Hour,Minute,Second,T", "2024,5,15,10,0,§,$", START],
		["", "2024,5,15,10,0,§,$", START],
		["hour,min,sec,ms,x", "10,0,§,5,$", TEN_O_CLOCK + 5],
		["date,hh,mm,ss,x", "2024-05-15,10,1,§,$", START + 60_000],
		["date,x,time", "2024-05-15,$,10:00:@", START],
		["sec,nanosec,x", "17157672@,62500000,$", START + 62.5],
		["time,x", "10:00:@:125,$", TEN_O_CLOCK + 125],
		["Start time,2024-05-15 10:00:00\ntime,x", "10:00:@,$", START],
		["Start time,2024-05-15 10:00:00\ntime,x", "00:00:@,$", START],
		["Date: 2024-05-15\ntime,x", "10:00:@,$", START],
		["# Date = 5/15/2024\n# Time = 10:00:00\ntime_s,x", "§,$", START],
		[";Start_time, 2024-05-15, 10:00:00\n;Headers, time,x", "§.0,$", START],
		["kind;measurement_date\nrecord;2024-05-15T10:00:00Z\ntime;x", "§;$", START],
		["'sample interval','II'\n'1.0 sec','mV'", "§,$", 0],
		[
			"- Created By ActiGraph date format d/M/yyyy at 30 Hz\nSerial\nStart Time 10:00:00\nStart Date 15/5/2024\nEpoch 00:00:01\nx,",
			"$,",
			START,
		],
	])("are combined from %j and %j", async (head, row, start) => {
		expect((await read([head, ...repeat(row)])).signals).toMatchObject([
			{ times: seconds(start), values: VALUES },
		]);
	});

	it.each([
		["ecg", 1e6, 4_000, 4],
		["ax", 788e6, 13_000, 13],
		["x", 4.9e13, 5e7, 50],
		["temp", 0, 60, 60_000],
		["temp", 0, 2_000, 2_000],
	])("of %s from %d in steps of %d get a unit that suits the signal", async (name, first, step, stepMs) => {
		const { notes, signals } = await read([
			`time,${name}`,
			...VALUES.map((value, at) => `${first + at * step},${value}`),
		]);
		expect(signals[0]!.times[1]! - signals[0]!.times[0]!).toBe(stepMs);
		expect(notes).toContain("time_unit_assumed");
	});

	it("continue after a restart of the logger, but not for another signal", async () => {
		const restarted = await read(["time_s,x", ...repeat("§,$"), ...repeat("§,$")]);
		expect(restarted.signals[0]!.times).toEqual([...seconds(0), ...seconds(39_000)]);
		expect(restarted.messages).toContain("10 s after");
		const other = await read(["time_s,x,y", ...repeat("§,$,"), ...repeat("§,,$")]);
		expect(other.signals[1]!.times).toEqual(seconds(0));
	});

	it("may be given only for the first row of each packet", async () => {
		const { signals } = await read([
			"time_ms,x",
			...VALUES.map((value, at) => `${at % 10 ? "" : at * 8},${value}`),
		]);
		expect(signals).toMatchObject([{ times: VALUES.map((_, at) => at * 8), values: VALUES }]);
	});
});

describe("a log", () => {
	it.each([
		["10:00:@ -> $,1", TEN_O_CLOCK, ["Value 1", "Value 2"]],
		["10:00:@ -> Heart rate:$.00bpm / SpO2:97%", TEN_O_CLOCK, ["Heart rate bpm", "SpO2 %"]],
		["2024-05-15 10:00:@,000 - INFO - Temp=$*F  Humidity=40%", START, ["Temp *F", "Humidity %"]],
		["Time: 2024-05-15 10:00:@\nCO2: $ ppm\nState: ok\n----", START, ["CO2 ppm", "State"]],
		[
			"[10:00:@] Accel X: $ Y: 2\n[10:00:@] Gyro X: 3 Y: 4",
			TEN_O_CLOCK,
			["Accel X", "Accel Y", "Gyro X", "Gyro Y"],
		],
		["{'time': 17157672@, 'hr': $}", START, ["hr"]],
		['2024-05-15 10:00:@ {"hr": $}', START, ["hr"]],
	])("may have the lines %j", async (row, start, names) => {
		const { signals } = await read(["Starting...", ...repeat(row)]);
		expect(signals.map(({ name, unit }) => `${name} ${unit ?? ""}`.trim())).toEqual(names);
		expect(signals[0]).toMatchObject({ times: seconds(start), values: VALUES });
	});

	it("reports a line that it cannot read", async () => {
		expect((await read([...repeat("10:00:@ hr=$"), "10:01:00 hr=7 1"])).messages).toContain("line 31");
	});
});

describe("JSON", () => {
	const times = seconds(START);
	const byKey = (entry) => Object.fromEntries(VALUES.map((value, at) => entry(times[at], value)));

	it.each([
		["times as keys", byKey((time, value) => [new Date(time).toISOString(), value])],
		["IDs as keys", { all: byKey((time, hr) => [`-N${time}`, { time, hr }]) }],
		["indices as keys", { time: { ...times }, hr: { ...VALUES } }],
		[
			"a list of column names",
			{ columns: ["time", "hr"], data: times.map((time, at) => [time, VALUES[at]]) },
		],
		["one timestamp and a rate", { timestamp: START, meta: { fs: 1 }, hr: VALUES }],
	])("may have %s", async (_, value) => {
		expect((await read([JSON.stringify(value), ""])).signals).toMatchObject([{ times, values: VALUES }]);
	});

	it.each(['"data":{"hr":$}', '"hr":"$"'])("Lines may have %s", async (fields) => {
		const { signals } = await read(repeat(`{"time":17157672@,${fields}}`));
		expect(signals.at(-1)).toMatchObject({ name: expect.stringMatching(/hr$/), times, values: VALUES });
	});
});

it("separates the signals that JSON Lines name, even if the last line is incomplete", async () => {
	const lines = repeat(
		'{"time":17157672@,"type":"hr","value":$}\n{"time":17157672@,"type":"spo2","value":97}',
	);
	expect((await read([...lines, '{"ti'])).signals).toMatchObject([
		{ name: "hr", values: VALUES },
		{ name: "spo2" },
	]);
});

it("expands neither a date of birth nor a list of probes", async () => {
	const { signals } = await read(repeat('{"time":17157672@,"dob":{"year":1990},"temperature":[1,2,3,4,5]}'));
	expect(signals).toMatchObject([{ name: "temperature", times: seconds(START) }]);
});

describe("columns", () => {
	it.each([
		["F", "$,00"],
		["0,1,2", "$,1.5,2"],
		["ECG (mV) Resp (V)", "$ 1"],
		["co2", "$ ppm"],
	])("below %j are read from %j", async (head, row) => {
		expect((await read([head, ...repeat(row)], "t.csv", { rateHz: 10 })).signals[0]!.values).toEqual(VALUES);
	});

	it("are not split at a decimal comma", async () => {
		const { signals } = await read(repeat("-0,$"), "t.csv", { rateHz: 10 });
		expect(signals).toMatchObject([{ values: VALUES.map((value) => -value / 100) }]);
		expect((await read(repeat("1,$"), "t.csv", { rateHz: 10 })).notes).toContain("decimal_assumed");
	});

	it("do not mix alternating streams", async () => {
		const { signals } = await read(["time_s,type,x,y", ...repeat("§,ACC,$,1\n§.5,GYRO,1,1")]);
		expect(signals.find(({ name }) => name === "x")!.values).toEqual(VALUES);
	});

	it("may be the samples of a packet", async () => {
		const lines = [`time_s,${VALUES.map((_, at) => `s${at}`)}`, ...repeat(`§,${VALUES}`)];
		expect((await read(lines, "ppg.csv")).signals).toMatchObject([
			{ type: "ppg", values: VALUES.flatMap(() => VALUES) },
		]);
		expect((await read(lines, "mat.csv")).signals).toHaveLength(30);
	});

	it("are reported if their numbers are text or codes", async () => {
		const { messages } = await read(["time_s,soil,spo2", ...repeat("§,$% moisture,127")]);
		expect(messages).toMatch(/stored as text: soil.*"spo2" contains 127/s);
	});

	it.each([
		["t", "Oxygen Level", 1, "spo2", null],
		["t", "RespRate", 1, "breathing_rate", null],
		["t", "heartbeat", 1, "heartrate", null],
		["t", "heartbeat", 100, undefined, null],
		["t", "HR confidence", 1, undefined, null],
		["t", "max_hr", 1, undefined, null],
		["t", "skin_temp_f", 1, "temperature", "°F"],
		["t", "RH (%) S/N 12", 1, "humidity", "%"],
		["t", "accX(G)", 100, undefined, "g"],
		["t", "palm_uS", 1, undefined, "µS"],
		["t", "IR", 100, "ppg", null],
		["t", "O1;Cz", 100, "eeg", null],
		["t", "O1;O2", 100, undefined, null],
		["t", "Biceps", 100, "emg", null],
		["emg", "Channel_0_mV", 100, "emg", "mV"],
		["HeartRate", "Rate", 1, "heartrate", null],
		["ecg", "quality", 100, undefined, null],
	])("in %s.csv that are named %s at %d Hz have the type %s", async (file, head, rateHz, type, unit) => {
		const [signal] = (await read([`${head};`, ...repeat("$;")], `${file}.csv`, { rateHz })).signals;
		expect([signal!.type, signal!.unit]).toEqual([type, unit]);
	});
});

describe("an ordinary table", () => {
	it.each([
		["name,x,time", "Ann,$,2024-05-15 10:00:@"],
		["time,device,x,status", "2024-05-15 10:00:@,belt,$,contact=true"],
		["year,month,day,timestamp,x", "2024,5,15,2024-05-15 10:00:@,$"],
		["\ttime\tx\tnote", "§\t2024-05-15 10:00:@\t$"],
		[
			"# Update rate: 10 Hz\n# Sampling rate: 1 Hz\n# Timestamp: 2024-06-01 09:00\n# Start: 1715767200\nx",
			"$",
		],
		["# Start: 2024-05-15 09:40:00\n# Units: mV\nelapsed,x", "00:20:@,$"],
	])("keeps its meaning with the header %j", async (head, row) => {
		const { signals } = await read([head, ...repeat(row)]);
		expect(signals.find(({ name }) => name === "x")).toMatchObject({
			times: seconds(START),
			values: VALUES,
			unit: null,
		});
	});

	it("keeps durations and minima as signals", async () => {
		const { signals } = await read(["date,hours,min,max,Time", ...repeat("20@-05-15,6,3,9,25:@")]);
		expect(signals.map(({ name }) => name)).toEqual(["hours", "min", "max", "Time"]);
	});

	it("keeps the Unix times of a slow ECG", async () => {
		const { signals } = await read(["time,ecg", ...repeat("17157@000,$")]);
		expect(signals[0]!.times[1]).toBe(1_715_701_000_000);
	});

	it("is not shifted by one damaged time", async () => {
		const { signals } = await read(["time_s,x", ...repeat("§,$").with(25, "0,1")]);
		expect(signals[0]!.times.at(-1)).toBe(29_000);
	});
});
