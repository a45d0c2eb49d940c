import { type SampleBlock, type Signal, usualRateHz } from "@sensocto/formats";
import {
	type AttributeType,
	findAttributeType,
	inferAttributeType,
	type JsonValue,
	LIMITS,
	normalise,
	OTHER_NUMBER,
	readAttributeName,
	STRUCTURED,
	typeOfAttribute,
	unitSymbol,
} from "@sensocto/protocol";
import type { SeriesDescriptor } from "../../storage/history/write/descriptors.ts";
import type { HistorySample, SeriesHandle } from "../../storage/history/write/series-handle.ts";
import { storageKind, strideOf } from "../samples/attribute.ts";

/** History keeps times in steps of 1/1024 ms. */
const FRACTIONS = 1_024;

/** What a person corrects about a signal before it is imported. */
export interface SignalCorrection {
	readonly name?: string | undefined;
	readonly unit?: string | undefined;
	readonly skip?: boolean | undefined;
}

/** A signal of a file as an attribute of a sensor. */
export interface ImportedSignal {
	readonly attributeId: string;
	readonly described: Omit<SeriesDescriptor, "attributeId">;
	/** Appends the samples of a block, and tells how many it took. */
	readonly append: (series: SeriesHandle, block: SampleBlock) => number;
}

/** How a signal is stored; `first` are its first samples, by which its rate shows where the file states none. */
export function importedSignal(
	signal: Signal,
	first: SampleBlock,
	{ name, unit }: SignalCorrection = {},
): ImportedSignal {
	const isJson = !(first.values instanceof Float64Array);
	const read = readAttributeName(name ?? signal.attributeId ?? signal.name) ?? { id: "signal" };
	const type = typeOf(signal, read.id, isJson);
	const shown = name ?? signal.name;
	return {
		attributeId: read.id,
		described: {
			attributeType: type.type,
			unit: unitOf(signal, type, unit),
			samplingRateHz: signal.rateHz ?? rateOf(first.times, type),
			displayName: shown === read.id ? null : shown.slice(0, LIMITS.nameLength).toWellFormed(),
			provenance: "replayed",
			precision: storageKind(type),
			stride: strideOf(type),
			delivery: type.delivery,
		},
		append: appender(signal, type, isJson),
	};
}

function typeOf({ fields, type: named }: Signal, id: string, isJson: boolean): AttributeType {
	const declared = named ?? inferAttributeType(id);
	const type = typeOfAttribute({ attribute_id: id, attribute_type: declared });
	if (isJson) return named !== undefined && findAttributeType(named) !== undefined ? type : STRUCTURED;
	if (fields === undefined) return type.shape === "scalar" ? type : OTHER_NUMBER;
	return type.shape === "vector" && fields.every((field) => placeOf(type, field) !== -1) ? type : STRUCTURED;
}

/** A curve without a unit is in that of its device, whatever is usual for its kind. */
function unitOf(signal: Signal, type: AttributeType, corrected: string | undefined): string | null {
	const unit = (corrected ?? signal.unit)?.slice(0, LIMITS.unitLength).toWellFormed() ?? null;
	if (signal.attributeId !== undefined && corrected === undefined) return unit;
	if (unit !== null) {
		// "/min" and "bpm" are one unit, but breaths are no beats.
		const symbol = unitSymbol(unit);
		return type.unit !== null && unitSymbol(type.unit) === symbol ? type.unit : symbol;
	}
	return type.waveform === true && type.unit !== null ? "a.u." : type.unit;
}

/** The usual number of samples a second; null for what comes when it comes. */
function rateOf(times: Float64Array, { delivery }: AttributeType): number | null {
	return delivery === "event" || times.length < 3 ? null : usualRateHz(times);
}

const placeOf = (type: AttributeType, field: string): number =>
	type.fields.findIndex(({ keys = [], name }) => name === field || keys.includes(field));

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
	const places = fields.map((field) => placeOf(type, field));
	const sample = new Float64Array(type.fields.length);
	return (series, { times, values }) => {
		for (let at = 0; at < times.length; at++) {
			sample.fill(Number.NaN);
			for (let index = 0; index < places.length; index++)
				sample[places[index]!] = values[at * places.length + index] as number;
			series.append(stored(times[at]!), sample);
		}
		return times.length;
	};
}
