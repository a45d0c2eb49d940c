import { DAY_MS } from "@sensocto/protocol";
import type { TimeRange } from "../reading/signal.ts";
import { type MeterKind, type Readings, risesBeside, typicalOf } from "./meter-readings.ts";

/** A meter that runs backwards keeps at least this share of its level in one step, or falls again. A guess. */
const KEPT_SHARE = 0.9;

/** A fall by less than this share of the typical rise is jitter. A guess. */
const JITTER_SHARE = 0.25;

/**
 * Finds the times in which a meter fell gradually, as that of a house with solar panels does. A reset is a single jump.
 * Each lasts from the reading before the first fall until the level is regained, but at most a day.
 */
export function findBackwardRuns(readings: Readings, kind: MeterKind): TimeRange[] {
	const { times, values } = readings;
	const runs: TimeRange[] = [];
	for (let start = 0; start + 1 < times.length; start++) {
		const level = values[start]!;
		if (values[start + 1]! >= level) continue;
		let [end, falls, lowest, gradual] = [start + 1, 0, level, 0];
		for (; end < times.length && values[end]! < level; end++) {
			if (end > start + 1 && times[end]! - times[start]! > DAY_MS) break;
			const [before, value] = [values[end - 1]!, values[end]!];
			if (value >= before) continue;
			if (value >= KEPT_SHARE * before || values[end + 1]! < value) gradual += before - value;
			falls++;
			lowest = Math.min(lowest, value);
		}
		const isRegained = values[end]! >= level && times[end]! - times[start]! <= DAY_MS;
		const isGradual = gradual > (level - lowest) / 2 && (kind === "lifetime" || falls > 2);
		if (isGradual && level - lowest > JITTER_SHARE * typicalRise(readings, start + 1))
			runs.push({ from: times[start]!, to: times[isRegained ? end : end - 1]! });
		start = end - 2;
	}
	return runs;
}

const typicalRise = (readings: Readings, index: number): number =>
	typicalOf([...risesBeside(readings, index, -1), ...risesBeside(readings, index, 1)]) ?? 0;
