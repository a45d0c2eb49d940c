import { typeOfAttribute } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { RunEnd } from "../../../storage/history/write/run-ends.ts";
import { Attribute, type Sample } from "../attribute.ts";
import { SERVER_CLOCK } from "./sample-clock.ts";
import { MIN_STEP_MS } from "./sample-run.ts";

const T = 1_700_000_000_000;

/** Feeds an attribute in the same way as a sensor does. */
class Fed {
	readonly attribute: Attribute;
	clock = { ...SERVER_CLOCK, setting: 1 };
	rounds = false;

	constructor(type: string, samplingRateHz: number | null = null) {
		const meta = { unit: null, displayName: null, provenance: "real" as const, derivedFrom: null };
		const known = typeOfAttribute({ attribute_id: type, attribute_type: type });
		this.attribute = new Attribute(type, known, { ...meta, samplingRateHz });
	}

	/** Feeds one frame of [time, value] samples. Returns their assigned times, with null for duplicates. */
	frame(arrived: number, samples: readonly (readonly [number, Sample])[], stepMs = 0): (number | null)[] {
		this.clock.frame++;
		return samples.map(([reported, sample], k) => {
			const gapMs = (samples[k + 1]?.[0] ?? Number.POSITIVE_INFINITY) - reported;
			const sent = { time: T + reported, sample, gapMs, stepMs: k === 0 ? 0 : stepMs };
			const time = this.attribute.times.place(sent, {
				arrived: T + arrived,
				clock: this.clock,
				rounds: this.rounds,
			});
			if (typeof time !== "number") return null;
			this.attribute.append(time, sample, T + arrived);
			return time - T;
		});
	}

	/** Simulates a reconnect of the device. */
	reconnect(): void {
		this.clock = { ...this.clock };
	}

	get times(): number[] {
		const { ring } = this.attribute;
		return Array.from({ length: ring.length }, (_, k) => ring.timeAt(ring.tail + k) - T);
	}
}

const steps = (times: readonly number[]) => times.slice(1).map((time, k) => time - times[k]!);

