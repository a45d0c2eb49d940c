import { matchBeats } from "../packages/signals/src/fixtures/beat-matching.ts";
import { detectBeats } from "../packages/signals/src/fixtures/detect-beats.ts";
import {
	NOISE_FREE_S,
	type RecordedEcg,
	recordedEcg,
} from "../packages/signals/src/fixtures/recorded-ecg.ts";
import { EcgMonitor } from "../packages/signals/src/index.ts";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { median, significant } from "./statistics.ts";

export const name = "signals";
export const description =
	"Cost and accuracy of R-peak detection on annotated ECGs from the MIT-BIH Noise Stress Test Database (matched one to one within ±75 ms)";

/** Number of passes over a recording per measurement. */
const PASSES = 20;

const share = (value: number): Metric => ({ value: significant(value), unit: "" });

function f1(record: RecordedEcg, untilS = Number.POSITIVE_INFINITY): number {
	const end = untilS * record.samplingRateHz;
	const found = detectBeats(record.signal, record.samplingRateHz).filter((beat) => beat < end);
	return matchBeats(
		record.beats.filter((beat) => beat < end),
		found,
		record.samplingRateHz,
	).f1;
}

function microsecondsPerSample(record: RecordedEcg): number {
	const started = performance.now();
	for (let pass = 0; pass < PASSES; pass++) detectBeats(record.signal, record.samplingRateHz);
	return ((performance.now() - started) * 1_000) / (PASSES * record.signal.length);
}

/** Checks once per second whether a heart rate is available and correct, before and during the noise. */
function heartRate({ samplingRateHz, signal, beats }: RecordedEcg): {
	right: number;
	knownClean: number;
	knownNoisy: number;
} {
	const monitor = new EcgMonitor({ samplingRateHz });
	const seconds: { at: number; known: boolean; right: boolean }[] = [];
	signal.forEach((mv, i) => {
		monitor.push(mv);
		if ((i + 1) % samplingRateHz > 0) return;
		const at = (i + 1) / samplingRateHz;
		const recent = beats.filter((beat) => beat > (at - 8) * samplingRateHz && beat <= i);
		const span = (recent[recent.length - 1]! - recent[0]!) / samplingRateHz;
		const annotated = (60 * (recent.length - 1)) / span;
		const given = monitor.reading.heartRate;
		seconds.push({
			at,
			known: given !== undefined,
			right: given !== undefined && Math.abs(given - annotated) <= annotated / 10,
		});
	});
	const known = (list: typeof seconds): number => list.filter((second) => second.known).length / list.length;
	const given = seconds.filter((second) => second.known);
	return {
		right: given.filter((second) => second.right).length / given.length,
		knownClean: known(seconds.filter((second) => second.at <= NOISE_FREE_S)),
		knownNoisy: known(seconds.filter((second) => second.at > NOISE_FREE_S)),
	};
}

export async function run(context: BenchContext): Promise<Result> {
	const [twelve, six, zero] = [recordedEcg.noise12dB(), recordedEcg.noise(6), recordedEcg.noise0dB()];
	microsecondsPerSample(twelve);
	const cost = median(Array.from({ length: context.repeats }, () => microsecondsPerSample(twelve)));
	const clean = Math.min(f1(twelve, NOISE_FREE_S), f1(zero, NOISE_FREE_S));
	const noisy = f1(twelve);
	const noisier = f1(six);
	const [at12, at0] = [heartRate(twelve), heartRate(zero)];
	const knownClean = Math.min(at12.knownClean, at0.knownClean);
	return {
		metrics: {
			cost: { value: significant(cost, 3), unit: "µs/sample" },
			"F1 noise-free": share(clean),
			"F1 at 12 dB": share(noisy),
			"F1 at 6 dB": share(noisier),
			"F1 at 0 dB": share(f1(zero)),
			"heart rate correct at 12 dB": share(at12.right),
			"heart rate correct at 0 dB": share(at0.right),
			"heart rate available, noise-free": share(knownClean),
			"heart rate available at 12 dB": share(at12.knownNoisy),
			"heart rate available at 0 dB": share(at0.knownNoisy),
		},
	};
}
