import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { ReadOptions } from "../recording/recording.ts";
import {
	bytes,
	chunk,
	type Files,
	f64,
	fitFile,
	i16,
	type Part,
	padded,
	u32,
	workbook,
	zip,
} from "../testing/binary-files.ts";
import { fileOf, readAll } from "../testing/read-all.ts";
import { measuredRateHz, RateMeter } from "../time/measured-rate.ts";

const AT = Date.UTC(2024, 2, 1, 10);
const FIT_AT = (AT - Date.UTC(1989, 11, 31)) / 1_000;
const START = { startMs: AT };

const read = (files: Files, options: ReadOptions = {}) =>
	readAll(
		Object.entries(files).map(([name, content]) => fileOf(name, bytes(content), 97)),
		{ zone: "UTC", ...options },
	);

/** Returns each signal as `name [unit]: value@ms …`, with times relative to {@link AT}. */
async function summary(files: Files, options: ReadOptions = {}): Promise<string[]> {
	return (await read(files, options)).signals.map(({ signal: { name, unit }, times, values }) => {
		const samples = times.map(
			(time, at) => `${JSON.stringify(values[at])}@${Math.round((time - AT) * 10) / 10 + 0}`,
		);
		return `${name}${unit === null ? "" : ` [${unit}]`}: ${samples.join(" ")}`;
	});
}

const lines = (...rows: string[]): string => `${rows.join("\r\n")}\r\n`;
const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

/** Returns an EDF or BDF file with one-second records of two samples per signal. */
function edf(
	signals: readonly (readonly [label: string, ...range: string[]])[],
	data: Part,
	{ isBdf = false, date = "01.03.24", records = 1 } = {},
) {
	const column = (width: number, of: (signal: readonly string[]) => unknown) =>
		padded(width, ...signals.map(of));
	return bytes(
		isBdf ? bytes([255], padded(167, "BIOSEMI")) : padded(168, "0"),
		padded(8, date, "10.00.00", 256 * (signals.length + 1)),
		padded(44, ""),
		padded(8, records, 1),
		padded(4, signals.length),
		column(16, ([label]) => label),
		column(80, () => ""),
		column(8, () => "mV"),
		...[1, 2, 3, 4].map((at) => column(8, (signal) => signal[at])),
		column(80, () => ""),
		column(8, () => 2),
		column(32, () => ""),
		data,
	);
}
const ECG = ["ECG", "-1,5", "1,5", "-1500", "1500"] as const;

function acq(): Buffer {
	const graph = Buffer.alloc(1_940);
	graph.set(bytes(u32(42, graph.length), i16(2, 0, 0), f64(2)), 2);
	const channel = (name: string, count: number, divider: number): Buffer => {
		const header = Buffer.alloc(254);
		header.set(bytes(u32(header.length), i16(0), name));
		header.write("mV", 68);
		header.set(bytes(u32(count), f64(0.5, 1)), 88);
		header.set(i16(divider), 250);
		return header;
	};
	const marker = bytes(u32(15, 1, 2), i16(0, 0, 0, 2), "go\0");
	return bytes(
		graph,
		channel("ECG", 3, 1),
		channel("EDA", 2, 2),
		i16(4, 0, 2, 2, 8, 1),
		i16(2),
		f64(7.5),
		i16(4, 6),
		f64(8.5),
		marker,
	);
}

const stream = (id: number, format: string) =>
	chunk(
		2,
		u32(id),
		`<info><name>Belt</name><channel_count>1</channel_count><channel_format>${format}</channel_format></info>`,
	);
const xdfSample = (time: number, value: number, offset: number) =>
	bytes(chunk(3, u32(1), [1, 1, 8], f64(time), i16(value)), chunk(4, u32(1), f64(time, offset)));

const RECORD = [0x40, 0, 0, 20, 0, 2, 253, 4, 0x86, 3, 1, 2];
const record = (seconds: number, bpm: number) => bytes([0], u32(seconds), [bpm]);
const HRV = [0x41, 0, 0, 78, 0, 1, 0, 6, 0x84];