describe("samples with the same timestamp", () => {
	it("are spaced by their own intervals if they are beats, within or across packets", () => {
		const belt = new Fed("rr");
		expect(belt.frame(0, [[0, 812]])).toEqual([0]);
		expect(
			belt.frame(1_000, [
				[1_000, 797],
				[1_000, 804],
			]),
		).toEqual([1_000, 1_804]);
		expect([belt.frame(2_000, [[2_000, 821]]), belt.frame(3_000, [[3_000, 800]])]).toEqual([
			[2_000],
			[3_000],
		]);
		expect(belt.frame(3_020, [[3_000, 800]])).toEqual([3_800]);
	});

	it("are spaced at a waveform's declared rate, even if packet times jitter", () => {
		const belt = new Fed("ecg", 130);
		const packet = 73 / 0.13;
		for (let n = 0; n < 20; n++) {
			const reported = Math.round(n * packet) + (n % 3) * 15;
			belt.frame(
				reported + 30,
				Array.from({ length: 73 }, () => [reported, 0.1] as const),
			);
		}
		const { times } = belt;
		expect(times).toHaveLength(20 * 73);
		expect(Math.abs(times.at(-1)! - (20 * 73 - 1) / 0.13)).toBeLessThan(30);
		expect(Math.max(...steps(times))).toBeLessThanOrEqual(9);
		expect(Math.min(...steps(times))).toBeGreaterThanOrEqual(6);
	});

	it("are spaced at the rate measured from packets if none was declared", () => {
		const belt = new Fed("ecg");
		for (let n = 0; n < 6; n++)
			belt.frame(
				n * 500,
				Array.from({ length: 50 }, () => [n * 500, n] as const),
			);
		const { times } = belt;
		expect(times.slice(100)).toEqual(Array.from({ length: 200 }, (_, k) => 1_000 + k * 10));
		expect(belt.attribute.intervalMs).toBeCloseTo(10, 1);
	});

	it("do not move the other samples of a slow logger that repeats a timestamp now and then", async () => {
		// A single row follows each repetition.
		const entry = fc.record({
			rows: fc.integer({ min: 1, max: 4 }),
			gapsS: fc.tuple(fc.integer({ min: 3, max: 3_600 }), fc.integer({ min: 3, max: 3_600 })),
		});
		await fc.assert(
			fc.property(fc.array(entry, { maxLength: 40 }), fc.boolean(), (entries, isUpload) => {
				const stamps: number[] = [];
				let now = 0;
				for (const { gapsS, rows } of entries) {
					stamps.push(...Array(rows).fill(now), now + 1_000 * gapsS[0]);
					now += 1_000 * (gapsS[0] + gapsS[1]);
				}
				const logger = new Fed("temperature");
				const samples = stamps.map((stamp, value) => [stamp, value] as const);
				if (isUpload) logger.frame(now, samples);
				else for (const sample of samples) logger.frame(sample[0], [sample]);
				const movedMs = logger.times.map((time, k) => Math.abs(time - stamps[k]!));
				expect(movedMs).toHaveLength(stamps.length);
				expect(Math.max(0, ...movedMs)).toBeLessThanOrEqual(3);
			}),
		);
	});

	it("are spread over the interval of a slow logger that always sends packets", () => {
		const logger = new Fed("temperature");
		for (let n = 0; n < 6; n++)
			logger.frame(
				n * 600_000,
				Array.from({ length: 10 }, (_, k) => [n * 600_000, k] as const),
			);
		expect(new Set(steps(logger.times.slice(10)))).toEqual(new Set([60_000]));
	});

	it("are spread within the second if the clock has whole-second resolution", () => {
		const thermometer = new Fed("temperature");
		for (let k = 0; k < 40; k++) thermometer.frame(k * 250, [[Math.floor(k / 4) * 1_000, 21.5]]);
		expect(thermometer.times).toEqual(Array.from({ length: 40 }, (_, k) => k * 250));
		const begunLate = new Fed("temperature");
		for (let k = 2; k < 42; k++) begunLate.frame(k * 250, [[Math.floor(k / 4) * 1_000, 21.5]]);
		expect(steps(begunLate.times).slice(0, 5)).toEqual([250, 750, 250, 250, 250]);
		expect(new Set(steps(begunLate.times).slice(5))).toEqual(new Set([250]));
	});

	it("get distinct times however fast they arrive, and do not run ahead", () => {
		const flood = new Fed("temperature");
		const times: number[] = [];
		for (let ms = 0; ms < 1_000; ms++)
			for (let k = 0; k < 100; k++) times.push(flood.frame(ms, [[ms, k]])[0]!);
		expect(steps(times).every((step) => step > 0.001)).toBe(true);
		expect(times.at(-1)).toBeCloseTo(1_000, 0);
	});

	it("are spaced in a backlog as they are live", () => {
		const [live, late] = [new Fed("ecg", 130), new Fed("ecg", 130)];
		late.frame(0, [[60_000, 0]]);
		const send = (belt: Fed) =>
			[0, 90, 210, 295].flatMap((reported) => belt.frame(60_000, Array(13).fill([reported, 0.1 + reported])));
		const times = send(live);
		expect(send(late)).toEqual(times);
		expect(new Set(times).size).toBe(52);
	});

	it("do not delay the later samples of a fast signal", () => {
		const motor = new Fed("numeric");
		const sent = [0, 1, 1, 2, 3, 4, 5].map((time, k) => [time, k] as const);
		expect(motor.frame(5, sent).slice(-2)).toEqual([4, 5]);
	});

	it("continue after the stored samples when numbered batches resume after a restart", () => {
		const level = new Fed("numeric");
		level.clock.source = "numbered";
		level.attribute.times.stream.storedUntil = T + 60;
		const times = level.frame(
			0,
			[1, 2, 3].map((value) => [1, value] as const),
		);
		expect(times.every((time) => time! > 60)).toBe(true);
		expect(new Set(times).size).toBe(3);
	});

	it("get no stored sample's time after a restart, also if a much later sample is stored", () => {
		const packet = (time: number) => Array.from({ length: 60 }, (_, value) => [time, value] as const);
		const stored = new Fed("numeric").frame(0, packet(0));
		const level = new Fed("numeric");
		level.clock.source = "numbered";
		level.attribute.times.stream.storedUntil = T + 3_600_000;
		const resumed = [1, 2].flatMap((time) => level.frame(time, packet(time)));
		expect(new Set([...stored, ...resumed]).size).toBe(180);
		expect(Math.max(...(resumed as number[]))).toBeLessThan(200);
		expect(level.frame(3_000, packet(3_000))[0]).toBe(3_000);
	});

	it("continue after the stored end of their run, however often they resume before a much later sample", () => {
		const storedRuns = new Map<string, readonly RunEnd[]>();
		const times = [0, 0, 1, 1, 2, 2_500].flatMap((time) => {
			const level = new Fed("numeric", 2);
			level.clock = { ...level.clock, source: "numbered", storedRuns };
			level.attribute.times.stream.storedUntil = T + 3_600_000;
			const placed = level.frame(0, Array(7).fill([time, 1]));
			storedRuns.set("numeric", level.attribute.times.runs.ends);
			return placed as number[];
		});
		expect(Math.min(...steps(times))).toBeGreaterThan(0);
	});

	it("are not spread over the length of a preceding pause", () => {
		const level = new Fed("numeric");
		const packet = (reported: number) => level.frame(reported, Array(10).fill([reported, 1]));
		packet(0);
		packet(100);
		expect(packet(60_000).at(-1)).toBe(60_090);
	});

	it("keep their order if they are events", () => {
		const button = new Fed("button");
		expect(
			button.frame(0, [
				[5, Float64Array.of(1, 0)],
				[5, Float64Array.of(1, 1)],
			]),
		).toEqual([5, 5 + MIN_STEP_MS]);
	});

	it("stay at their time if they are texts, however regularly they come in pairs", () => {
		const marker = new Fed("structured");
		for (const time of [0, 2_000, 4_000, 6_000])
			expect(
				marker.frame(time, [
					[time, "tone"],
					[time, "left"],
				]),
			).toEqual([time, time + MIN_STEP_MS]);
	});
});

