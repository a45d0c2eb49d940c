import { setTimeout as sleep } from "node:timers/promises";
import { BIO_MODULES, type BioModule } from "../../apps/server/src/bio/decision-log.ts";
import type { BenchContext, Metric, Result } from "../benchmark.ts";
import { SensoctoServer } from "../sensocto-server.ts";
import { significant, spreadOf } from "../statistics.ts";
import { NarrowLink } from "./narrow-link.ts";
import { switchOff } from "./switches.ts";
import { type Reception, startSensors, WardViewers } from "./ward.ts";

const SENSORS = 12;
const VIEWERS = 8;
const UPLINK_MBIT = 1;
const LINK_MBIT = 1.25;
const BYTES_PER_MBIT = 125_000;

/** Time for new viewers to fill the link and for the server to react, in ms. */
const SETTLE_MS = 11_000;
const MEASURE_MS = 5_000;

/** The modules that are off in each case. */
type Case = readonly BioModule[];

interface Sample extends Reception {
	readonly mbit: number;
}

const labelOf = (off: Case): string =>
	off.length === 1 ? `${off[0]} off` : `all ${off.length === 0 ? "on" : "off"}`;

/** Measures viewers that share a narrow link, with all modules on, with each one off, and with all off. */
export async function fullUplink({ log, repeats, root }: BenchContext): Promise<Result> {
	const server = await SensoctoServer.start(root, { UPLINK_MBIT: String(UPLINK_MBIT), HOST_SENSOR: "false" });
	const url = `http://127.0.0.1:${server.port}`;
	const samples = new Map<string, Sample[]>();
	const others = BIO_MODULES.filter((module) => module !== "ResourceArbiter");
	const enforced: Case[] = [[], ...others.map((module) => [module])];
	// Without the arbiter, a backlog builds up. Each of these cases gets new viewers, so that it inherits none.
	const unenforced: Case[][] = [[["ResourceArbiter"]], [BIO_MODULES]];
	let stopSensors: (() => Promise<void>) | undefined;
	try {
		stopSensors = await startSensors(url, SENSORS);
		for (let round = 0; round < repeats; round++) {
			for (const cases of [round % 2 === 0 ? enforced : enforced.toReversed(), ...unenforced]) {
				for await (const [off, sample] of measure(server.port, cases)) {
					const label = labelOf(off);
					samples.set(label, [...(samples.get(label) ?? []), sample]);
					const [focused, background] = [sample.high.meanMs, sample.medium.meanMs].map(Math.round);
					log(
						`${label}: focused ${focused} ms, background ${background} ms, ${significant(sample.mbit, 3)} Mbit/s`,
					);
				}
			}
		}
	} finally {
		await stopSensors?.();
		await server.stop();
	}
	return judge(samples);
}

/** Measures cases one after the other, with the same viewers. */
async function* measure(port: number, cases: readonly Case[]): AsyncGenerator<[Case, Sample]> {
	await switchOff(port, cases[0]!);
	const link = await NarrowLink.open(port, LINK_MBIT * BYTES_PER_MBIT);
	let viewers: WardViewers | undefined;
	try {
		viewers = await WardViewers.open(link.url, VIEWERS, SENSORS);
		await sleep(SETTLE_MS);
		for (const off of cases) {
			await switchOff(port, off);
			const [bytes, start] = [link.bytes, performance.now()];
			const reception = await viewers.measure(MEASURE_MS);
			const seconds = (performance.now() - start) / 1_000;
			yield [off, { ...reception, mbit: (link.bytes - bytes) / seconds / BYTES_PER_MBIT }];
		}
	} finally {
		viewers?.close();
		link.close();
	}
}

function judge(samples: ReadonlyMap<string, readonly Sample[]>): Result {
	const [on, off] = [samples.get("all on")!, samples.get("all off")!];
	const ratio = (level: "high" | "medium"): Metric =>
		spreadOf(
			on.map((sample, round) => sample[level].meanMs / off[round]![level].meanMs),
			"",
		);
	const metrics: Record<string, Metric> = {
		"focused age, on / off": ratio("high"),
		"background age, on / off": ratio("medium"),
	};
	for (const [label, each] of samples) {
		const of = (read: (sample: Sample) => number, unit: string): Metric => spreadOf(each.map(read), unit);
		metrics[`${label}: focused age`] = of(({ high }) => high.meanMs, "ms");
		metrics[`${label}: focused age p95`] = of(({ high }) => high.p95Ms, "ms");
		metrics[`${label}: focused samples`] = of(({ completeness }) => 100 * completeness.high, "%");
		metrics[`${label}: background age`] = of(({ medium }) => medium.meanMs, "ms");
		metrics[`${label}: background samples`] = of(({ completeness }) => 100 * completeness.medium, "%");
		metrics[`${label}: traffic`] = of(({ mbit }) => mbit, "Mbit/s");
	}
	return {
		metrics,
		notes: [
			"An age is the mean time since the newest received sample was taken. Background values are on screen, but not focused.",
			"On the full uplink without the ResourceArbiter, the backlog grows until the sockets' buffers are full, so those ages depend on the duration and the system.",
			"The predictor and the scheduler need days of history, and the tuner takes one step a minute, so a run shows their cost but not their long-term effect.",
		],
	};
}