const text = (value: string) => `<c t="inlineStr"><is><t>${value}</t></is></c>`;
const row = (number: number, ...cells: string[]) =>
	`<row r="${number}">${cells.map((cell, at) => cell.replace("<c", `<c r="${"ABC"[at]}${number}"`)).join("")}</row>`;
const SHEET =
	row(1, text("Time"), text("HR [bpm]")) +
	[0, 1]
		.map((second) =>
			row(
				second + 2,
				`<c s="1"><v>${45_352 + (36_000 + second) / 86_400}</v></c>`,
				`<c><v>${60.5 + second}</v></c>`,
			),
		)
		.join("");

const TABLE = lines("time,hr", "2024-03-01T10:00:00Z,60", "2024-03-01T10:00:01Z,61");
const HR = ["hr: 60@0 61@1000"];
const appleEcg = (minute: number) =>
	lines(
		"Name,Test Person",
		"Geburtstag,15.01.1990",
		`Aufzeichnungsdatum,2024-03-01 11:0${minute}:00 +0100`,
		'Gerät,"Watch6,1"',
		"Messrate,500 Hertz",
		"",
		"Einheit,µV",
		"",
		"-20,125",
		"3",
	);

const CASES: [title: string, files: Files, expected: string[], options?: ReadOptions][] = [
	[
		"a Polar clock that counts from 2000, aligned with the phone's",
		{
			"a.txt": lines(
				"Phone timestamp;sensor timestamp [ns];ecg [uV]",
				"2024-03-01T10:00:00.000;599616000000000000;1",
				"2024-03-01T10:00:00.020;599616000007700000;2",
			),
		},
		["ecg [uV]: 1@0 2@7.7"],
	],
	[
		"a Polar clock alone",
		{ "a.txt": lines("TIMESTAMP;ecg", "762602400000000000;1", "762602400008000000;2") },
		["ecg: 1@0 2@8"],
	],
	[
		"rows without their trailing cells",
		{
			"a.txt": lines(
				"Time;HR;HRV;",
				...["0;70", "1;71", "2;72;3,5", "3;73;4,5", "4;74;5,5"].map((each) => `2024-03-01 10:00:0${each}`),
			),
		},
		["HR: 70@0 71@1000 72@2000 73@3000 74@4000", "HRV: 3.5@2000 4.5@3000 5.5@4000"],
	],
	[
		"an error in the first time cell",
		{ "a.csv": lines("time_s,hr", "#DIV/0!,59", "0,60", "1,61", "2,62") },
		["hr: 60@0 61@1000 62@2000"],
		START,
	],
	[
		"a title above a column named like a unit",
		{ "a.csv": lines("Study,", "time_s,hr", "0,60", "1,61") },
		HR,
		START,
	],
	[
		"labelled values above a table",
		{
			"a.csv": lines(
				"Name,Test Person",
				"Date of birth,1990-01-15",
				"Start time,2024-03-01 10:00:00",
				"Sample rate,0.25 kHz",
				"a,b",
				"1,2",
				"3,4",
			),
		},
		["a: 1@0 3@4", "b: 2@0 4@4"],
	],
	[
		"personal columns",
		{ "a.csv": lines("time_s,Last name,DOB,hr", "0,Person,1990-01-15,60", "1,Person,1990-01-15,61") },
		HR,
		START,
	],
	["a header in a comment", { "a.csv": lines("# time_s,hr", "0,60", "1,61") }, HR, START],
	[
		"a date beside elapsed times",
		{ "a.csv": lines("date,hr,time_s", "2024-03-01,60,36000", "2024-03-01,61,36001") },
		HR,
	],
	[
		"a sample counter with a stated rate",
		{ "a.csv": lines("samplingrate,250", "timestamp,x", "0,1", "1,2", "2,3") },
		["x: 1@0 2@4 3@8"],
		START,
	],
	[
		"arrival times with a stated rate and a pause",
		{
			"a.txt": lines(
				"%Sample Rate = 250 Hz",
				"x, Timestamp",
				...[0, 7, 7, 14, 900, 900].map((ms, at) => `${at}, ${AT + ms}`),
			),
		},
		["x: 0@0 1@4 2@8 3@12 4@900 5@904"],
	],
	["a rate that overrides timestamps", { "a.csv": TABLE }, ["hr: 60@0 61@100"], { rateHz: 10 }],
	[
		"a rate that is meant for another file",
		{ "a.csv": TABLE, "b.csv": "x\n1\n2\n" },
		[...HR, "x: 1@0 2@100"],
		{ rateHz: 10, ...START },
	],
	[
		"a rate for numbers that look like beats",
		{ "a.csv": "520\n526\n" },
		["a: 520@0 526@10"],
		{ rateHz: 100, ...START },
	],
	["a start that overrides timestamps", { "a.csv": TABLE }, ["hr: 60@5000 61@6000"], { startMs: AT + 5_000 }],
	[
		"simultaneous markers",
		{ "a.csv": lines("time_s,code", "0,1", "0,2", "300,3", "300,4") },
		["code: 1@0 2@0.5 3@300000 4@300000.5"],
		START,
	],
	[
		"packet timestamps",
		{ "a.csv": lines("time_ms,x", "0,1", "0,2", "20,3", "20,4") },
		["x: 1@0 2@10 3@20 4@30"],
		START,
	],
	[
		"beat intervals in seconds",
		{ "a.csv": lines("time_s,IBI", "0,0.812", "1,0.79") },
		["IBI: 0.812@0 0.79@1000"],
		START,
	],
	[
		"beats whose timestamps go backwards",
		{ "a.csv": lines("time_ms,rr_ms", "0,800", "900,810", "880,820", "2400,830") },
		["rr_ms [ms]: 800@0 810@900 820@901 830@2400"],
		START,
	],
	[
		"beats without timestamps in a table",
		{ "a.csv": lines("RR,hr", "800,75", "1000,60") },
		["RR: 800@800 1000@1800", "hr: 75@800 60@1800"],
		START,
	],
	[
		"a list of beats with an invalid line",
		{ "a.txt": lines("RR", "800", "810", "lost", "820") },
		["RR: 800@800 810@1610 820@2430"],
		START,
	],
	[
		"OpenSignals times without leading zeros",
		{
			"a.txt": lines(
				'# {"a": {"column": ["A1"], "time": "10:0:0.5", "date": "2024-3-1", "sampling rate": 100}}',
				"1",
				"2",
			),
		},
		["A1 [counts]: 1@500 2@510"],
	],
	[
		"BIOPAC text",
		{
			"a.txt": lines(
				"a.acq",
				"2 msec/sample",
				"2 channels",
				"ECG",
				"mV",
				"EDA",
				"uS",
				"min\tCH1\tCH2\t",
				"\t2\t2\t",
				"0\t0.1\t5\t",
				"3.3e-05\t0.2\t6\t",
			),
		},
		["ECG [mV]: 0.1@0 0.2@2", "EDA [uS]: 5@0 6@2"],
		START,
	],
	[
		"BIOPAC text without times",
		{ "a.txt": lines("a.acq", "0.5 msec/sample", "1 channels", "ECG", "mV", "CH1,", "2,", "0.1,", "0.2,") },
		["ECG [mV]: 0.1@0 0.2@0.5"],
		START,
	],
	[
		"BIOPAC AcqKnowledge",
		{ "a.acq": acq() },
		["ECG [mV]: 2@0 3@2 4@4", "EDA [mV]: 7.5@0 8.5@4", 'Markers: "go"@4'],
		START,
	],
	[
		"LabChart with two blocks and a comment",
		{
			"a.txt": [0, 60]
				.map((second) =>
					lines(
						"Interval=\t0,5 s",
						`ExcelDateTime=\t${45_352 + (36_000 + second) / 86_400}\t-`,
						"TimeFormat=\tStartOfBlock",
						"ChannelTitle=\tECG\tCO2",
						"Range=\t2.000 V\t10.0 V",
						"UnitName=\t*\t%",
						"1\t1\t3",
						`1,5\t2\tNaN\t#* at ${second}`,
					),
				)
				.join(""),
		},
		[
			"ECG [V]: 1@1000 2@1500 1@61000 2@61500",
			"CO2 [%]: 3@1000 3@61000",
			'Comments: "at 0"@1500 "at 60"@61500',
		],
	],
	[
		"Polar Flow's summary and samples",
		{
			"a.csv": lines(
				"Name,Sport,Date,Start time,Duration",
				"Test Person,RUNNING,01-03-2024,10:00:00,00:00:03",
				"Sample rate,Time,HR (bpm)",
				...range(4).map((at) => `,00:00:0${at},8${at}`),
			),
		},
		["HR [bpm]: 80@0 81@1000 82@2000 83@3000"],
	],
	["an Apple Watch ECG in German", { "a.csv": appleEcg(0) }, ["ECG [µV]: -20.125@0 3@2"]],
	[
		"BIDS with an inherited sidecar",
		{
			"sub-1_task-a_physio.tsv.gz": gzipSync("1\t5\nn/a\t6\n"),
			"task-a_physio.json":
				'{"SamplingFrequency": 50, "StartTime": -1, "Columns": ["cardiac", "resp"], "cardiac": {"Units": "mV"}}',
		},
		["cardiac [mV]: 1@-1000", "resp: 5@-1000 6@-980"],
		START,
	],
	...["MULTIPLEXED", "VECTORIZED"].map((orientation): [string, Files, string[]] => [
		`BrainVision, ${orientation}, renamed`,
		{
			"a.vhdr": lines(
				"Brain Vision Data Exchange Header File Version 1.0",
				"DataFile=old.eeg",
				`DataOrientation=${orientation}`,
				"NumberOfChannels=2",
				"SamplingInterval=2000",
				"Ch1=Fp1,,0.5",
				"Ch2=A\\1B,,,mV",
			),
			"a.eeg": orientation === "MULTIPLEXED" ? i16(2, 7, 4, 8) : i16(2, 4, 7, 8),
			"a.vmrk": lines("Mk1=New Segment,,1,1,0,20240301100000000000", "Mk2=Stimulus,S  1,2,1,0"),
		},
		["Fp1 [µV]: 1@0 2@2", "A,B [mV]: 7@0 8@2", 'Markers: "Stimulus/S  1"@2'],
	]),
	[
		"WFDB with a skew and annotations",
		{
			"a.atr": bytes(i16((28 << 10) | 1, (63 << 10) | 3), "(AF\0", i16(59 << 10, 1, 0, (5 << 10) | 2, 0)),
			"a.hea": lines(
				"a 2 100 2 10:00:00 01/03/2024",
				"a.dat 16 1/mV 16 0 0 0 0 I",
				"a.dat 16:1 1/mV 16 0 0 0 0 II",
			),
			"a.dat": i16(1, 2, 3, 4),
		},
		["I [mV]: 1@0 3@10", "II [mV]: 4@0", 'Annotations: "+ (AF"@10 "V"@655390'],
	],
	[
		"EDF with a decimal comma, an unused channel and one without a range",
		{ "a.edf": edf([ECG, ["-", "0", "0", "0", "0"], ["Marker", "", "", "0", "1"]], i16(1, 2, 0, 0, 5, 6)) },
		["ECG [mV]: 0.001@0 0.002@500", "Marker: 5@0 6@500"],
	],
	[
		"EDF with more records than it declares",
		{ "a.edf": edf([ECG], i16(1, 2, 3, 4)) },
		["ECG [mV]: 0.001@0 0.002@500 0.003@1000 0.004@1500"],
	],
	[
		"EDF with an erased date and a given rate",
		{ "a.edf": edf([ECG], i16(1, 2), { date: "xx.xx.xx" }) },
		["ECG [mV]: 0.001@0 0.002@250"],
		{ rateHz: 4, ...START },
	],
	[
		"BDF triggers",
		{
			"a.bdf": edf([["Status", "-99", "99", "-8388608", "8388607"]], [4, 0, 0x9c, 0, 1, 0x1c], {
				isBdf: true,
			}),
		},
		["Status: 4@0 256@500"],
	],
	[
		"XDF with a clock reset and an unreadable stream",
		{
			"a.xdf": bytes(
				"XDF:",
				stream(1, "int16"),
				stream(2, "int128"),
				xdfSample(40, 1, 60),
				xdfSample(50, 2, 60),
				xdfSample(41, 3, 159),
				xdfSample(55, 4, 159),
			),
		},
		["Belt: 1@0 2@10000 3@100000 4@114000"],
		START,
	],
	[
		"FIT beats between sparse records",
		{
			"a.fit": fitFile(
				RECORD,
				HRV,
				record(FIT_AT, 60),
				[1],
				i16(2_000, 2_001, 2_002),
				[1],
				i16(700, 710, -1),
				record(FIT_AT + 9, 61),
			),
		},
		["Heart rate [bpm]: 60@0 61@9000", "RR [ms]: 2000@2000 2001@4001 2002@6003 700@6703 710@7413"],
	],
	[
		"FIT times since power-on",
		{ "a.fit": fitFile(RECORD, record(5_000, 60), record(5_001, 61)) },
		["Heart rate [bpm]: 60@0 61@1000"],
		START,
	],
	[
		"FIT heart rates from a strap's memory",
		{
			"a.fit": fitFile(
				bytes([0x40, 0, 0, 132, 0, 3, 253, 4, 0x86, 9, 4, 0x86, 6, 1, 2], [0], u32(FIT_AT, 3_072), [70]),
				[0x41, 0, 0, 132, 0, 2, 6, 2, 2, 10, 3, 13, 1, 71, 72, 0x00, 0x00, 0x20],
			),
		},
		["Stored heart rate [bpm]: 70@0 71@1000 72@1500"],
	],
	[
		"FIT developer fields",
		{
			"a.fit": fitFile(
				bytes(
					[0x41, 0, 0, 206, 0, 5, 0, 1, 2, 1, 1, 2, 2, 1, 2, 3, 5, 7, 8, 2, 7],
					[1, 0, 9, 0x84],
					"Form\0W\0",
				),
				bytes([0x60, ...RECORD.slice(1), 1, 9, 2, 0], record(FIT_AT, 60), i16(300)),
			),
		},
		["Heart rate [bpm]: 60@0", "Form [W]: 300@0"],
	],
	[
		"a JSON list",
		{
			"a.json": JSON.stringify(
				[0, 1].map((at) => ({ dateTime: `2024-03-01 10:00:0${at}`, value: { hr: 60 + at } })),
				null,
				2,
			),
		},
		HR,
	],
	[
		"a JSON list in an object",
		{
			"a.json": `{"user": {"name": "x"}, "data": [{"t": ${AT}, "hr": 60}, {"t": ${AT + 1_000}, "hr": 61, "x": NaN}]}`,
		},
		HR,
	],
	[
		"JSON columns with a rate",
		{ "a.json": '{"sample_rate": 1, "start": "2024-03-01T10:00:00Z", "hr": [60, 61]}' },
		HR,
	],
	["JSON rows", { "a.json": `[[${AT}, 60], [${AT + 1_000}, 61]]` }, ["a 2: 60@0 61@1000"]],
	[
		"a JSON list of measurements",
		{
			"a.json": JSON.stringify(
				[0, 1].map((at) => ({ attribute_id: "hr", payload: 60 + at, timestamp: AT + at * 1_000 })),
			),
		},
		HR,
	],
	[
		"JSON Lines with a damaged line",
		{ "a.ndjson": lines(`{"time":${AT},"hr":60}`, '{"time":', `{"time":${AT + 1_000},"hr":"61"}`) },
		HR,
	],
	[
		"an Excel workbook with a sheet of notes",
		{ "a.xlsx": workbook({ Notes: row(1, text("About")), Data: SHEET }) },
		["HR [bpm]: 60.5@0 61.5@1000"],
	],
	["gzip, whatever its name", { "a.csv": gzipSync(TABLE) }, HR],
	[
		"a ZIP archive with other files",
		{
			"a.zip": zip({
				"s/a.csv.gz": gzipSync(TABLE),
				"s/b.png": [137, 80, 78, 71],
				"s/c.xlsx": workbook({ Data: SHEET }),
				"__MACOSX/s/._a": "x",
			}),
		},
		[...HR, "HR [bpm]: 60.5@0 61.5@1000"],
	],
	[
		"Apple Health's archive",
		{
			"export.zip": zip({
				"health/export.xml":
					'<HealthData><Record type="HKQuantityTypeIdentifierHeartRate" unit="count/min" startDate="2024-03-01 11:00:00 +0100" value="72"/></HealthData>',
				"health/export_cda.xml": "<ClinicalDocument></ClinicalDocument>",
				"health/electrocardiograms/a.csv": appleEcg(0),
				"health/electrocardiograms/b.csv": appleEcg(1),
			}),
		},
		["ECG [µV]: -20.125@0 3@2 -20.125@60000 3@60002", "Heart rate [bpm]: 72@0"],
	],
];