describe("samples with fractional timestamps", () => {
	it("keep their fraction if they are less than a millisecond apart, even without a declared rate", () => {
		const muscle = new Fed("emg");
		const reported = Array.from({ length: 4_096 }, (_, k) => (k * 1_000) / 2_048);
		for (let k = 0; k < reported.length; k += 64)
			muscle.frame(
				reported[k + 63]!,
				reported.slice(k, k + 64).map((time) => [time, 0] as const),
			);
		expect(muscle.times).toHaveLength(4_096);
		expect(Math.max(...muscle.times.map((time, k) => Math.abs(time - reported[k]!)))).toBeLessThan(0.001);
	});

	it("are produced by spreading fast samples within the millisecond that the device reports", () => {
		const muscle = new Fed("emg", 2_000);
		for (let ms = 0; ms < 100; ms += 10)
			muscle.frame(
				ms + 10,
				Array.from({ length: 20 }, (_, k) => [ms + Math.floor(k / 2), 0] as const),
			);
		expect(muscle.times).toEqual(Array.from({ length: 200 }, (_, k) => k / 2));
	});

	it("stay distinct and within a millisecond, for any signal, rate and order of messages (property)", async () => {
		const gaps = fc.array(fc.constantFrom(0.01, 0.125, 0.25, 0.7, 1, 1.3, 7), {
			minLength: 2,
			maxLength: 60,
		});
		await fc.assert(
			fc.property(
				gaps,
				fc.integer({ min: 1, max: 9 }),
				fc.iterator(fc.nat(), { minLength: Number.POSITIVE_INFINITY }),
				fc.boolean(),
				(gaps, size, random, rounds) => {
					const sent = gaps.map((_, k) => [gaps.slice(0, k + 1).reduce((a, b) => a + b, 0.25), k] as const);
					const messages = [...Map.groupBy(sent, (_, k) => Math.floor(k / size)).values()];
					const order = messages.map((message) => ({ message, key: random.next().value }));
					const motor = new Fed("numeric");
					motor.rounds = rounds;
					const stored = new Map<number, number>();
					for (const { message } of order.sort((a, b) => a.key - b.key))
						for (const [k, time] of motor.frame(1_000, message).entries()) stored.set(time!, message[k]![0]);
					expect(stored.size).toBe(sent.length);
					for (const [time, reported] of stored) expect(Math.abs(time - reported)).toBeLessThan(1.01);
				},
			),
		);
	});

	it("keep their fraction next to a late sample, even if the newest one is only a millisecond later", () => {
		const motor = new Fed("numeric");
		const times = [2.75, 1.25, 1.75, 1.5].flatMap((time) => motor.frame(10, [[time, time]]));
		expect(times).toEqual([2, 1, 1.75, 1.5]);
	});

	it("stay in order behind a sample that was rounded up", () => {
		const motor = new Fed("numeric");
		motor.rounds = true;
		const burst = [0.625, 0.75, 0.875, 1, 1.25].map((time) => [time, time] as const);
		for (const sample of burst) motor.frame(10, [sample]);
		expect(motor.times.map((time) => Number(time.toFixed(3)))).toEqual([1, 1.002, 1.004, 1.006, 1.25]);
	});

	it("are truncated to integer milliseconds for slower signals", () => {
		const heart = new Fed("ecg", 360);
		heart.frame(
			100,
			Array.from({ length: 36 }, (_, k) => [k / 0.36, 0] as const),
		);
		expect(heart.times).toEqual(Array.from({ length: 36 }, (_, k) => Math.floor(k / 0.36)));
	});
});

