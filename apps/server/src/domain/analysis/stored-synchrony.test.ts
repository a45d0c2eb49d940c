import { SeededRng } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { SyncRig } from "../synchrony/testing/sync-rig.ts";
import { type StoredMember, storedSynchrony } from "./stored-synchrony.ts";

const START = Date.UTC(2026, 2, 1);
const seconds = (from: number, to: number, start = START) => ({
	from: start + 1_000 * from,
	to: start + 1_000 * to,
});

/** Returns a rhythm of about 0.2 Hz whose rate wanders, as a function of seconds. */
function rhythm(seed: number): (s: number) => number {
	const rng = new SeededRng(seed);
	const waves = [37, 71, 130].map((period) => ({ period, phase: 7 * rng.next() }));
	const rateHz = 0.17 + 0.08 * rng.next();
	return (s) =>
		Math.cos(
			2 * Math.PI * rateHz * s +
				waves.reduce(
					(sum, { period, phase }) => sum + (period / 40) * Math.sin((2 * Math.PI * s) / period + phase),
					0,
				),
		);
}

function member(sensorId: string, samples: number[][], unit: string | null = null): StoredMember {
	async function* read() {
		for (let at = 0; at < samples.length; at += 333) {
			const page = samples.slice(at, at + 333);
			yield {
				times: Float64Array.from(page, ([time]) => time!),
				values: Float64Array.from(page, ([, value]) => value!),
			};
		}
	}
	return { sensorId, signal: { attributeId: "signal", read, unit } };
}

/** Ten minutes of breathing at 10 Hz. */
const belt = (breath: (s: number) => number, start = START): number[][] =>
	Array.from({ length: 6_000 }, (_, n) => [start + 100 * n, breath(n / 10)]);

it("finds when a group gets in sync, and repeats its result", async () => {
	const group = [1, 2, 3].map((seed) =>
		member(
			`s${seed}`,
			belt((s) => rhythm(s < 300 ? seed : 9)(s)),
		),
	);
	const result = await storedSynchrony("respiration", group, seconds(0, 590));
	expect(result).toMatchObject({ problem: null, from: START + 5_000, step_ms: 5_000 });
	expect(result.index).toHaveLength(118);
	expect(result.in_sync.slice(0, 60).filter(Boolean).length).toBeLessThan(6);
	expect(result.in_sync.slice(80)).not.toContain(false);
	expect(result.index.at(-1)).toBe(1);
	expect(await storedSynchrony("respiration", group, seconds(0, 590))).toEqual(result);
	// Earlier samples count, so a point does not depend on where the range starts.
	const late = await storedSynchrony("respiration", group, seconds(450, 590));
	expect(late).toMatchObject({ index: result.index.slice(90), in_sync_s: 140, tested_s: 140 });
	const coarse = await storedSynchrony("respiration", group, seconds(450, 570), 30_000);
	expect(coarse).toMatchObject({ index: late.index.filter((_, point) => point % 6 === 5), in_sync_s: 120 });
});

it("compares heart rhythms in any unit, also before 1970", async () => {
	const start = Date.UTC(1965, 0, 1);
	const heart = (meanMs: number, unitMs: number): number[][] => {
		const [beats, wave] = [[] as number[][], rhythm(4)];
		for (let ms = 0; ms < 400_000;) {
			const rr = meanMs + 40 * wave((ms + meanMs / 2) / 1_000);
			ms += rr;
			beats.push([start + ms, rr / unitMs]);
		}
		return beats;
	};
	const pair = [member("a", heart(800, 1), "ms"), member("b", heart(950, 1_000), "s")];
	const result = await storedSynchrony("heart rate", pair, seconds(300, 380, start));
	expect(result.mean_index).toBeGreaterThan(0.95);
	expect(result.in_sync_s).toBe(80);
});

it("never bridges a gap, and explains a missing result", async () => {
	const samples = belt(rhythm(1));
	const whole = member("a", samples);
	const pair = [whole, member("b", samples.toSpliced(3_000, 600))];
	const interrupted = await storedSynchrony("respiration", pair, seconds(300, 380));
	expect(interrupted).toMatchObject({ problem: "too_few", mean_index: null, in_sync_s: 0 });
	expect(interrupted.members.map(({ accepted_s }) => accepted_s)).toEqual([80, 0]);
	expect(await storedSynchrony("respiration", pair, seconds(0, 70))).toMatchObject({
		problem: "too_short",
		mean_index: null,
	});
	const alone = await storedSynchrony(
		"respiration",
		[whole, { sensorId: "c", signal: undefined }],
		seconds(0, 200),
	);
	expect(alone).toMatchObject({ problem: "too_few", members: [{}, { attribute_id: null, accepted_s: 0 }] });
});

it("reports the index that viewers saw live", async () => {
	const rig = new SyncRig();
	const start = rig.clock.now();
	const breaths = [rhythm(1), rhythm(2), rhythm(3)];
	for (const [n, breath] of breaths.entries()) rig.add(`s${n}`, "respiration", 100, breath);
	await rig.start();
	rig.watch();
	await rig.run(120);
	await rig.stop();
	const group = breaths.map((breath, n) => member(`s${n}`, belt(breath, start)));
	const { from, index, step_ms } = await storedSynchrony("respiration", group, seconds(70, 110, start));
	expect(index).toHaveLength(8);
	for (const [point, value] of index.entries()) {
		const live = rig.updates.find(({ at }) => at >= from + point * step_ms - 500)!;
		expect(value).toBeCloseTo(live.index!, 1);
	}
});
