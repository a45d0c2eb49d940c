import { describe, expect, it } from "vitest";
import type { ReadOptions } from "../recording/recording.ts";
import { fileOf, readAll } from "../testing/read-all.ts";
import { measuredRateHz } from "../time/measured-rate.ts";

const START = Date.UTC(2024, 4, 13, 10);

const rows = (count: number, row: (at: number) => string) =>
	Array.from({ length: count }, (_, at) => row(at));

/** Returns the signals by name, besides the result. Undated tables start at 0. */
async function read(lines: readonly string[], file = "t.csv", options: ReadOptions = {}) {
	const result = await readAll([fileOf(file, lines.join("\n"))], { zone: "UTC", ...options }, 86_400_000);
	return { ...result, named: Object.fromEntries(result.signals.map((each) => [each.signal.name, each])) };
}

describe("the time column", () => {
	it.each<[string, string[], number[]]>([
		[
			"is not a constant number",
			["tag,Time,x", ...rows(2, (at) => `1800000000,2024-05-13 10:00:0${at},1`)],
			[START, START + 1_000],
		],
		[
			"is not an ID",
			["logId,Time,x", ...rows(2, (at) => `180000000${at},2024-05-13 10:00:0${at},1`)],
			[START, START + 1_000],
		],
		[
			"takes its date from the host",
			["device_time,host_time,x", ...rows(2, (at) => `${6e11 + at * 8},${START + at},1`)],
			[START, START + 8],
		],
		[
			"includes the hours",
			["time,time,x", "30:00.2,01:30:00,1", "30:05.2,01:30:05,1"],
			[5_400_000, 5_405_000],
		],
		["may be marked as text", ["time,x", "'0:01,1", "'0:01.5,2"], [1_000, 1_500]],
		["may have a qualifier", ["t_peak_s,x", "2,1", "4.5,2"], [2_000, 4_500]],
	])("%s", async (_, lines, times) => {
		expect((await read(lines)).named.x!.times).toEqual(times);
	});
});

it("reads a header with another separator, above a ruler", async () => {
	const head = ["Sampling Rate: 4", "Start Time: 2024-05-13 12:00:00 Offset:+02", "X | EDA(uS)", "--------"];
	const { named } = await read([...head, ...rows(20, (at) => `0.5,${at}.25`)]);
	expect(named.EDA!.signal).toMatchObject({ type: "eda", unit: "uS" });
	expect(named.X!.times.slice(0, 2)).toEqual([START, START + 250]);
});

describe("recordings that follow each other", () => {
	const table = (title: string) => [
		`time_s,x,${title}`,
		...rows(1_000, (at) => `${at % 500},1,${at < 500 ? 7 : 8}`),
	];

	it.each(["record_id", "user_code", "participant"])("are separated by %s", async (title) => {
		const { messages, signals } = await read(table(title));
		expect(signals.filter(({ signal }) => signal.name === "x")).toHaveLength(2);
		expect(messages).not.toContain("start again");
	});

	it("are reported if they are merged", async () => {
		expect((await read(table("batch"))).messages).toContain("the times start again");
	});
});

describe("signal types", () => {
	it.each<[string, string, number, number, string | undefined]>([
		["ECG-2024.csv", "Sample", 4, 100, "ecg"],
		["gsr_log.csv", "RawValue", 50, 100, "eda"],
		["heartrate.csv", "Value", 5_000, 70, "heartrate"],
		["heartrate.csv", "Value", 5_000, 900, undefined],
		["respiration.csv", "Amplitude", 4_000, 100, undefined],
		["ecg.csv", "heartrate", 2, 500, "ecg"],
		["ecg.csv", "temperature", 2, 2_500, undefined],
		["t.csv", "heartrate", 2, 500, "other_number"],
		["t.csv", "AVR", 8, 1, "ecg"],
		["t.csv", "ECG Amplitude", 2, 1, "ecg"],
		["t.csv", "RSP_Amplitude", 2, 1, undefined],
		["ecg_log.csv", "voltage_mV", 2, 1, "ecg"],
		["t.csv", "HeartRate_BPM", 1_000, 70, "heartrate"],
		["t.csv", "pulse_bpm", 1_000, 70, "heartrate"],
		["t.csv", "resp_bpm", 1_000, 15, "breathing_rate"],
		["t.csv", "avg_hr", 1_000, 70, "heartrate"],
		["t.csv", "avg_hr", 1_000, 700, "other_number"],
		["t.csv", "pulse_mV", 1_000, 70, undefined],
		["t.csv", "avg_hr [%]", 1_000, 70, undefined],
		["t.csv", "rr_bpm", 1_000, 15, undefined],
		["t.csv", "max_hr", 1_000, 70, undefined],
		["t.csv", "EMGBITREV", 1, 500, "emg"],
		["t.csv", "IBI", 900, 900, "rr"],
		["t.csv", "IBI", 5_000, 900, "other_number"],
	])("%s: %s every %d ms, about %d, is %s", async (file, title, stepMs, value, type) => {
		const lines = [`time_ms,${title}`, ...rows(30, (at) => `${at * stepMs},${value + (at % 3)}`)];
		expect((await read(lines, file)).signals[0]!.signal.type).toBe(type);
	});

	it("are not given to sample numbers", async () => {
		const { named } = await read(["time_ms,sample", ...rows(99, (at) => `${at},${at % 32}`)], "ecg.csv");
		expect(named.sample!.signal.type).toBeUndefined();
	});
});