describe("numbered batches that resume after a restart", () => {
	function resumed(stored: readonly (number | null)[], rounds = false): Fed {
		const level = new Fed("numeric");
		level.clock.source = "numbered";
		level.rounds = rounds;
		level.attribute.times.stream.storedUntil = T + Math.floor(Math.max(...(stored as number[]))) + 1;
		return level;
	}

	it.each([
		["bursts within a millisecond", [0.125, 0.25, 0.5, 1, 7, 40]],
		["a coarse clock", [0, 0, 0, 100]],
	])(
		"give no sample the time of a stored one, wherever the restart divides %s (property)",
		async (_, gapsMs) => {
			const gaps = fc.array(fc.constantFrom(...gapsMs), { minLength: 2, maxLength: 30 });
			const sizes = fc.integer({ min: 1, max: 9 });
			const property = fc.property(gaps, sizes, fc.nat(), fc.boolean(), (gaps, size, cut, rounds) => {
				const sent = gaps.map((_, k) => [gaps.slice(0, k + 1).reduce((a, b) => a + b), k] as const);
				const messages = [...Map.groupBy(sent, (_, k) => Math.floor(k / size)).values()];
				const times: (number | null)[] = [];
				let level = resumed(times, rounds);
				for (const [index, message] of messages.entries()) {
					if (index === cut % messages.length) level = resumed(times, rounds);
					times.push(...level.frame(2_000, message));
				}
				expect(new Set(times).size).toBe(sent.length);
			});
			await fc.assert(property, { numRuns: 2_000 });
		},
	);

	it("keep the times of samples that follow the stored ones", () => {
		const sent = [1.5, 7, 9.5].map((time) => [time, time] as const);
		expect(resumed([0]).frame(2_000, sent)).toEqual([1, 7, 9]);
	});

	it("keep the times of a backlog, so that repeated samples find their originals", () => {
		const sent = [-60_000, -30_000].map((time) => [time, time] as const);
		expect(resumed([0]).frame(2_000, sent)).toEqual([-60_000, -30_000]);
	});
});

