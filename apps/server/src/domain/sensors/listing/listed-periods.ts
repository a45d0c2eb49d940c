/** Limits the clock periods of a summary, whose starts would reveal that a device was in use while it was not shared. */

import { offsetAt, type SensorSummary } from "@sensocto/protocol";
import { lastOpening } from "../../../policy/computed-values.ts";
import { latestStartForAll } from "../../../policy/grants.ts";
import type { SensorResource } from "../../../policy/resources.ts";

/** Whether a summary has a period that started before the sensor was shared with one of its viewers. */
export function hasPersonalPeriods({ clock_periods }: SensorSummary, sensor: SensorResource): boolean {
	const first = clock_periods?.find(({ from }) => from > 0);
	return first !== undefined && first.from <= Math.max(lastOpening(sensor) ?? 0, latestStartForAll(sensor));
}

/** Removes what a summary reveals about the clock before a server time in ms. Returns the same object if there is nothing. */
export function withPeriodsSince(summary: SensorSummary, startMs: number): SensorSummary {
	const { clock_periods: periods = [], ...rest } = summary;
	const index = periods.findLastIndex(({ from }) => from > 0 && from <= startMs);
	if (index < 0) return summary;
	const [period, later] = [periods[index]!, periods.slice(index + 1)];
	const offset_ms = Math.round(offsetAt(periods, startMs));
	if (offset_ms === 0 && later.length === 0) return rest;
	return { ...rest, clock_periods: [{ ...period, offset_ms, from: period.drifts ? startMs : 0 }, ...later] };
}