it("spaces packets with pauses between them at the specified rate", async () => {
	const options = { rateHz: 1, signals: { value: { type: "heartrate" } } };
	const { named } = await read(["time_s,value", '0,"[60,61]"', '30,"[62,63]"'], "t.csv", options);
	expect(named.value!.times).toEqual([0, 1_000, 30_000, 31_000]);
});

describe("a list of numbers", () => {
	const intervals = Array.from({ length: 30 }, (_, at) => 800 + ((at * 37) % 90));

	it.each([" ", ",", ", ", ";", "\t"])("may be one line, separated by %j", async (separator) => {
		expect((await read([intervals.join(separator), ""])).named.RR!.values).toEqual(intervals);
		const { signals } = await read([intervals.join(separator)], "ecg.csv", { rateHz: 100 });
		expect(signals).toMatchObject([{ signal: { type: "ecg", rateHz: 100 }, values: intervals }]);
	});

	it("may have decimal commas or exponents", async () => {
		const seconds = intervals.map((ms) => `0,${ms}`).join(" ");
		expect((await read([seconds])).named.RR!.values).toEqual(intervals.map((ms) => ms / 1_000));
		expect((await read(intervals.map((ms) => ms.toExponential(18)))).named.RR!.values).toEqual(intervals);
	});

	it("is not joined with a second long line", async () => {
		const line = "512.25,".repeat(12_000);
		await expect(read([line, line], "t.csv", { rateHz: 100 })).rejects.toThrow("one row per signal");
	});

	it("is not read as intervals if its file is named after a waveform", async () => {
		const lines = intervals.map(String);
		await expect(read(lines, "ecg_data.csv")).rejects.toThrow("no sampling rate");
		for (const file of ["ecg_rr.csv", "ecg_rri.csv", "pulse.csv"])
			expect((await read(lines, file)).named.RR!.values).toEqual(intervals);
		expect((await read(["RR", ...lines], "ecg_data.csv")).named.RR!.values).toEqual(intervals);
	});
});

it.each([
	["time", 7.8125, 7.8125],
	["time", 2.5, 2_500],
	["time", 5.002, 5_002],
	["reltime", 0.25, 250],
	["sampleTimeMs", 4, 4],
])("reads a column %s with steps of %d as %d ms", async (title, step, stepMs) => {
	const { named } = await read([`${title},x`, ...rows(12, (at) => `${at * step},1`)]);
	expect(named.x!.times[1]).toBeCloseTo(stepMs);
});

it("does not take measured durations as the time", async () => {
	await expect(read(["reactionTime,x", ...rows(12, (at) => `${at % 5},1`)])).rejects.toThrow(
		"no time column",
	);
});

it.each([
	["sensor_id", [[60], [90]]],
	["iSensor", [[60], [90]]],
	["sensor", [[60, 90]]],
])("separates alternating devices by a numeric column %s only if it is an ID", async (title, values) => {
	const { signals } = await read([
		`time_s,${title},hr`,
		...rows(12, (at) => `${at},${at % 2},${at % 2 ? 90 : 60}`),
	]);
	const rates = signals.filter(({ signal }) => signal.name === "hr");
	expect(rates.map((each) => [...new Set(each.values)])).toEqual(values);
});

