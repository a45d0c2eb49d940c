import { describe, expect, it } from "vitest";
import type { ReadOptions } from "../recording/recording.ts";
import { bytes, i16 } from "../testing/binary-files.ts";
import { fileOf, readAll } from "../testing/read-all.ts";

/** Returns the values by signal name, besides the result. Undated tables start at 0. */
async function read(lines: readonly unknown[], options: ReadOptions = {}) {
	const result = await readAll([fileOf("t", lines.join("\n"))], { zone: "UTC", ...options }, 86_400_000);
	const values = Object.fromEntries(result.signals.map(({ signal, values }) => [signal.name, values]));
	return { ...result, values };
}

const INTERVALS = [800, 840, 760, 820, 900, 780];
const BEATS = [500, 1_300, 2_140, 2_900, 3_720, 4_620, 5_400];
const SECONDS = BEATS.map((ms) => ms / 1_000);

describe("lists of beat times", () => {
	it.each<[string, unknown[], ReadOptions?]>([
		["seconds", SECONDS],
		["milliseconds", BEATS],
		["a header", ["R-peak time (s)", ...SECONDS]],
		["a header without a time", ["beat_ms", ...BEATS]],
		["dates", ["timestamp", ...BEATS.map((ms) => new Date(1.7e12 + ms).toISOString())]],
		["sample numbers", ["ECG_R_Peaks", ...BEATS.map((ms) => ms / 4)], { rateHz: 250 }],
		["row numbers", ["n,peak_s", ...SECONDS.map((time, row) => `${row},${time}`)]],
		["symbols", ["sample,symbol", "10,+", ...BEATS.map((ms) => `${ms / 4},N`)], { rateHz: 250 }],
		["beat numbers", ["beat,time_s", ...SECONDS.map((time, row) => `${row},${time}`)]],
		["JSON", [JSON.stringify({ beats: SECONDS })]],
	])("with %s", async (_, lines, options) => {
		const { notes, values } = await read(lines, options);
		expect(values.RR).toEqual(INTERVALS);
		expect(notes).toContain("layout_assumed");
	});

	it("need a rate if they may be sample numbers", async () => {
		await expect(read(BEATS.map((ms) => 5_000 + ms / 2))).rejects.toMatchObject({
			details: { needs: "rate" },
		});
	});

	it("come from WFDB annotations if the record has no signal", async () => {
		const words = [(28 << 10) | 5, (1 << 10) | 95, (1 << 10) | 200, (14 << 10) | 10, (5 << 10) | 140, 0];
		const { signals } = await readAll([fileOf("a.hea", "a 0 250\n"), fileOf("a.ecg", bytes(i16(...words)))]);
		expect(signals.at(-1)).toMatchObject({ signal: { type: "rr" }, values: [800, 600] });
	});
});

describe("intervals in evenly spaced rows", () => {
	const intervals = [...INTERVALS, 780, 780, 1_400, ...INTERVALS];
	const held = (stepMs: number): string[] => {
		let beatMs = 0;
		return intervals.flatMap((value, at) => {
			const first = Math.ceil(beatMs / stepMs);
			beatMs += intervals[at + 1] ?? value;
			return Array.from(
				{ length: Math.ceil(beatMs / stepMs) - first },
				(_, row) => `${(first + row) * stepMs},${value}`,
			);
		});
	};

	it.each([1, 200, 500])(
		"give one value per beat, with equal neighbours, at a step of %d ms",
		async (stepMs) => {
			expect((await read(["time_ms,RR", ...held(stepMs)])).values.RR).toEqual(intervals);
		},
	);

	it("are not beats if they were interpolated", async () => {
		const { signals } = await read([
			"time_ms,RR",
			...Array.from({ length: 40 }, (_, k) => `${k * 250},${800 + k}`),
		]);
		expect(signals[0]!.signal.type).toBe("other_number");
	});

	it("keep their numbers in seconds if the user sets the type", async () => {
		const lines = ["time,x", "0,0.8", "0.5,0", "1,0.9"];
		expect((await read(lines, { signals: { x: { type: "rr" } } })).values.x).toEqual([0.8, 0.9]);
	});
});