describe("resent samples", () => {
	it("are stored once after a reconnect, including the newest", () => {
		const soil = new Fed("numeric");
		for (let n = 0; n < 10; n++) soil.frame(n * 1_000, [[n * 1_000, n]]);
		soil.reconnect();
		const again = [5, 6, 7, 8, 9, 10].map((n) => soil.frame(15_000 + n, [[n * 1_000, n]])[0]);
		expect(again).toEqual([null, null, null, null, null, 10_000]);
		soil.reconnect();
		expect(soil.frame(16_000, [[10_000, 10]])).toEqual([null]);
	});

	it("are stored once if they shared a timestamp", () => {
		const belt = new Fed("rr");
		const packets = [[812], [797, 804], [821], [809, 815]].map((beats, n) =>
			beats.map((rr) => [n * 1_000, rr] as const),
		);
		for (const [n, packet] of packets.entries()) belt.frame(n * 1_000, packet);
		const { times } = belt;
		belt.reconnect();
		expect(packets.slice(1).map((packet) => belt.frame(5_000, packet))).toEqual([
			[null, null],
			[null],
			[null, null],
		]);
		expect(belt.frame(6_000, [[4_000, 790]])).toEqual([4_000]);
		expect(belt.times).toEqual([...times, 4_000]);
	});

	it("are not assumed while a clock with whole seconds repeats its newest timestamp", () => {
		const gauge = new Fed("numeric");
		const times = [1, 1, 2, 1, 2].map((value, n) => gauge.frame(n * 100, [[0, value]])[0]);
		expect(times).toEqual([0, 100, 200, 300, 400]);
	});

	it("are not assumed when numbered batches continue within the second after a reconnect", () => {
		const level = new Fed("numeric");
		level.clock.source = "numbered";
		level.frame(0, [[0, 7]]);
		level.reconnect();
		expect(level.frame(300, [[0, 7]])).toEqual([300]);
	});

	it("are stored once if a window ends with the newest sample, and its others are no longer in memory", () => {
		const soil = new Fed("numeric");
		soil.frame(0, [[0, 9]]);
		const window = [-60_000, -30_000, 0].map((time) => [time, 9] as const);
		expect(soil.frame(1_000, window)).toEqual([-60_000, -30_000, null]);
	});

	it("are recognised by their fraction, even without their neighbours", () => {
		const motor = new Fed("numeric");
		motor.frame(
			10,
			[0, 0.25, 0.5, 9].map((time) => [time, time] as const),
		);
		expect(motor.frame(20, [[0.25, 0.25]])).toEqual([null]);
	});

	it("are accepted if their value differs, as corrections for the history", () => {
		const soil = new Fed("numeric");
		for (let n = 0; n < 5; n++) soil.frame(n * 1_000, [[n * 1_000, n]]);
		expect(soil.frame(5_000, [[3_000, 33]])).toEqual([3_000]);
	});

	it("can correct a value back to the original one", () => {
		const soil = new Fed("numeric");
		for (let n = 0; n < 9; n++) soil.frame(n * 1_000, [[n * 1_000, n]]);
		expect([33, 3, 3].map((value) => soil.frame(9_000, [[3_000, value]])[0])).toEqual([3_000, 3_000, null]);
	});

	it("are stored once from a backlog that is no longer in memory", () => {
		const soil = new Fed("numeric");
		soil.frame(0, [[0, 9]]);
		const backlog = [-90, -60, -60, -30].map((s, k) => soil.frame(20 + k, [[s * 1_000, s]])[0]);
		expect(backlog).toEqual([-90_000, -60_000, null, -30_000]);
		// Samples within one frame are never duplicates, even if they are equal.
		const flat = [-20_000, -20_000, -20_000].map((time) => [time, 0] as const);
		expect(new Set(soil.frame(50, flat)).size).toBe(3);
	});
});

describe("a clock that was set back", () => {
	it("shifts the in-memory samples, so that the newest sample stays last", () => {
		const watch = new Fed("heartrate");
		for (let n = 0; n < 5; n++) watch.frame(n * 1_000, [[3_600_000 + n * 1_000, 60 + n]]);
		watch.clock.setting++;
		for (let n = 5; n < 8; n++) watch.frame(n * 1_000, [[n * 1_000, 140 + n]]);
		const { ring } = watch.attribute;
		expect(ring.valueAt(ring.head - 1)).toBe(147);
		expect(watch.times).toEqual(Array.from({ length: 8 }, (_, n) => n * 1_000));
	});

	it("is not assumed for a backlog on another clock, while the newest sample is not in the future", () => {
		const node = new Fed("temperature");
		node.frame(60_000, [[60_000, 1]]);
		node.clock = { ...SERVER_CLOCK, setting: 2 };
		node.frame(61_000, [[0, 2]]);
		expect(node.times).toEqual([60_000]);
	});

	it("is not assumed when two clocks differ slightly: the sample is inserted as late", () => {
		const node = new Fed("temperature");
		for (let n = 0; n < 5; n++) node.frame(n * 1_000, [[n * 1_000, n]]);
		node.clock = { ...SERVER_CLOCK };
		node.frame(4_010, [[3_990, 9]]);
		expect(node.times).toEqual([0, 1_000, 2_000, 3_000, 3_990, 4_000]);
	});
});
