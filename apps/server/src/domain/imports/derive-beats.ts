import { withEvenTimes } from "@sensocto/formats";
import { type AttributeMetadata, typeOfAttribute } from "@sensocto/protocol";
import { WaveformIntervals } from "@sensocto/signals";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { StagedSamples } from "../../storage/history/staging/staged-samples.ts";
import type { SeriesHandle } from "../../storage/history/write/series-handle.ts";
import { storageKind } from "../samples/attribute.ts";
import { derivedHeartRate, derivedIntervals } from "../sensors/derived/derived-heart.ts";
import type { StagedSensor } from "./import-run.ts";

/** Number of samples after which the detection yields to the event loop: a few ms. */
const SLICE_SAMPLES = 10_000;

/**
 * Stages the heart rate and the RR intervals of each of a sensor's ECGs, unless the files contain that kind of signal.
 *
 * The ECG is read back from the staging area, because a file's samples can be in any order.
 *
 * @throws the abort reason of `abort`
 */
export async function deriveBeats(
	staged: StagedSamples,
	sensor: StagedSensor,
	abort: AbortSignal,
): Promise<void> {
	const imported = [...sensor.attributes];
	const writerOf = (metadata: AttributeMetadata, ecgId: string) =>
		imported.some(
			([id, { described }]) =>
				id === metadata.attribute_id || described.attributeType === metadata.attribute_type,
		)
			? undefined
			: derivedWriter(staged, sensor, metadata, ecgId);
	for (const [id, ecg] of imported) {
		const rateHz = ecg.meter?.rateHz ?? ecg.described.samplingRateHz ?? 0;
		if (ecg.described.attributeType !== "ecg" || !WaveformIntervals.supports(rateHz)) continue;
		const [writeRate, writeInterval] = [
			writerOf(derivedHeartRate({ id }), id),
			writerOf(derivedIntervals({ id }), id),
		];
		if (writeRate === undefined && writeInterval === undefined) continue;
		let beats = 0;
		const detector = new WaveformIntervals(rateHz, (time, interval, heartRate) => {
			beats++;
			writeRate?.(time, heartRate);
			if (!Number.isNaN(interval)) writeInterval?.(time, interval);
		});
		for await (const { times, values } of withEvenTimes(staged.read(ecg), rateHz))
			for (let from = 0; from < times.length; from += SLICE_SAMPLES) {
				abort.throwIfAborted();
				const to = from + SLICE_SAMPLES;
				detector.push(times.subarray(from, to), (values as Float64Array).subarray(from, to));
				await staged.waitForCapacity(2 * beats);
				beats = 0;
				await yieldIfBusy();
			}
	}
}

/** Returns a function that appends to a derived signal. The first known value creates the signal. */
function derivedWriter(
	staged: StagedSamples,
	sensor: StagedSensor,
	metadata: AttributeMetadata,
	derivedFrom: string,
): (timeMs: number, value: number) => void {
	const type = typeOfAttribute(metadata);
	const described = {
		attributeType: type.type,
		unit: type.unit,
		samplingRateHz: metadata.sampling_rate ?? null,
		displayName: metadata.display_name ?? null,
		provenance: "derived",
		derivedFrom,
		precision: storageKind(type),
		stride: 1,
		delivery: type.delivery,
	} as const;
	let handle: SeriesHandle | undefined;
	return (timeMs, value) => {
		if (handle === undefined) {
			if (Number.isNaN(value)) return;
			const series = staged.series(described);
			sensor.attributes.set(metadata.attribute_id, { key: series.key, described, meter: null });
			handle = series.handle;
		}
		handle.append(timeMs, value);
	};
}
