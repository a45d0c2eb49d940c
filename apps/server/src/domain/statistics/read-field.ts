import { phrase, SensoctoError } from "@sensocto/protocol";
import { fieldNames, findSeries, type HistoryReader } from "../../storage/history/read/history-reader.ts";
import { MinuteReader } from "../../storage/history/read/minute-reader.ts";
import { FLOAT4_DIGITS, type StoredSeries } from "../../storage/history/read/stored-series.ts";
import { FLOAT8_DIGITS } from "./compute-periods.ts";

export interface FieldQuery {
	readonly sensorId: string;
	readonly attributeId: string;
	/** Whether the caller may learn that the signal exists even without a readable sample. */
	readonly knowsSignal: boolean;
	/** Default: the first. */
	readonly field?: string | undefined;
}

/** One numeric field of a series, in one snapshot of its history. */
export interface StoredField {
	readonly series: StoredSeries;
	readonly index: number;
	readonly name: string;
	/** Number of reliable significant digits in a sample. */
	readonly digits: number;
	readonly reader: MinuteReader;
}

/**
 * Runs a computation on a field of a signal.
 *
 * @returns Undefined if the signal is not stored, or is hidden from the caller and lacks the field.
 * @throws SensoctoError `validation_failed`, and the errors of {@link HistoryReader.read}
 */
export function readField<Result>(
	history: Pick<HistoryReader, "runQueued">,
	query: FieldQuery,
	compute: (field: StoredField) => Promise<Result>,
): Promise<Result | undefined> {
	return history.runQueued(query.sensorId, async (client, obtain) => {
		const series = await findSeries(client, query);
		if (series === undefined) return undefined;
		const names = fieldNames(series);
		const index = names.findIndex((name) => query.field === undefined || name === query.field);
		if (index === -1 && !query.knowsSignal) return undefined;
		if (index === -1) throw missingField(series, names);
		const digits = series.value_kind === "float4" ? FLOAT4_DIGITS : FLOAT8_DIGITS;
		const reader = new MinuteReader(client, obtain, series, index);
		return compute({ series, index, digits, reader, name: names[index]! });
	});
}

function missingField({ attribute_id }: StoredSeries, names: readonly string[]): SensoctoError {
	const received =
		names.length === 0
			? phrase`statistics need numbers, but ${attribute_id} has text or structured values`
			: phrase`the field must be one of ${names.join(", ")}`;
	return new SensoctoError("validation_failed", { received });
}
