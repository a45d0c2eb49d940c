import { setTimeout as sleep } from "node:timers/promises";
import type { BenchContext, Metric, Result } from "../benchmark.ts";
import { PREVIOUS, RELEASES, releaseDirectory } from "../peers/releases.ts";
import type { SensoctoServer } from "../sensocto-server.ts";
import { interleave, ratioOf, spreadOf } from "../statistics.ts";
import { type Crowd, MIXES } from "./crowd.ts";
import {
	type Arm,
	describeSample,
	measureNeed,
	type Sample,
	takeSample,
	withCrowdedServer,
} from "./crowded-server.ts";
import { overrideLoad } from "./switches.ts";
import { whileThrottled } from "./throttle.ts";

/** The server's CPU time, in percent of what the load needs on this machine. A turn goes through them in this order. */
const SHARES = [120, 80, 60];

const ON = "all on";
const OFF = "all off";

const SETTLE_MS = 4_000;
const MEASURE_MS = 9_000;

/** One sample for each of the {@link SHARES}. */
type Turn = readonly Sample[];

/** Measures a server with too little CPU time: with all modules, with none, and in the previous release. */
export async function saturatedCpu(
	{ log, peers, repeats, root }: BenchContext,
	name: keyof typeof MIXES,
): Promise<Result> {
	const arms: Record<string, Arm> = {
		[ON]: { checkout: root, isAdaptive: true },
		[OFF]: { checkout: root, isAdaptive: false },
	};
	if (peers?.includes(PREVIOUS) ?? true)
		arms[PREVIOUS] = { checkout: await releaseDirectory(RELEASES[PREVIOUS]!), isAdaptive: true };
	const need = await measureNeed(root, MIXES[name]);
	log(`${name} needs ${Math.round(100 * need)} % of a core`);
	let dropped = 0;
	const turns: Record<string, () => Promise<Turn>> = {};
	for (const [label, arm] of Object.entries(arms)) {
		turns[label] = () =>
			withCrowdedServer(arm, MIXES[name], async (server, crowd) => {
				const turn = await measure(server, crowd, need);
				for (const [k, sample] of turn.entries()) log(`${SHARES[k]} %, ${label}: ${describeSample(sample)}`);
				if (label !== ON) return turn;
				// This ends the pauses without the load level's delay.
				await overrideLoad(server.port, "normal");
				const losses = await crowd.finish();
				if (losses.missing !== 0)
					throw new Error(`${losses.missing} samples are neither stored nor counted as dropped`);
				dropped += losses.dropped;
				return turn;
			});
	}
	const measured = await interleave(turns, repeats);
	const metrics: Result["metrics"] = {
		[`${name}: CPU need`]: spreadOf([100 * need], "%"),
		[`${name}: samples dropped`]: { value: dropped, unit: "" },
	};
	for (const [k, share] of SHARES.entries()) {
		const samples = new Map(
			Object.entries(measured).map(([label, all]) => [label, all.map((turn) => turn[k]!)]),
		);
		Object.assign(metrics, metricsOf(`${name} at ${share} %`, samples));
	}
	return { metrics };
}

async function measure(server: SensoctoServer, crowd: Crowd, need: number): Promise<Turn> {
	const samples: Sample[] = [];
	for (const share of SHARES) {
		await whileThrottled(server.pid, (need * share) / 100, async () => {
			await sleep(SETTLE_MS);
			samples.push(await takeSample(server, crowd, MEASURE_MS));
		});
	}
	return samples;
}

/** @param arms each arm's samples at one share. */
function metricsOf(prefix: string, arms: ReadonlyMap<string, readonly Sample[]>): Result["metrics"] {
	const on = arms.get(ON)!;
	const added = on.map(({ high }, turn) => high.meanMs - arms.get(OFF)![turn]!.high.meanMs);
	const metrics: Result["metrics"] = {
		[`${prefix}: focused age added by the modules`]: spreadOf(added, "ms"),
	};
	for (const [arm, samples] of arms) {
		const label = `${prefix}, ${arm}`;
		const of = (read: (sample: Sample) => number, unit = "ms"): Metric => spreadOf(samples.map(read), unit);
		if (arm !== ON)
			metrics[`${prefix}: focused age, ratio to ${arm}`] = ratioOf(on, samples, ({ high }) => high.meanMs);
		metrics[`${label}: focused age`] = of(({ high }) => high.meanMs);
		metrics[`${label}: focused age p95`] = of(({ high }) => high.p95Ms);
		metrics[`${label}: visible age`] = of(({ medium }) => medium.meanMs);
		metrics[`${label}: visible samples`] = of(({ completeness }) => 100 * completeness.medium, "%");
		metrics[`${label}: HTTP response`] = of(({ responseMs }) => responseMs);
		metrics[`${label}: paused devices`] = of(({ paused }) => paused, "");
	}
	return metrics;
}
