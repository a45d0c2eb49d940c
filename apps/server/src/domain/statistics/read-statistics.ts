import { isBodySignal, unitSymbol } from "@sensocto/protocol";
import type { SignalStatistics } from "@sensocto/protocol/schemas";
import { filterOf, type Signal } from "../reading/signal.ts";
import { boundariesOf, type Calendar } from "./calendar.ts";
import { computePeriods, digitsOf } from "./compute-periods.ts";
import type { MeterKind } from "./meter-readings.ts";

const DEFAULT_GAP_S = 7_200;
const BODY_GAP_S = 60;

/** Angles wrap around: the mean of 350° and 10° is not 180°. */
const ANGLE_UNITS: readonly string[] = ["°", "rad"];

export interface StatisticsQuery extends Calendar {
	/** Default: the first. */
	readonly field?: string | undefined;
	readonly meter?: MeterKind | undefined;
	readonly maxGapS?: number | undefined;
}

/**
 * Computes a signal's statistics from one snapshot of its history. Nothing is stored, so edits and grants apply immediately.
 *
 * @throws SensoctoError `invalid_zone`, and the errors of {@link Signal.minutes}
 */
export async function readStatistics(signal: Signal, query: StatisticsQuery): Promise<SignalStatistics> {
	const { attributeId, readable, sensorId } = signal;
	const { every, meter, zone } = query;
	const boundaries = boundariesOf(query);
	return signal.minutes(query.field, async (minutes) => {
		const { name, sentUnit, type, unit } = minutes.field;
		const maxGapS = query.maxGapS ?? (isBodySignal(type) ? BODY_GAP_S : DEFAULT_GAP_S);
		const periods = await computePeriods(minutes, {
			boundaries,
			meter,
			readable,
			zone,
			maxGapMs: maxGapS * 1_000,
			digits: digitsOf(minutes.field),
		});
		// A label must not remove a mean that programs already read.
		const isAngle = ANGLE_UNITS.includes(unitSymbol(sentUnit ?? type.unit ?? ""));
		return {
			sensor_id: sensorId,
			attribute_id: attributeId,
			field: name,
			unit: unit || null,
			zone,
			every,
			meter: meter ?? null,
			max_gap_s: maxGapS,
			...filterOf(signal),
			periods: isAngle ? periods.map((period) => ({ ...period, mean: null, integral: null })) : periods,
		};
	});
}
