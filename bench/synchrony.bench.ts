import { SyncRig } from "../apps/server/src/domain/synchrony/testing/sync-rig.ts";
import {
	groupIndex,
	type PhaseTrack,
	phaseLocking,
	ShiftTest,
	SyncVerdict,
} from "../packages/signals/src/index.ts";
import { readAnalytic, WINDOW } from "../packages/signals/src/phase/analytic-band.ts";
import {
	breathe,
	coupled,
	independentBreathers,
	SAMPLE_HZ,
	wanderingPhase,
	watchBelts,
} from "../packages/signals/src/synchrony/fixtures/breathers.ts";
import { SeededRng } from "../packages/testkit/src/seeded-rng.ts";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { median, significant } from "./statistics.ts";

export const name = "synchrony";
export const description =
	"Phase, group index and verdict on simulated breathing with a signal-to-noise ratio of 10. Independent people (“strangers”) take 15 ± 2.4 breaths per minute, with 8 % rate drift. Coupled people have leads of 9° and 14° of jitter. Also measures the server's cost for ten people";

/** Number of people simulated for each size of a group of strangers, and the duration in seconds. */
const PEOPLE = 400;
const SECONDS = 600;
/** Time of the first evaluation, which needs 30 s of signal and 60 s of phases. */
const FIRST_EVALUATION_S = 95;
const PAIRS = 300;
/** Duration of the steady-state breathing signals, in seconds. It yields 5 minutes of phases. */
const STEADY_S = 335;
const MEMBERS = 10;

const metric = (value: number, unit = ""): Metric => ({ value: significant(value, 3), unit });
const random = new SeededRng(9);
const test = new ShiftTest(() => random.next(), MEMBERS);

/** Estimates the phase, in radians, 2 s before the end of a window. */
type Reader = (window: Float64Array) => number;

const fitted: Reader = (window) => {
	const z = { re: 0, im: 0 };
	readAnalytic(window, z);
	return Math.atan2(z.im, z.re);
};

/** Textbook baseline: the window's Fourier transform, restricted to the positive frequencies of the band. */
const masked: Reader = (window) => {
	const mean = window.reduce((sum, x) => sum + x, 0) / WINDOW;
	let re = 0;
	let im = 0;
	for (let bin = 3; bin <= 18; bin++) {
		for (let i = 0; i < WINDOW; i++) {
			const angle = (2 * Math.PI * bin * (i - (WINDOW - 9))) / WINDOW;
			re += (window[i]! - mean) * Math.cos(angle);
			im -= (window[i]! - mean) * Math.sin(angle);
		}
	}
	return Math.atan2(im, re);
};

/** Returns the RMS phase error in degrees at the worst breathing rate. */
function phaseError(read: Reader): number {
	const errors = [0.1, 0.15, 0.21, 0.25, 0.29, 0.37, 0.5].map((hz) => {
		const rng = new SeededRng(1);
		const phase = (i: number): number => (2 * Math.PI * hz * i) / 4;
		const signal = Float64Array.from(
			{ length: 3_000 },
			(_, i) => Math.cos(phase(i)) + rng.normal(0, Math.SQRT1_2 / 10),
		);
		let squares = 0;
		let reads = 0;
		for (let end = WINDOW; end <= signal.length; end++, reads++) {
			const error = read(signal.subarray(end - WINDOW, end)) - phase(end - 9);
			squares += Math.atan2(Math.sin(error), Math.cos(error)) ** 2;
		}
		return (Math.sqrt(squares / reads) * 180) / Math.PI;
	});
	return Math.max(...errors);
}

/** Returns the mean index and raw R of strangers, and the fraction of the time they are reported as in sync. */
function measureStrangers(members: number): { index: number; rawR: number; called: number } {
	const sums = { index: 0, rawR: 0, called: 0 };
	let evaluations = 0;
	for (let seed = 0; seed < PEOPLE / members; seed++) {
		const verdict = new SyncVerdict();
		const belts = independentBreathers(new SeededRng(7_919 * seed + 1_000_003 * members), members, SECONDS);
		watchBelts(belts, (tracks, second) => {
			if (second < FIRST_EVALUATION_S) return;
			const { end } = tracks[0]!;
			const group = groupIndex(tracks, end - 120, end)!;
			sums.index += group.index;
			sums.rawR += group.rawR;
			if (verdict.update(second * 1_000, test.pValue(tracks, end))) sums.called++;
			evaluations++;
		});
	}
	return {
		index: sums.index / evaluations,
		rawR: sums.rawR / evaluations,
		called: sums.called / evaluations,
	};
}

