import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import type { LocalClock } from "./local-clock.ts";

/** For rows that are closer together, the instant nearest to the previous row is already the right one. */
const MIN_STEP_MS = 20 * MINUTE_MS;

/** Fraction of a step by which a logger may be early or late. */
const TOLERANCE = 0.1;

/** Corrects the times of one series, in ms since 1970. Must be called in row order. */
export type Pace = (time: number) => number;

/** Moves a local time to the other pass of the repeated hour of autumn, if the next row of its series is due then. */
export function steadyPace(clock: LocalClock): Pace {
	let last = Number.NaN;
	let step = Number.NaN;
	let stepBefore = Number.NaN;
	const resolve = (time: number): number => {
		// The longer of two steps may be a gap.
		const usual = Math.abs(stepBefore) < Math.abs(step) ? stepBefore : step;
		if (Math.abs(usual) < MIN_STEP_MS) return time;
		const due = last + usual;
		const other = time < due ? time + HOUR_MS : time - HOUR_MS;
		const isDue = Math.abs(other - due) <= TOLERANCE * Math.min(Math.abs(usual), HOUR_MS);
		return isDue && clock.toWall(other) === clock.toWall(time) ? other : time;
	};
	return (time) => {
		if (Number.isNaN(time)) return time;
		const resolved = resolve(time);
		stepBefore = step;
		step = resolved - last;
		last = resolved;
		return resolved;
	};
}
