import {
	fieldIndex,
	measuredRateHz,
	type SampleBlock,
	type Signal,
	type SignalCorrection,
	storedForm,
} from "@sensocto/formats";
import { type AttributeType, type JsonValue, LIMITS, normalise } from "@sensocto/protocol";
import type { SeriesDescriptor } from "../../storage/history/write/descriptors.ts";
import type { HistorySample, SeriesHandle } from "../../storage/history/write/series-handle.ts";
import { storageKind, strideOf } from "../samples/attribute.ts";
import type { Continuation } from "./stored-signal.ts";

/** The history stores times with a resolution of 1/1024 ms. */
const FRACTIONS = 1_024;

/** A signal from a file, mapped to a sensor attribute. */
export interface ImportedSignal {
	readonly attributeId: string;
	readonly described: Omit<SeriesDescriptor, "attributeId">;
	/** Appends the samples of a block and returns how many were accepted. */
	readonly append: (series: Pick<SeriesHandle, "append">, block: SampleBlock) => number;
}

/** Maps a signal to an attribute. If the file declares no rate, it is estimated from the `first` block. */
export function importedSignal(
	signal: Signal,
	first: SampleBlock,
	correction: SignalCorrection = {},
	continuation?: Continuation,
): ImportedSignal {
	const isJson = !(first.values instanceof Float64Array);
	const { id, type, unit } = { ...storedForm(first, correction), ...continuation };
	const append = appender(signal, type, isJson);
	const convert = continuation?.convert;
	const shown = correction.name ?? signal.name;
	return {
		attributeId: id,
		described: {
			attributeType: type.type,
			unit,
			samplingRateHz: signal.rateHz ?? rateOf(first.times, type),
			displayName: shown === id ? null : shown.slice(0, LIMITS.nameLength).toWellFormed(),
			provenance: "replayed",
			precision: storageKind(type),
			stride: strideOf(type),
			delivery: type.delivery,
		},
		append: convert
			? (series, block) => append(series, { ...block, values: (block.values as Float64Array).map(convert) })
			: append,
	};
}

/** Returns the typical sampling rate in Hz, or null for events and for fewer than three samples. */
function rateOf(times: Float64Array, { delivery }: AttributeType): number | null {
	return delivery === "event" || times.length < 3 ? null : measuredRateHz(times);
}

const stored = (time: number): number => Math.round(time * FRACTIONS) / FRACTIONS;

function appender({ fields }: Signal, type: AttributeType, isJson: boolean): ImportedSignal["append"] {
	if (isJson)
		return (series, { times, values }) => {
			let count = 0;
			for (let at = 0; at < times.length; at++) {
				const value = (values as readonly JsonValue[])[at]!;
				const sample: HistorySample | undefined =
					type.shape === "structured" ? value : normalise(type, value);
				if (sample === undefined) continue;
				series.append(stored(times[at]!), sample);
				count++;
			}
			return count;
		};
	if (fields === undefined)
		return (series, { times, values }) => {
			const numbers = values as Float64Array;
			for (let at = 0; at < times.length; at++) series.append(stored(times[at]!), numbers[at]!);
			return times.length;
		};
	if (type.shape === "structured")
		return (series, { times, values }) => {
			for (let at = 0; at < times.length; at++) {
				const sample = fields.map((field, index) => {
					const value = values[at * fields.length + index] as number;
					return [field, Number.isFinite(value) ? value : null] as const;
				});
				series.append(stored(times[at]!), Object.fromEntries(sample));
			}
			return times.length;
		};
	const indexes = fields.map((field) => fieldIndex(type, field));
	const sample = new Float64Array(type.fields.length);
	return (series, { times, values }) => {
		for (let at = 0; at < times.length; at++) {
			sample.fill(Number.NaN);
			for (let index = 0; index < indexes.length; index++)
				sample[indexes[index]!] = values[at * indexes.length + index] as number;
			series.append(stored(times[at]!), sample);
		}
		return times.length;
	};
}
