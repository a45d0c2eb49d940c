import type { ClockName, JsonValue } from "@sensocto/protocol";
import type { ColumnOrigin } from "../table/table-layout.ts";
import { elapsedSeconds, utcText } from "./number-text.ts";

/** A page of a signal's samples, in time order. */
export interface SamplePage {
	/** In ms since 1970, with fractions. */
	readonly times: Float64Array;
	/** One number per sample or per field of each sample, or one JSON value per sample. */
	readonly values: Float64Array | readonly JsonValue[];
}

/** A manual correction of a signal's heartbeats. Times are in ms, on the clock of the samples. */
export interface BeatCorrection {
	readonly kind: "add" | "remove" | "exclude";
	readonly from: number;
	/** Equal to `from`, unless a range is excluded. */
	readonly to: number;
}

/** A stored signal to export. */
export interface ExportedSignal {
	readonly sensorId: string;
	readonly sensorName: string;
	readonly attributeId: string;
	readonly attributeType: string;
	readonly displayName: string | null;
	readonly unit: string | null;
	readonly rateHz: number | null;
	readonly provenance: string;
	/** Attribution of a recording. */
	readonly source: string | null;
	/** Server time minus device time in ms; null while unknown. */
	readonly clockOffsetMs: number | null;
	/** The size of the largest clock offset that has been added to the times, in ms. Default: 0. */
	readonly shiftMs?: number;
	/** Bit width of the numbers, or `json` if the samples are JSON values. */
	readonly precision: 32 | 64 | "json";
	/** The components of each sample; empty if a sample is one number or a JSON value. */
	readonly fields: readonly { readonly name: string; readonly unit: string | null }[];
	/** The corrections that the samples do not include yet. */
	readonly corrections?: readonly BeatCorrection[];
	/** The expression in `x` whose results the samples are. */
	readonly filter?: string;
	/** The frequency filters of that expression, if it has nothing else. */
	readonly cutoffs?:
		| readonly { readonly kind: "highpass" | "lowpass" | "notch"; readonly hz: number }[]
		| undefined;
	/** The clock of the samples' times. Default: the device's. */
	readonly clock?: ClockName | undefined;
	/** In a table of elapsed time, the instant from which the samples' times count, in ms since 1970. */
	readonly originMs?: number;
	/** Set if the samples are the steps of an aligned table. A JSON null is then a step without a value. */
	readonly isAligned?: true;
	/** Whether the numbers are the codes of events. Default: the name decides. */
	readonly isTrigger?: boolean;
	/** Reads the samples. Each call starts from the beginning. A writer copies what it retains, because the next page may overwrite the last. */
	read(): AsyncIterable<SamplePage>;
}

/** An annotation. Its times use the same clock as the samples. */
export interface ExportedNote {
	readonly atMs: number;
	readonly untilMs: number | null;
	readonly text: string;
	readonly author: string;
	/** Whether only its author or the room's hosts can read it. */
	readonly isPrivate?: boolean;
	/** The sensors to which the annotation applies, with its time on the clock of each. */
	readonly sensorTimes?: ReadonlyMap<string, number>;
}

/** The content of one exported file. */
export interface Exported {
	readonly signals: readonly ExportedSignal[];
	readonly notes: readonly ExportedNote[];
	/** The BIDS participant label of each sensor, by sensor id. Default: sensors are numbered. */
	readonly participants?: ReadonlyMap<string, string | undefined>;
	/** Whether a BIDS dataset keeps free texts, signal names, positions and JSON values. Default: false. */
	readonly keepsDetails?: boolean;
	/** The names of the people concerned, which a BIDS dataset removes from the names of signals. */
	readonly people?: readonly string[];
	/** The current time, in ms since 1970. */
	readonly nowMs: number;
}

/** Generates a file in chunks, at the pace of the consumer. */
export type WriteFile = (exported: Exported) => AsyncGenerator<string | Uint8Array>;

/** Returns the metadata that a file stores about a signal, so that an import can restore it. */
export function originOf(signal: ExportedSignal, column: string, field?: string): ColumnOrigin {
	return {
		column,
		sensor_id: signal.sensorId,
		sensor_name: signal.sensorName,
		attribute_id: signal.attributeId,
		attribute_type: signal.attributeType,
		...(signal.displayName !== null && { display_name: signal.displayName }),
		...(field !== undefined && { field }),
		kind:
			signal.precision === "json" || (field === undefined && signal.fields.length > 0) ? "json" : "number",
		unit: signal.unit,
		sampling_rate_hz: signal.rateHz,
		provenance: signal.provenance,
		source: signal.source,
		clock: signal.clock ?? "device",
		clock_offset_ms: signal.clockOffsetMs,
		...(signal.originMs !== undefined && { origin_utc: utcText(signal.originMs) }),
		...(signal.filter !== undefined && { filter: signal.filter }),
	};
}

/** Returns the clock of a file. A formula is on the server's clock in either case, because it has no other. */
export function clockOfFile({ signals }: Pick<Exported, "signals">): ClockName {
	return signals.every(({ clock }) => clock === "server") ? "server" : "device";
}

/** Returns whether the times of a table's samples and notes count from each signal's origin instead of 1970. */
export function isElapsed({ signals }: Exported): boolean {
	return signals.some(({ originMs }) => originMs !== undefined);
}

/** Returns the JSON of a note in a table of elapsed time. */
export function elapsedNoteOf({ atMs, author, sensorTimes, text, untilMs }: ExportedNote): object {
	return {
		time_s: elapsedSeconds(atMs),
		until_s: untilMs === null ? null : elapsedSeconds(untilMs),
		sensor_ids: [...(sensorTimes?.keys() ?? [])],
		text,
		author,
	};
}

/** Describes the clock of a signal's timestamps, for formats that offer only a free-text field. */
export function clockText({ clock, clockOffsetMs }: ExportedSignal): string {
	if (clock === "server") return "UTC; server clock";
	const offset = clockOffsetMs === null ? "unknown" : `${Number(clockOffsetMs.toFixed(1))} ms`;
	return `UTC; device clock; server minus device: ${offset}`;
}
