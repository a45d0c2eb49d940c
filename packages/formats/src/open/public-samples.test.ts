import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { findExternalData } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { fileOf, readAll } from "../testing/read-all.ts";

/** Public sample files of every format, with known content. They are not part of the repository. */
const SAMPLES = findExternalData("formats");

const read = (...paths: string[]) =>
	readAll(paths.map((path) => fileOf(basename(path), readFileSync(`${SAMPLES}/${path}`), 1_000)));

const iso = (ms: number | undefined) => new Date(ms ?? Number.NaN).toISOString();

describe.skipIf(SAMPLES === undefined)("public sample files", () => {
	it("EDF: a sleep recording with two rates", async () => {
		const { notes, signals } = await read("edf/short_psg.edf");
		expect(signals).toHaveLength(7);
		const [eeg, , , , , temperature] = signals;
		expect(eeg!.signal).toMatchObject({ name: "EEG Fpz-Cz", unit: "uV", rateHz: 100 });
		expect(eeg!.values).toHaveLength(30_000);
		expect(eeg!.values.slice(0, 3)).toEqual(
			[5.0168, -2.5788, 1.3597].map((value) => expect.closeTo(value, 4)),
		);
		expect([iso(eeg!.times[0]), iso(eeg!.times.at(-1))]).toEqual([
			"1989-04-24T16:13:00.000Z",
			"1989-04-24T16:17:59.990Z",
		]);
		expect(temperature!.signal).toMatchObject({ name: "Temp rectal", unit: "DegC", rateHz: 1 });
		expect(temperature!.values).toHaveLength(300);
		expect(temperature!.values.slice(0, 3)).toEqual(
			[37.2065, 37.228, 37.2366].map((value) => expect.closeTo(value, 4)),
		);
		expect(notes).toEqual(["zone_assumed", "type_assumed"]);
	});

	it("XDF: a signal with a clock offset, and markers", async () => {
		const { signals } = await read("xdf/minimal.xdf");
		expect(signals.slice(0, 3).map(({ values }) => values[0])).toEqual([192, 255, 238]);
		expect(signals[0]!.signal).toMatchObject({ rateHz: 10, device: { name: "SendDataC" } });
		// 5.1 to 5.9 s on the stream's clock, which was 0.1 s ahead.
		expect(signals[0]!.times.map((time) => time % 60_000)).toEqual([
			5_000, 5_100, 5_200, 5_300, 5_400, 5_500, 5_600, 5_700, 5_800,
		]);
		expect(signals[3]!.values).toHaveLength(9);
		expect(signals[3]!.values[1]).toBe("Hello");
	});

	it("FIT: an hour on an indoor trainer", async () => {
		const { signals } = await read("fit/sample-activity-indoor-trainer.fit");
		const find = (name: string) => signals.find(({ signal }) => signal.name === name)!;
		const heart = find("Heart rate");
		expect([iso(heart.times[0]), iso(heart.times.at(-1))]).toEqual([
			"2011-11-02T12:54:19.000Z",
			"2011-11-02T13:32:02.000Z",
		]);
		expect(heart.values).toHaveLength(2_263);
		expect([...heart.values.slice(0, 2), heart.values.at(-1)]).toEqual([81, 81, 122]);
		expect(find("Power").values.slice(0, 2)).toEqual([102, 85]);
		expect(find("Cadence").values.slice(0, 2)).toEqual([56, 59]);
	});

	it.each([
		["garmin-fenix-5-run.fit", "RR", 113, [1_093, 1_165, 1_063, 983, 919, 896, 938, 968]],
		["event_timestamp.fit", "Stored heart rate", 11_292, [76, 74, 73]],
		["compressed-speed-distance.fit", "Distance", 754, [0, 14.25]],
		["Polar_Sense_PPI.txt", "PP-interval", 442, [1_117, 1_135, 1_295]],
		["Polar_Sense_ACC-first-2000.txt", "X", 2_000, [-777, -778]],
		["NilsPodX-7FAD_20190430_0933.csv", "ecg", 424, [0, -1, -3]],
		["r42_test.acq", "CH4 Input", 7_901, [17.7734375]],
		["test01_00s_skew.hea test01_00s.dat", "ECG_2", 3_997, [-0.07, -0.07, -0.05]],
		[
			"sub-01_task-cuedSGT_physio.json sub-01_task-cuedSGT_run-01_physio.tsv.gz",
			"cardiac",
			26_000,
			[51, -25],
		],
	])("%s: %s", async (files, name, count, first) => {
		const { signals } = await read(...files.split(" ").map((file) => `more/${file}`));
		const { times, values } = signals.find(({ signal }) => signal.name === name)!;
		expect([values.length, values.slice(0, first.length)]).toEqual([count, first]);
		expect(times).toEqual(times.toSorted((a, b) => a - b));
	});

	it("GPX: a track on one line", async () => {
		const { signals } = await read("gpx/around-visnjan-with-car.gpx");
		expect(signals[0]!.times).toHaveLength(104);
		expect(signals[0]!.values.slice(0, 2)).toEqual([45.273518851, 13.7142099626]);
		expect(iso(signals[0]!.times[0])).toBe("2020-12-18T06:15:50.000Z");
	});

	it("Apple Health: records with time zones", async () => {
		const { signals } = await read("apple-health/export.xml");
		expect(signals.map(({ values }) => values.length)).toEqual([1, 1]);
		expect(signals[1]).toMatchObject({ signal: { type: "heartrate", unit: "bpm" }, values: [72] });
		expect(iso(signals[1]!.times[0])).toBe("2018-09-10T09:28:55.000Z");
	});

	it("RR text and Polar HRM: every beat at the end of its interval", async () => {
		const rest = (await read("rr/rest_rri.txt")).signals[0]!;
		expect(rest.values).toHaveLength(910);
		expect(rest.values.slice(0, 3)).toEqual([1_114, 1_113, 1_066]);
		expect(rest.times.at(-1)! - rest.times[0]! + 1_114).toBe(963_434);
		const noisy = (await read("rr/noisy_rri.hrm")).signals[0]!;
		expect(noisy.values).toHaveLength(3_581);
		expect(noisy.values.slice(0, 3)).toEqual([904, 913, 937]);
		expect(iso(noisy.times[0]! - 904)).toBe("2008-01-25T08:57:29.000Z");
		expect(noisy.times.at(-1)! - noisy.times[0]! + 904).toBe(2_403_015);
	});

	it("WFDB: an odd number of packed samples", async () => {
		const { signals } = await read("wfdb/100_3chan.dat", "wfdb/100_3chan.hea");
		expect(signals.map(({ signal }) => signal.name)).toEqual(["I", "II", "III"]);
		expect(signals.map(({ values }) => values.length)).toEqual([999, 999, 999]);
		expect(signals.map(({ values }) => values[0])).toEqual([-0.145, -0.065, -0.145]);
		expect(signals[0]!.signal).toMatchObject({ rateHz: 360, unit: "mV" });
	});

	it("OpenSignals and Shimmer: tables with device-specific headers", async () => {
		const ecg = (await read("csv/opensignals-ecg.txt")).signals;
		expect(ecg).toHaveLength(1);
		expect(ecg[0]!.signal).toMatchObject({ name: "ECG", rateHz: 1_000 });
		expect(ecg[0]!.values).toHaveLength(15_000);
		expect(ecg[0]!.values.slice(0, 3)).toEqual([2_044, 2_044, 2_044]);
		const shimmer = (await read("csv/shimmer3.csv")).signals;
		const skin = shimmer.find(({ signal }) => signal.name === "GSR Skin Conductance")!;
		expect(skin.signal).toMatchObject({ unit: "uS", type: "eda", device: { name: "Shimmer 40AC" } });
		expect(skin.values).toHaveLength(90);
		expect(skin.values[0]).toBeCloseTo(2.49304, 5);
		expect(iso(skin.times[0])).toBe("2020-07-28T10:56:50.034Z");
	});

	it("Empatica E4: one file per signal", async () => {
		const names = ["ACC", "BVP", "EDA", "TEMP", "HR", "IBI", "tags"];
		const { signals } = await read(...names.map((name) => `csv/empatica-e4/${name}.csv`));
		expect(signals.map(({ signal, times }) => [signal.rateHz, times.length])).toEqual([
			...[
				[32, 890],
				[64, 2_054],
				[4, 133],
				[4, 103],
				[1, 28],
				[null, 49],
				[null, 4],
			],
		]);
		const [acceleration, , , temperature, heart, beats] = signals;
		expect(acceleration!.values.slice(0, 3)).toEqual([-1 / 64, 65 / 64, 5 / 64]);
		expect(iso(acceleration!.times[0])).toBe("2019-03-01T15:15:01.000Z");
		expect(temperature!.values[0]).toBe(23.75);
		expect([iso(heart!.times[0]), heart!.values[0]]).toEqual(["2019-03-01T15:15:11.000Z", 88]);
		expect(beats!.times[0]! - acceleration!.times[0]!).toBeCloseTo(145_631.666, 2);
		expect(beats!.values[0]).toBe(0.62509);
	});
});
