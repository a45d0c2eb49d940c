import * as fc from "fast-check";
import { expect, it } from "vitest";
import { bytes, chunk, type Files, f64, fitFile, i16, padded, u32 } from "../testing/binary-files.ts";
import { fileOf, readAll } from "../testing/read-all.ts";

const AT = Date.UTC(2024, 4, 13, 9);
const TIME = new Date(AT).toISOString();

const read = (files: Files) =>
	readAll(Object.entries(files).map(([name, content]) => fileOf(name, bytes(content), 50)));

const bdf = bytes(
	[255],
	padded(167, "BIOSEMI"),
	padded(8, "13.05.24", "09.00.00", 512),
	padded(44, "24BIT"),
	padded(8, 1, 1),
	padded(4, 1),
	padded(96, "Cz"),
	padded(8, "uV", -4_000, 4_000, -8_000_000, 8_000_000),
	padded(80, ""),
	padded(40, 2),
	u32(-2_000_000).subarray(0, 3),
	u32(1_000).subarray(0, 3),
);

/** Returns a FIT file with one heart rate record, followed by messages of three beats each. */
function fit(messages: number) {
	const record = bytes(
		[0x40, 0, 0, 20, 0, 2, 253, 4, 0x86, 3, 1, 2, 0],
		u32((AT - Date.UTC(1989, 11, 31)) / 1_000),
		[72],
	);
	const beats = Array.from({ length: messages }, () => bytes([1], i16(800, 810, 820)));
	return fitFile(record, [0x41, 0, 0, 78, 0, 1, 0, 6, 0x84], ...beats);
}

/** A stream from another computer, which booted days before the recorder. */
const xdf = bytes(
	"XDF:",
	chunk(1, `<info><datetime>${TIME}</datetime></info>`),
	chunk(
		2,
		u32(1),
		"<info><name>Belt</name><channel_count>1</channel_count>",
		"<nominal_srate>4</nominal_srate><channel_format>int16</channel_format></info>",
	),
	chunk(3, u32(1), [1, 2, 8], f64(500_100), i16(7), [0], i16(-7)),
	chunk(4, u32(1), f64(500_100, -500_000)),
);

const place = [47, 8, ...Array(5).fill(Number.NaN)];

/** Sample files, with each signal's expected times (ms since {@link AT}) and values. */
const SAMPLES: [format: string, files: Files, signals: Record<string, [number[], unknown[]]>][] = [
	[
		"BDF",
		{ "a.bdf": bdf },
		{
			Cz: [
				[0, 500],
				[-1_000, 0.5],
			],
		},
	],
	[
		"FIT",
		{ "a.fit": fit(1) },
		{
			"Heart rate": [[0], [72]],
			RR: [
				[800, 1_610, 2_430],
				[800, 810, 820],
			],
		},
	],
	[
		"XDF",
		{ "a.xdf": xdf },
		{
			Belt: [
				[0, 250],
				[7, -7],
			],
		},
	],
	[
		"WFDB",
		{
			"a.hea": "a 1 250 2 9:00:00 13/05/2024\na.dat 16 200(10)/mV 16 0 0 0 0 II\n",
			"a.dat": i16(210, -90),
			"a.atr": [0, 0],
		},
		{
			II: [
				[0, 4],
				[1, -0.5],
			],
		},
	],
	[
		"TCX",
		{
			"a.tcx": `<TrainingCenterDatabase><Lap><Cadence>1</Cadence><Track><Trackpoint><Time>${TIME}</Time>
				<Position><LatitudeDegrees>47</LatitudeDegrees><LongitudeDegrees>8</LongitudeDegrees></Position>
				<HeartRateBpm><Value>72</Value></HeartRateBpm><Extensions><x:Watts>180</x:Watts></Extensions>
				</Trackpoint></Track></Lap></TrainingCenterDatabase>`,
		},
		{ Position: [[0], place], "Heart rate": [[0], [72]], Power: [[0], [180]] },
	],
	[
		"GPX",
		{
			"a.gpx": `<gpx version="1.0" creator="a > b"><rte><rtept lat="1" lon="2"/></rte><trk><trkseg>
				<trkpt lat='47' lon='8'><time>${TIME}</time><speed>1.5</speed></trkpt></trkseg></trk></gpx>`,
		},
		{ Position: [[0], place.with(6, 1.5)] },
	],
	[
		"GPX",
		{
			"route.gpx": `<gpx version="1.1"><rte><rtept lat="47" lon="8"><time>${TIME}</time></rtept></rte></gpx>`,
		},
		{ Position: [[0], place] },
	],
	[
		"Apple Health",
		{
			"export.xml": `<HealthData><Record type="HKQuantityTypeIdentifierOxygenSaturation" sourceName="Watch"
				unit="%" startDate="2024-05-13 11:00:00 +0200" value="0.97"/></HealthData>`,
		},
		{ "Oxygen saturation": [[0], [97]] },
	],
	[
		"Polar HRM",
		{
			"a.hrm":
				"[Params]\nSMode=010000000\nDate=20240513\nStartTime=9:00:00.0\nInterval=5\n[HRData]\n0\t80\n72\t81\n",
		},
		{
			"Heart rate": [[5_000], [72]],
			Cadence: [
				[0, 5_000],
				[80, 81],
			],
		},
	],
	[
		"Empatica E4",
		{ "HR.csv": `${AT / 1_000}\n1\n72\n`, "tags.csv": "", "IBI.csv": "", "info.txt": "About the files" },
		{ "Heart rate": [[0], [72]] },
	],
	["JSON Lines", { "a.ndjson": `{"signals":[null]}\n{"time":${AT},"hr":72}\n` }, { hr: [[0], [72]] }],
	["Table", { "a.csv": `# a\nZeit;"hr"\n13.05.2024 09:00:00;72,5\n` }, { hr: [[0], [72.5]] }],
];

it.each(SAMPLES)("reads the times and values of %s", async (format, files, expected) => {
	const { formats, signals } = await read(files);
	const found = signals.map(({ signal, times, values }) => [
		signal.name,
		[times.map((ms) => ms - AT), values],
	]);
	expect([formats, Object.fromEntries(found)]).toEqual([[format], expected]);
});

it.each(SAMPLES)("either reads corrupt or truncated %s or rejects it as unreadable", async (_, files) => {
	const [name, content] = Object.entries(files)[0]!;
	const whole = bytes(content);
	const place = fc.nat(whole.length - 1);
	const sign = fc.oneof(fc.nat(255), fc.constantFrom(...bytes('-.09e"\n')));
	const damaged = fc.oneof(
		place.map((end) => whole.subarray(0, end)),
		fc.tuple(place, sign).map(([at, byte]) => whole.with(at, byte)),
	);
	await fc.assert(
		fc.property(damaged, async (each) => {
			await read({ ...files, [name]: each }).catch((error) =>
				expect(error).toHaveProperty("code", "unreadable_file"),
			);
		}),
	);
});

it("FIT keeps every beat of a long activity", async () => {
	const { signals } = await read({ "a.fit": fit(2_000) });
	expect(signals.find(({ signal }) => signal.name === "RR")!.values).toHaveLength(6_000);
});

it("imports the streams of two XDF files as two sensors", async () => {
	const { signals } = await read({ "a.xdf": xdf, "b.xdf": xdf });
	expect(new Set(signals.map(({ signal }) => signal.device!.key)).size).toBe(2);
});

it("adds a note for a skipped sidecar file", async () => {
	expect((await read({ "HR.csv": `${AT / 1_000}\n1\n72\n`, "tags.csv": "" })).notes).toEqual(["left_out"]);
});
