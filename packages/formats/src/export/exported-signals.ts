import type { JsonValue } from "@sensocto/protocol";
import type { ColumnOrigin } from "../table/table-layout.ts";

/** Samples of a signal in order of time. */
export interface SamplePage {
	/** In ms since 1970, with fractions. */
	readonly times: Float64Array;
	/** A number for each sample, or for each of its fields; or JSON values. */
	readonly values: Float64Array | readonly JsonValue[];
}

/** A stored signal that is written into a file. */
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
	/** Whether its numbers have 32 or 64 bits, or its samples are JSON. */
	readonly precision: 32 | 64 | "json";
	/** Components of each sample; empty where it is one number or JSON. */
	readonly fields: readonly { readonly name: string; readonly unit: string | null }[];
	/** Its samples, each time from the beginning. */
	read(): AsyncIterable<SamplePage>;
}

/** What somebody noted about a moment, by the clock of the samples. */
export interface ExportedNote {
	readonly atMs: number;
	readonly untilMs: number | null;
	readonly text: string;
	readonly author: string;
}

/** What is written into one file. */
export interface Exported {
	readonly signals: readonly ExportedSignal[];
	readonly notes: readonly ExportedNote[];
	/** The present, in ms since 1970. */
	readonly nowMs: number;
}

/** Writes a file in pieces, as fast as they are asked for. */
export type WriteFile = (exported: Exported) => AsyncGenerator<string | Uint8Array>;

/** What files say about a signal, so that it comes back as what it was. */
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
		clock_offset_ms: signal.clockOffsetMs,
	};
}

/** Which clock a signal's times are of, for formats that have only free text for that. */
export function clockText({ clockOffsetMs }: ExportedSignal): string {
	const offset = clockOffsetMs === null ? "unknown" : `${Number(clockOffsetMs.toFixed(1))} ms`;
	return `UTC; server minus device clock: ${offset}`;
}