it.each(CASES)("reads %s", async (_, files, expected, options) => {
	expect(await summary(files, options)).toEqual(expected);
});

it.each(CASES)("either reads or rejects a damaged copy of %s", async (_, files, _expected, options) => {
	const damaged = fc.constantFrom(...Object.keys(files)).chain((name) => {
		const whole = bytes(files[name]!);
		const place = fc.nat(whole.length - 1);
		const sign = fc.oneof(fc.nat(255), fc.constantFrom(...bytes('-.,09e"\n[{')));
		const content = fc.oneof(
			place.map((end) => whole.subarray(0, end)),
			fc.tuple(place, sign).map(([at, byte]) => whole.with(at, byte)),
		);
		return content.map((each) => ({ ...files, [name]: each }));
	});
	await fc.assert(
		fc.property(damaged, async (each) => {
			await read(each, options).catch((error) => {
				if (error.code !== "unreadable_file") throw error;
			});
		}),
		{ numRuns: Number(process.env.FUZZ_FILES ?? 15) },
	);
});

describe("reports", () => {
	it.each<[RegExp, Files, ReadOptions?]>([
		[/assumed to contain beat-to-beat intervals/, { "a.txt": "800\n810\n" }],
		[/rate of 1 Hz, but the specified 10 Hz/, { "a.csv": TABLE }, { rateHz: 10 }],
		[/rate was not applied/, { "a.fit": fitFile(RECORD, record(FIT_AT, 60)) }, { rateHz: 10 }],
		[/moved by 5 s/, { "a.csv": TABLE }, { startMs: AT + 5_000 }],
		[/not imported: lap/, { "a.fit": fitFile(RECORD, record(FIT_AT, 60), [0x41, 0, 0, 19, 0, 0, 1]) }],
		[/share a timestamp/, { "a.csv": "time_s,x\n0,a\n0,b\n" }],
		[/skipped \(1\): b\.txt/, { "a.zip": zip({ "a.csv": TABLE, "b.txt": "Notes" }) }],
		[
			/line 1202: cells after the last column/,
			{ "a.csv": lines("time_s,x", ...range(1_200).map((at) => `${at},1`), "1200,1,2") },
		],
	])("%s", async (message, files, options) => {
		expect((await read(files, options)).messages).toMatch(message);
	});
});