it("types a raw waveform by a word of its file name, or reports that it has no type", async () => {
	const lines = ["time_ms,RAW", ...rows(30, (at) => `${at},${500 + (at % 3)}`)];
	expect((await read(lines, "MyPulseSensor.txt")).named.RAW!.signal.type).toBe("ppg");
	expect((await read(lines)).messages).toContain("have no type, which an analysis needs: RAW.");
});

it("reports records that are nested in a cell", async () => {
	const { messages } = await read(["time_s,x,readings", '0,1,"[{""hrv"": 80}]"', '9,2,"[{""hrv"": 70}]"']);
	expect(messages).toContain('the nested lists in "readings" were stored as text');
});

it("takes a unit from the end of a name", async () => {
	const { signals } = await read(["time_s,ecg_uv,gsr_uS,delay_us,acc_g", "0,1,2,3,4", "1,1,2,3,4"]);
	expect(signals.map(({ signal }) => signal.unit)).toEqual(["µV", "µS", null, "g"]);
});

it("types a column without a header by the name of its file", async () => {
	const lines = rows(5, (at) => `2024-05-13 10:00:0${at},${70 - at},${at % 2}`);
	const { signals } = await read(lines, "pulse_data.csv");
	expect(signals.map(({ signal }) => signal.type)).toEqual(["heartrate", undefined]);
});

describe("several beat intervals in a cell", () => {
	it.each(["610,590", "610 590", "610;590"])("are separate beats: %s", async (cell) => {
		const { named } = await read(["time_s,bpm,rr", "1,70,800", `2,71,"${cell}"`, "3,72,900"]);
		expect(named.rr).toMatchObject({ times: [1_000, 1_410, 2_000, 3_000], values: [800, 610, 590, 900] });
		expect(named.bpm!.values).toEqual([70, 71, 72]);
	});

	it("are found late in a file, and across blocks", async () => {
		const lines = rows(4_100, (at) => `${at},${at === 4_095 ? '"510,490"' : 990 + (at % 20)}`);
		const { values } = (await read(["time_s,rr", ...lines])).named.rr!;
		expect([values.length, values[4_095], values[4_096]]).toEqual([4_101, 510, 490]);
	});

	it("are not confused with a decimal comma", async () => {
		const { named } = await read(["time_s;rr", "1;800", "2;812,5", "3;890,625"]);
		expect(named.rr!.values).toEqual([800, 812.5, 890.625]);
	});
});

it("does not measure a rate between readings that share a timestamp", async () => {
	const { named } = await read(["time_s,hr", ...rows(30, (at) => `${Math.floor(at / 3) * 600},70`)]);
	expect(measuredRateHz(Float64Array.from(named.hr!.times))).toBeCloseTo(3 / 600, 2);
});

it("reads a table from Apple Health as one device, at the times of the measurements", async () => {
	const row = (at: number) =>
		`"<<HKDevice: 0x1f${at}>, name:Watch>",HeartRate,2024-05-13 11:00:0${at},2024-05-13 10:00:0${at},60`;
	const { signals } = await read(["device,type,creationDate,startDate,value", ...rows(2, row)]);
	expect(signals).toMatchObject([{ signal: { device: { name: "Watch" } }, times: [START, START + 1_000] }]);
});

it("reports its choice between equally suitable time columns", async () => {
	const { messages } = await read(rows(3, (at) => `2024-05-13 11:00:0${at},2024-05-13 10:00:0${at},60`));
	expect(messages).toContain("several time columns. Column 1 was used.");
});

it("reads an ascending first column without a header as times", async () => {
	const lines = (step: number) => rows(20, (at) => `${at * step},${5_000 + (at % 3)}`);
	expect((await read(lines(0.125))).signals[0]!.times[1]).toBe(125);
	expect((await read(lines(2_000), "t.csv", { timeUnit: "us" })).signals[0]!.times[1]).toBe(2);
	expect((await read(lines(0.125), "t.csv", { rateHz: 10 })).signals).toHaveLength(2);
	expect((await read(lines(2_000))).messages).toContain('"ms" was assumed');
	expect((await read(lines(2_000), "ecg.csv")).messages).toContain('"us" was assumed');
	await expect(read(lines(1))).rejects.toMatchObject({ details: { needs: "rate" } });
});

it("reads unsorted JSON records that wrap their value in a list", async () => {
	const times = [START + 60_000, START];
	const point = times.map((ms) => ({ startTimeNanos: `${ms}000000`, value: [{ fpVal: 61 }] }));
	const { signals } = await read([JSON.stringify({ point })], "heart_rate.json");
	expect(signals).toMatchObject([{ signal: { type: "heartrate" }, times, values: [61, 61] }]);
});

