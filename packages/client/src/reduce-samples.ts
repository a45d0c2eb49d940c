import type { BackpressureConfig, Keep, Measurement } from "@sensocto/protocol";
import { groupBy } from "./polyfills.ts";

/**
 * Filters a batch down to the samples that the server currently wants, preserving their order.
 *
 * `latest` keeps one sample per window, so a backlog from an outage retains its shape over time.
 *
 * Samples with an `event` are always kept. So are non-numeric samples when the server requests minimum and maximum.
 */
export function reduceSamples(
	batch: Measurement[],
	{ attributes, recommended_batch_window }: BackpressureConfig,
): Measurement[] {
	if (attributes === undefined) return batch;
	const reduced = new Map<string, Keep>();
	for (const [id, { keep }] of Object.entries(attributes)) if (keep !== "all") reduced.set(id, keep);
	if (reduced.size === 0) return batch;
	const chosen = new Set<Measurement>();
	for (const [id, samples] of groupBy(batch, (measurement) => measurement.attribute_id)) {
		const keep = reduced.get(id);
		if (keep === undefined) for (const sample of samples) chosen.add(sample);
		else choose(samples, keep, recommended_batch_window, chosen);
	}
	return batch.filter((measurement) => chosen.has(measurement));
}

function choose(
	samples: readonly Measurement[],
	keep: Keep,
	windowMs: number,
	chosen: Set<Measurement>,
): void {
	const binMs = keep === "latest" ? windowMs : 1_000 / Number(keep.slice("minmax@".length));
	const plain: Measurement[] = [];
	for (const sample of samples) {
		const isReducible =
			sample.event === undefined && (keep === "latest" || typeof sample.payload === "number");
		if (isReducible) plain.push(sample);
		else chosen.add(sample);
	}
	for (const bin of groupBy(plain, ({ timestamp }) => Math.floor(timestamp / binMs)).values()) {
		if (keep === "latest") chosen.add(bin.at(-1)!);
		else {
			chosen.add(bin.reduce((min, sample) => (numberOf(sample) < numberOf(min) ? sample : min)));
			chosen.add(bin.reduce((max, sample) => (numberOf(sample) > numberOf(max) ? sample : max)));
		}
	}
}

function numberOf(sample: Measurement): number {
	return sample.payload as number;
}