/**
 * Returns the fraction of pairs reported as in sync at the end of their signals, and the fraction that is neither
 * reported nor explained by a too regular breathing rate.
 */
function detectionRates(belts: (rng: SeededRng) => Float64Array[]): { found: number; unexplained: number } {
	const counts = { found: 0, unexplained: 0 };
	for (let seed = 0; seed < PAIRS; seed++) {
		const verdict = new SyncVerdict();
		const both = belts(new SeededRng(104_729 * seed + 3));
		const end = both[0]!.length / SAMPLE_HZ;
		watchBelts(both, (tracks, second) => {
			if (second <= end - 15) return;
			const inSync = verdict.update(second * 1_000, test.pValue(tracks, tracks[0]!.end));
			if (second < end) return;
			if (inSync) counts.found++;
			else if (!test.isEven(tracks, tracks[0]!.end)) counts.unexplained++;
		});
	}
	return { found: counts.found / PAIRS, unexplained: counts.unexplained / PAIRS };
}

/**
 * Simulates two people who are in sync from the start. Their common rate varies by the fraction `wander`; less
 * variation gives the test less evidence.
 */
function metronomic(rng: SeededRng, wander: number): Float64Array[] {
	const phases = wanderingPhase(rng, STEADY_S, { rateHz: 0.2 + 0.1 * rng.next(), wander });
	return [0, 1].map(() => {
		const follows = { phases, fromS: 0, lead: 0.15 * rng.normal(), jitter: 0.25 };
		return breathe(rng, STEADY_S, { rateHz: 0.25, wander: 0, follows });
	});
}

/** Simulates two strangers with nearly the same rate, which varies by the fraction `wander`. */
function twins(rng: SeededRng, wander: number): Float64Array[] {
	return [0, 1].map(() => breathe(rng, STEADY_S, { rateHz: 0.25 + 0.003 * rng.normal(), wander }));
}

/** Returns the p-value from surrogates that circularly shift only the last 30 s, including the wrap-around seam. */
function rotationPValue(tracks: readonly PhaseTrack[], end: number): number {
	const agree = (turns: readonly number[]): number => {
		let sum = 0;
		for (let k = 0; k < 120; k++) {
			const at = turns.map((turn) => end - 120 + ((k + turn) % 120));
			const re = tracks.reduce((total, track, m) => total + track.cos(at[m]!), 0);
			const im = tracks.reduce((total, track, m) => total + track.sin(at[m]!), 0);
			sum += re * re + im * im;
		}
		return sum;
	};
	const observed = agree(tracks.map(() => 0));
	let closer = 1;
	for (let i = 0; i < 200; i++) if (agree(tracks.map(() => random.int(0, 119))) >= observed) closer++;
	return closer / 201;
}

/** Returns each test's false positive rate for strangers with the same rate, with one evaluation per pair. */
function falsePositiveRates(wander: number): { shifted: number; rotated: number } {
	const counts = { shifted: 0, rotated: 0 };
	for (let seed = 0; seed < PAIRS; seed++) {
		watchBelts(twins(new SeededRng(15_485_863 * seed + 7), wander), (tracks, second) => {
			if (second !== STEADY_S) return;
			const { end } = tracks[0]!;
			if (test.pValue(tracks, end)! <= 0.05) counts.shifted++;
			if (rotationPValue(tracks, end) <= 0.05) counts.rotated++;
		});
	}
	return { shifted: counts.shifted / PAIRS, rotated: counts.rotated / PAIRS };
}

/** Returns the mean phase locking value of two strangers over 30 s, and how often it is at least 0.7. */
function strangersLocking(): { mean: number; high: number } {
	const values: number[] = [];
	for (let seed = 0; seed < PAIRS; seed++) {
		watchBelts(independentBreathers(new SeededRng(611_953 * seed + 5), 2, 330), (tracks, second) => {
			const { end } = tracks[0]!;
			if (second >= 90 && second % 60 === 30)
				values.push(phaseLocking(tracks[0]!, tracks[1]!, end - 120, end)!);
		});
	}
	const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
	return { mean, high: values.filter((value) => value >= 0.7).length / values.length };
}