describe("rejects", () => {
	const pulse = range(200).map((at) => Math.round(520 + 90 * Math.sin(at / 14)));
	it.each<[RegExp, Part]>([
		[/binary data in an unknown format/, range(300).map((at) => (at * 37) % 256)],
		[/binary data in an unknown format/, i16(...range(300))],
		[/unsupported format MATLAB/, "MATLAB 5.0 MAT-file"],
		[/no time column and no sampling rate/, pulse.join("\n")],
		[/incomplete JSON from line 2/, '[{"a": 1},\n{"a": 2},{"a"'],
		[/nested more than 16 levels/, "[".repeat(100_000)],
		[/more than 4096 columns/, `{"a": [1], "b": {${range(21_000).map((n) => `"k${n}": 0`)}}}`],
		[/incomplete compressed data/, gzipSync(TABLE).subarray(0, 30)],
		[/more than 32 MB of unpacked data/, zip({ "a.csv": TABLE }, 2 ** 30)],
		[/incomplete compressed data/, zip({ "a.csv": TABLE.repeat(1_000) }, 10)],
		[/more than 5000000 cells/, workbook({ Data: row(999_999_999, text("x")) })],
		[/unsupported format ZIP/, zip({ "b.zip": zip({ "a.csv": TABLE }) })],
	])("%s", async (message, content) => {
		await expect(read({ a: content })).rejects.toThrow(message);
	});

	it("a gzip file that expands beyond the limit", async () => {
		const bomb = gzipSync(`<HealthData>${`<a b="${"x".repeat(1_000_000)}"/>`.repeat(40)}`, { level: 9 });
		await expect(readAll([fileOf("a.gz", bomb)])).rejects.toThrow("more than 32 MB of unpacked data");
	});
});