it("reads one line of values that starts with a name", async () => {
	const line = `peaks,${rows(24, (at) => `${at * 80 + (at % 2)}`)}`;
	expect((await read([line], "t.csv", { rateHz: 100 })).named.RR!.values.slice(0, 2)).toEqual([810, 790]);
});

it("types a voltage in volts, and the heart rate of a waveform", async () => {
	const { named } = await read(
		["time_ms,voltage_v,PPG_Rate", ...rows(30, (at) => `${at},${at % 3},60`)],
		"ppg.csv",
	);
	expect(named.voltage_v!.signal).toMatchObject({ type: "ppg", unit: "V" });
	expect(named.PPG_Rate!.signal.type).toBe("heartrate");
});

it.each([
	"10:00:00 D/5/2024",
	"10:00 AM 5/D/2024",
	"10:00:00.0 2024-05-D",
	"10:00:00,D.05.2024",
	"202405D-10:00:00",
])("reads the time %s", async (time) => {
	const { signals } = await read(rows(2, (at) => `${time.replace("D", String(13 + at))},7,8`));
	expect(signals).toHaveLength(2);
	expect(signals[0]!.times).toEqual([START, START + 86_400_000]);
});

it("asks for the order of an ambiguous date after a time", async () => {
	await expect(read(rows(3, (at) => `10:00:0${at} 3/4/2024,7`))).rejects.toMatchObject({
		details: { needs: "date_order" },
	});
});

it.each([1, 1_000])("reads and reports intervals with many missed beats, in units of %d ms", async (unit) => {
	const intervals = rows(30, (at) => String([900, 4_500, 7_200][at % 3]! / unit));
	const { messages, signals } = await read(["RR", ...intervals]);
	expect(signals[0]!.signal).toMatchObject({ type: "rr", unit: null });
	expect(signals[0]!.times.slice(0, 3)).toEqual([900, 5_400, 12_600]);
	expect(messages).toContain("longer than 3 s");
	await expect(read(intervals)).rejects.toThrow('header is "RR"');
	await expect(read(["RR", "6", "7", "6"])).rejects.toThrow("between 0.2 and 3 s");
});

it("reads a first column with a time unit or an axis header as times", async () => {
	const unset = await read(["clock_us,unix_ms,a", ...rows(12, (at) => `${at * 20_000},-1,5`)]);
	expect(unset.named.a!.times[1]).toBe(20);
	expect(unset.messages).toContain("assumed to be the time");
	const axis = (step: number) => read(["x-axis,a", ...rows(12, (at) => `${at * step},5`)]);
	expect((await axis(0.25)).named.a!.times[1]).toBe(250);
	await expect(axis(2e-8)).rejects.toThrow("less than 1 µs apart");
});

it("keeps the columns aligned after a number sign in a space-separated header", async () => {
	const { named } = await read(["Time  Trial #  Load", ...rows(12, (at) => `${at}.5  3  40`)]);
	expect(named.Load!.values[0]).toBe(40);
});

it("reads names and units above a row of statistics", async () => {
	const head = ["TIMESTAMP,Batt,Wind", "TS,V,m/s", ",Min,Avg"];
	const { named } = await read([...head, ...rows(3, (at) => `2024-05-13 10:0${at}:00,12,3`)]);
	expect(named.Wind!.signal.unit).toBe("m/s");
});

it("separates the signals of a long table with further numeric columns", async () => {
	const lines = rows(4, (at) => `2024-05-1${at >> 1},${at % 2 ? "Pain,2" : "Pulse,70"},100`);
	const { named } = await read(["date,metric_name,value,limit", ...lines]);
	expect(named.Pulse!.values).toEqual([70, 70]);
});

it("gives the type in the file name to the values, not to the row numbers", async () => {
	const { signals } = await read(
		[",time_ms,avg_value", ...rows(12, (at) => `${at},${at * 100},${at % 3}`)],
		"breath_data.csv",
	);
	expect(signals.map(({ signal }) => signal.type)).toEqual([undefined, "respiration"]);
});

it("does not add a duration to the date after it", async () => {
	const { named } = await read(["duration,date,a", ...rows(2, (at) => `7:30,2024-05-1${3 + at},5`)]);
	expect(named.a!.times[0]).toBe(Date.UTC(2024, 4, 13));
});