/** Returns the index of two people after 2 minutes at 0.21 and 0.29 Hz, and again after 60 s in phase. */
async function scenario18(): Promise<{ alone: number; together: number }> {
	const rig = new SyncRig();
	await rig.start();
	for (const hz of [0.21, 0.29]) {
		rig.add(
			`${hz}`,
			"respiration",
			100,
			(s) => Math.cos(2 * Math.PI * (s < 120 ? hz : 0.25) * s) + rig.rng.normal(0, 0.07),
		);
	}
	rig.watch();
	await rig.run(120);
	const alone = rig.last.index!;
	await rig.run(60);
	const together = rig.last.index!;
	await rig.stop();
	return { alone, together };
}

/** Returns the CPU time of comparing ten people at 25 Hz, in µs per person and second. */
async function cost(): Promise<number> {
	const timed = async (watched: boolean): Promise<number> => {
		const rig = new SyncRig();
		await rig.start();
		for (let i = 0; i < MEMBERS; i++)
			rig.add(`${i}`, "respiration", 40, (s) => Math.cos(2 * Math.PI * (0.2 + 0.01 * i) * s));
		await rig.run(120);
		if (watched) rig.watch();
		await rig.run(60);
		const before = process.cpuUsage();
		await rig.run(120);
		const { system, user } = process.cpuUsage(before);
		await rig.stop();
		return (system + user) / (120 * MEMBERS);
	};
	// Subtract the overhead of the test rig.
	return (await timed(true)) - (await timed(false));
}

export async function run(context: BenchContext): Promise<Result> {
	const error = phaseError(fitted);
	const groups = new Map<number, ReturnType<typeof measureStrangers>>();
	for (let members = 2; members <= MEMBERS; members++) {
		context.log(`${members} strangers`);
		groups.set(members, measureStrangers(members));
	}
	context.log("synchronised pairs");
	const detected = detectionRates((rng) => coupled(rng, 2, 240, 180)).found;
	const steady = detectionRates((rng) => coupled(rng, 2, STEADY_S, 0)).found;
	const rigid = detectionRates((rng) => metronomic(rng, 0.02));
	const rigidest = detectionRates((rng) => metronomic(rng, 0.005));
	const wrong = falsePositiveRates(0);
	const wandering = falsePositiveRates(0.01);
	const locking = strangersLocking();
	const { alone, together } = await scenario18();
	await cost();
	const costs: number[] = [];
	for (let i = 0; i < context.repeats; i++) costs.push(await cost());
	const perMember = median(costs);
	const share = (perMember * MEMBERS) / 10_000;
	const worst = (of: (group: ReturnType<typeof measureStrangers>) => number): number =>
		Math.max(...[...groups.values()].map(of));
	const index = worst((group) => Math.abs(group.index));
	const sizes = [...groups].map(([members, group]) => [
		`${members} strangers in sync`,
		metric(100 * group.called, "%"),
	]);
	return {
		metrics: {
			"phase error": metric(error, "° rms"),
			"strangers' index, worst of 2 to 10": metric(index),
			"strangers' plain R at 2": metric(groups.get(2)!.rawR),
			...(Object.fromEntries(sizes) as Record<string, Metric>),
			"coupled pairs detected": metric(100 * detected, "%"),
			"pairs coupled for 5 minutes, detected": metric(100 * steady, "%"),
			"rate constant to 2 %: detected": metric(100 * rigid.found, "%"),
			"rate constant to 2 %: missed and not flagged as too regular": metric(100 * rigid.unexplained, "%"),
			"rate constant to 0.5 %: detected": metric(100 * rigidest.found, "%"),
			"rate constant to 0.5 %: missed and not flagged as too regular": metric(
				100 * rigidest.unexplained,
				"%",
			),
			"same-rate strangers with p ≤ 0.05": metric(100 * wrong.shifted, "%"),
			"same-rate strangers with p ≤ 0.05, 1 % rate drift": metric(100 * wandering.shifted, "%"),
			"same-rate strangers with p ≤ 0.05, rotating only 30 s": metric(100 * wrong.rotated, "%"),
			"phase error of a masked transform": metric(phaseError(masked), "° rms"),
			"phase locking of strangers": metric(locking.mean),
			"strangers with phase locking ≥ 0.7": metric(100 * locking.high, "%"),
			"index of a pair at different rates": metric(alone),
			"index of that pair after 60 s in phase": metric(together),
			cost: metric(perMember, "µs/member-second"),
			"ten people": metric(share, "% of a core"),
		},
	};
}