it.each([
	["id", ["1", "2"]],
	["who", ["A", "B"]],
])("separates the participants in a column %s", async (title, ids) => {
	const rows = range(4).flatMap((second) => ids.map((id, at) => `${second},${id},${60 + 30 * at + second}`));
	const { signals } = await read({ "a.csv": lines(`time_s,${title},hr`, ...rows) });
	expect(signals.filter(({ signal }) => signal.name === "hr").map(({ values }) => values)).toEqual([
		[60, 61, 62, 63],
		[90, 91, 92, 93],
	]);
});

it("does not take a respiratory rate named RR for beat intervals", async () => {
	expect((await read({ "a.csv": "time_s,RR\n0,14\n1,15\n" })).signals[0]!.signal.type).toBe("other_number");
});

describe("measures a rate", () => {
	it.each<[string, (index: number) => number]>([
		["from timestamps in whole ms", (index) => Math.round((index * 1_000) / 256)],
		["around a pause", (index) => Math.round((index * 1_000) / 256) + (index > 2_000 ? 60_000 : 0)],
		["from bursts", (index) => (Math.floor(index / 12) * 12_000) / 256 + (index % 12) / 100],
	])("%s", (_, timeOf) => {
		expect(measuredRateHz(Float64Array.from(range(4_093), timeOf))).toBeCloseTo(256, 1);
	});

	it("over all blocks", () => {
		const meter = new RateMeter(100);
		for (const stepMs of [10, 10.1, 10.2, 500])
			meter.add(Float64Array.from(range(1_000), (index) => index * stepMs));
		expect(meter.rateHz).toBeCloseTo(1_000 / 10.1, 1);
	});
});

it("measures a short signal with one gap, wherever it is", () => {
	for (const rateHz of [1, 250, 360, 2_000])
		for (const count of [12, 13, 18, 19, 70])
			for (let gapAt = 0; gapAt < count; gapAt++)
				for (const lost of [1, 2, 5]) {
					const timeOf = (_, at) => ((at + (at > gapAt ? lost : 0)) * 1_000) / rateHz;
					expect(measuredRateHz(Float64Array.from({ length: count }, timeOf))).toBe(rateHz);
				}
	expect(measuredRateHz(Float64Array.of(0, 10, 30, 40))).toBe(100);
});
