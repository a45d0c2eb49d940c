import { isBodySignal, typeOfAttribute, unitSymbol } from "@sensocto/protocol";
import type { SignalStatistics } from "@sensocto/protocol/schemas";
import type { HistoryReader } from "../../storage/history/read/history-reader.ts";
import type { TimeRange } from "../../storage/history/read/stored-hours.ts";
import { boundariesOf, type Calendar } from "./calendar.ts";
import { computePeriods } from "./compute-periods.ts";
import type { MeterKind } from "./meter-readings.ts";
import { type FieldQuery, readField } from "./read-field.ts";

const DEFAULT_GAP_S = 7_200;
const BODY_GAP_S = 60;

/** Angles wrap around: the mean of 350° and 10° is not 180°. */
const ANGLE_UNITS: readonly string[] = ["°", "rad"];

export interface StatisticsQuery extends Calendar, FieldQuery {
	/** The times that the caller may read, in order. */
	readonly readable: readonly TimeRange[];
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
	return readField(history, query, async ({ digits, index, name, reader, series }) => {
		const type = typeOfAttribute(series);
		const maxGapS = query.maxGapS ?? (isBodySignal(type) ? BODY_GAP_S : DEFAULT_GAP_S);
		const periods = await computePeriods(reader, {
			boundaries,
			meter,
			readable,
			zone,
			maxGapMs: maxGapS * 1_000,
			digits,
		});
		if (!knowsSignal && periods.every(({ count }) => count === 0)) return undefined;
		const unit = type.fields[index]?.unit ?? series.unit;
		const isAngle = ANGLE_UNITS.includes(unitSymbol(unit ?? type.unit ?? ""));
		return {
			sensor_id: sensorId,
			attribute_id: attributeId,
			field: name,
			unit: unit || null,
			zone,
			every,
			meter: meter ?? null,
			max_gap_s: maxGapS,
			periods: isAngle ? periods.map((period) => ({ ...period, mean: null, integral: null })) : periods,
		};
	});
}
