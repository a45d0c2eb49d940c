import { isBodySignal, phrase, SensoctoError, typeOfAttribute, unitSymbol } from "@sensocto/protocol";
import type { SignalStatistics } from "@sensocto/protocol/schemas";
import { fieldNames, findSeries, type HistoryReader } from "../../storage/history/read/history-reader.ts";
import { MinuteReader } from "../../storage/history/read/minute-reader.ts";
import type { TimeRange } from "../../storage/history/read/stored-hours.ts";
import { FLOAT4_DIGITS, type StoredSeries } from "../../storage/history/read/stored-series.ts";
import { boundariesOf, type Calendar } from "./calendar.ts";
import { computePeriods, FLOAT8_DIGITS } from "./compute-periods.ts";
import type { MeterKind } from "./meter-readings.ts";

const DEFAULT_GAP_S = 7_200;
const BODY_GAP_S = 60;

/** Angles wrap around: the mean of 350° and 10° is not 180°. */
const ANGLE_UNITS: readonly string[] = ["°", "rad"];

export interface StatisticsQuery extends Calendar {
	readonly sensorId: string;
	readonly attributeId: string;
	/** The times that the caller may read, in order. */
	readonly readable: readonly TimeRange[];
	/** Whether the caller may learn that the signal exists even without a readable sample. */
	readonly knowsSignal: boolean;
	readonly field?: string | undefined;
	readonly meter?: MeterKind | undefined;
	readonly maxGapS?: number | undefined;
}

/**
 * Computes a signal's statistics from one snapshot of its history. Nothing is stored, so edits and grants apply immediately.
 *
 * @returns Undefined if the signal is not stored, or is hidden from the caller.
 * @throws SensoctoError `invalid_zone`, `validation_failed`, and the errors of {@link HistoryReader.read}
 */
export async function readStatistics(
	history: Pick<HistoryReader, "runQueued">,
	query: StatisticsQuery,
): Promise<SignalStatistics | undefined> {
	const { attributeId, every, knowsSignal, meter, readable, sensorId, zone } = query;
	const boundaries = boundariesOf(query);
	return history.runQueued(sensorId, async (client, obtain) => {
		const series = await findSeries(client, query);
		if (series === undefined) return undefined;
		const names = fieldNames(series);
		const field = names.findIndex((name) => query.field === undefined || name === query.field);
		if (field === -1 && !knowsSignal) return undefined;
		if (field === -1) throw missingField(series, names);
		const type = typeOfAttribute(series);
		const maxGapS = query.maxGapS ?? (isBodySignal(type) ? BODY_GAP_S : DEFAULT_GAP_S);
		const periods = await computePeriods(new MinuteReader(client, obtain, series, field), {
			boundaries,
			meter,
			readable,
			maxGapMs: maxGapS * 1_000,
			digits: series.value_kind === "float4" ? FLOAT4_DIGITS : FLOAT8_DIGITS,
		});
		if (!knowsSignal && periods.every(({ count }) => count === 0)) return undefined;
		const unit = type.fields[field]?.unit ?? series.unit;
		const isAngle = ANGLE_UNITS.includes(unitSymbol(unit ?? type.unit ?? ""));
		return {
			sensor_id: sensorId,
			attribute_id: attributeId,
			field: names[field]!,
			unit: unit || null,
			zone,
			every,
			meter: meter ?? null,
			max_gap_s: maxGapS,
			periods: isAngle ? periods.map((period) => ({ ...period, mean: null, integral: null })) : periods,
		};
	});
}

function missingField({ attribute_id }: StoredSeries, names: readonly string[]): SensoctoError {
	const received =
		names.length === 0
			? phrase`statistics need numbers, but ${attribute_id} has text or structured values`
			: phrase`the field must be one of ${names.join(", ")}`;
	return new SensoctoError("validation_failed", { received });
}
