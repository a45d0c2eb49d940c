import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { type AttributeMetadata, typeOfAttribute } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { Attribute, type Sample } from "../../samples/attribute.ts";
import { SampleBlock } from "../../samples/sample-block.ts";
import { DerivedHeart } from "./derived-heart.ts";

const block = new SampleBlock();

const RATE_HZ = 360;
const CLEAN_S = 40;

function recording(name: string): number[] {
	const file = new URL(`../../../../../../packages/simulator/recordings/ecg/${name}.csv.gz`, import.meta.url);
	const lines = gunzipSync(readFileSync(file)).toString().trim().split(/\r?\n/);
	return lines.map(Number).filter((value) => Number.isFinite(value));
}

/** Feeds an ECG as a device would and returns what was derived, by suffix. */
function derive(
	ecg: readonly number[],
	{
		rate = RATE_HZ as number | null,
		pauseAt = Number.POSITIVE_INFINITY,
		unit = "mV",
		isLost = (_index: number): boolean => false,
		timeOf = (index: number): number => Math.trunc((index * 1_000) / RATE_HZ),
	} = {},
) {
	const type = typeOfAttribute({ attribute_id: "ecg", attribute_type: "ecg" });
	const meta = {
		unit,
		displayName: null,
		samplingRateHz: rate,
		provenance: "real" as const,
		derivedFrom: null,
	};
	const attribute = new Attribute("ecg", type, meta);
	const derived: Record<string, { time: number; sample: Sample }[]> = {};
	const heart = new DerivedHeart(attribute, (metadata: AttributeMetadata, time, sample) => {
		derived[metadata.attribute_id] ??= [];
		derived[metadata.attribute_id]!.push({ time, sample });
	});
	ecg.forEach((value, index) => {
		if (isLost(index)) return;
		const time = timeOf(index) + (index >= pauseAt ? 60_000 : 0);
		heart.process(block.setSingle(time, value), attribute.append(time, value, time), time);
	});
	return derived;
}

describe("DerivedHeart", () => {
	const noisy = recording("nstdb-118e00-360hz");
	const clean = noisy.slice(0, CLEAN_S * RATE_HZ);

	it.each([
		[200, RATE_HZ],
		[200, null],
		[1_080, RATE_HZ],
	])(
		"finds the same beats in packets of %i samples with nearly equal times, declared as %s Hz",
		(size, rate) => {
			const timeOf = (index: number): number =>
				((index - (index % size) + size - 1) * 1_000) / RATE_HZ + (index % size) / 100;
			const [expected, found] = [derive(clean), derive(clean, { rate, timeOf })].map(({ ecg_rr }) =>
				ecg_rr!.slice(-20),
			);
			for (const [beat, { sample, time }] of found!.entries()) {
				expect(Math.abs(Number(sample) - Number(expected![beat]!.sample))).toBeLessThan(3);
				expect(Math.abs(time - expected![beat]!.time)).toBeLessThan(30);
			}
		},
	);

	it("estimates the breathing rate from the beats", () => {
		const ecg = Array.from({ length: 70 * RATE_HZ }, (_, index) => {
			const seconds = index / RATE_HZ;
			const beats = 1.1 * seconds + 0.04 * Math.sin((2 * Math.PI * seconds) / 5);
			return Math.exp(-((((beats % 1) - 0.5) / 0.015) ** 2));
		});
		expect(derive(ecg).ecg_rr_breathing?.at(-1)?.sample).toBeCloseTo(12, 0);
	});

	it("derives a steady heart rate and RR intervals that agree with it", () => {
		const { ecg_heartrate: rates = [], ecg_rr: intervals = [] } = derive(clean);
		const known = rates.filter(({ sample }) => Number.isFinite(sample));
		expect(known.length).toBeGreaterThan(30);
		expect(known.every(({ sample }) => (sample as number) > 60 && (sample as number) < 90)).toBe(true);
		const mean = intervals.reduce((sum, { sample }) => sum + (sample as number), 0) / intervals.length;
		expect(60_000 / mean).toBeCloseTo(
			known.reduce((sum, { sample }) => sum + (sample as number), 0) / known.length,
			-1,
		);
	});

	it("emits unknown instead of a guess while the signal is too noisy", () => {
		const { ecg_heartrate: rates = [], ecg_quality: quality = [] } = derive(noisy);
		const during = rates.filter(({ time }) => time > (CLEAN_S + 10) * 1_000);
		expect(during.some(({ sample }) => Number.isNaN(sample))).toBe(true);
		expect(Math.min(...quality.map(({ sample }) => sample as number))).toBeLessThan(66);
	});

	it("gives the same results for an ECG in microvolts", () => {
		const microvolts = derive(
			clean.map((value) => value * 1_000),
			{ unit: "µV" },
		);
		expect(microvolts.ecg_rr!.map(({ time }) => time)).toEqual(
			derive(clean).ecg_rr!.map(({ time }) => expect.closeTo(time, 9)),
		);
	});

	it("measures the sampling rate if the device did not declare one", () => {
		const { ecg_heartrate: rates = [] } = derive(clean, { rate: null });
		expect(rates.filter(({ sample }) => Number.isFinite(sample)).length).toBeGreaterThan(30);
	});

	it("restarts after a gap and emits no interval across it", () => {
		const { ecg_rr: intervals = [] } = derive(clean, { pauseAt: clean.length / 2 });
		expect(Math.max(...intervals.map(({ sample }) => sample as number))).toBeLessThan(2_000);
	});

	it("derives nothing if the sampling rate is too low to detect beats", () => {
		expect(derive(clean, { rate: 20, isLost: (index) => index % 18 > 0 })).toEqual({});
	});

	it.each([20, 250, 500])("ignores a declared rate of %i Hz that the timestamps contradict", (rate) => {
		const expected = derive(clean).ecg_heartrate!.at(-1)!.sample as number;
		expect(derive(clean, { rate }).ecg_heartrate!.at(-1)!.sample).toBeCloseTo(expected, 0);
	});

	it("does not take lost packets for another sampling rate", () => {
		const lossy = derive(clean, { isLost: (index) => index > 4_000 && index < 4_250 });
		expect(lossy.ecg_rr!.length).toBeGreaterThanOrEqual(derive(clean).ecg_rr!.length - 3);
	});
});