describe("packets", () => {
	const packets = [0, 40, 80, 400].map((ms) => ({ timestamp: 1.7e12 + ms, ecg: [1, 2, 3, 4, 5] }));
	it.each([
		["JSON", [JSON.stringify({ data: packets })]],
		[
			"a named list",
			[JSON.stringify({ ECG: packets.map(({ ecg, timestamp }) => ({ timestamp, Samples: ecg })) })],
		],
		["JSON Lines", packets.map((each) => JSON.stringify(each))],
		["CSV", ["timestamp,ecg", ...packets.map(({ ecg, timestamp }) => `${timestamp},"[${ecg.join(", ")}]"`)]],
	])("in %s become samples, and a lost packet stays a gap", async (_, lines) => {
		const [{ signal, times, values }] = (await read(lines)).signals as [
			Awaited<ReturnType<typeof read>>["signals"][0],
		];
		expect([signal.type, values.length]).toEqual(["ecg", 20]);
		expect([1, 5, 14, 15, 19].map((at) => times[at]! - 1.7e12)).toEqual([8, 40, 112, 400, 432]);
	});

	it("of intervals end at their timestamp", async () => {
		const rows = [[800], [], [700, 600]].map((rr, k) => ({ time_ms: 1_000 * k + 1_000, rr }));
		expect((await read([JSON.stringify(rows)])).signals).toMatchObject([
			{ signal: { type: "rr" }, times: [1_000, 2_400, 3_000], values: [800, 700, 600] },
		]);
	});

	it("of records share their timestamp", async () => {
		const rows = [0, 100, 200].map((Timestamp) => ({ acc: { Timestamp, Array: [{ x: 1 }, { x: 2 }] } }));
		expect((await read([JSON.stringify(rows)])).signals[0]!.times).toEqual([0, 50, 100, 150, 200, 250]);
	});

	it("are not assumed for the components of a vector", async () => {
		const { messages, values } = await read([
			JSON.stringify([0, 1].map((time) => ({ time, acc: [1, 2, 3] }))),
		]);
		expect(values.acc).toHaveLength(2);
		expect(messages).toContain("stored whole");
	});
});

describe("long tables", () => {
	const rows = (labels: string[]) => labels.map((label, row) => `${1.7e9 + row};${label};${row}`);
	it.each([[[]], [["time;key;val"]]])("are split by signal, with the header %j", async (header) => {
		expect((await read([...header, ...rows(["a", "b", "a", "b"])])).values).toEqual({ a: [0, 2], b: [1, 3] });
	});

	it("are not assumed for a column of conditions", async () => {
		const labels = [...Array(6).fill("rest"), ...Array(6).fill("task")];
		expect((await read(["time;phase;value", ...rows(labels)])).values.value).toHaveLength(12);
	});
});

it.each([",s,-,-", ",ms,,", ",[s],[x],[y]"])("reads %s as a row of units", async (units) => {
	const { values } = await read(["n,time,EDA,HR", units, "1,0,2.5,70", "2,1,2.6,71"]);
	expect(values).toMatchObject({ EDA: [2.5, 2.6], HR: [70, 71] });
});

it.each([
	[["n,x", "1,2", "2,3", "Total,5"]],
	[["phase,x", "rest,2", "task,3", "Total,5"]],
	[["x,n", "2,1", "3,2", ",Mean"]],
])("skips the summary row of %j without a time column", async (lines) => {
	const { messages, values } = await read(lines, { rateHz: 1 });
	expect(values.x).toEqual([2, 3]);
	expect(messages).toContain("line 4: a summary row was skipped");
});

it("reads PhysioNet's tables, which have single quotes", async () => {
	const { signals } = await read([
		"'Elapsed time','II'",
		"'hh:mm:ss.mmm','mV'",
		"'0:00.000',0.5",
		"'0:00.008',0.6",
	]);
	expect(signals).toMatchObject([{ signal: { name: "II", type: "ecg", unit: "mV" }, times: [0, 8] }]);
});

it("infers a thousands separator from a number with two, and reports an ambiguous point", async () => {
	expect((await read(["time;x", "0;1.200", "1;1.200.300"])).values.x).toEqual([1_200, 1_200_300]);
	expect((await read(["time;x", "0;1,200", "1;1,200,300"])).values.x).toEqual([1_200, 1_200_300]);
	expect((await read(["time;x", "0;987", "1;1.012"])).notes).toContain("decimal_assumed");
});

it.each([",", "\t", " "])(
	"aligns the header of R's tables, which omits the row names (%j)",
	async (separator) => {
		const rows = [
			['"date"', '"temp"', '"co2"'],
			['"140"', '"2024-03-01 10:00:00"', 21.5, 600],
			['"141"', '"2024-03-01 10:01:00"', 21.6, 610],
		];
		const lines = rows.map((row) => row.join(separator));
		for (const options of [{}, { recipe: { version: 1, rows: { header_line: 1 } } }])
			expect((await read(lines, options)).values).toEqual({ temp: [21.5, 21.6], co2: [600, 610] });
	},
);

it("reads R's default table with named rows, texts and logical values", async () => {
	const { values } = await read([
		'"time" "heart rate" "valid" "phase"',
		'"first row" 1700000000 60 TRUE "at rest"',
		'"second" 1700000001 NA FALSE "walking"',
		'"third" 1700000002 62 TRUE "walking"',
	]);
	expect(values).toEqual({
		"heart rate": [60, 62],
		valid: ["TRUE", "FALSE", "TRUE"],
		phase: ["at rest", "walking", "walking"],
	});
});

it("keeps the header of a table whose last column has no name", async () => {
	expect((await read(["time,x", "1,5,7", "2,6,8"])).values.x).toEqual([5, 6]);
	expect((await read(['"time","x"', '"1","5","7"', '"2","6","8"'])).values.x).toEqual([5, 6]);
});
