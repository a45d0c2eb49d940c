import { quantiseTime } from "../sample-chunk.ts";
import { MIN_STEP_MS, type SampleRun } from "./sample-run.ts";
import type { SignalRuns } from "./signal-runs.ts";

/** Timestamps that are closer together than this (ms) keep their fractions. Rounding errors make 1 ms slightly less. */
const CLOSE_MS = 0.998;

/**
 * Removes the fraction of a timestamp, unless a neighbour is less than a millisecond away. Whole milliseconds take less
 * space in the history. Every release has rounded in this way, so a repeated sample finds its stored original.
 */
export class Rounding {
	/** Whether none of the signal's timestamps has had a fraction, all have lost it, or one has kept it. */
	fractions: "none" | "removed" | "kept" = "none";
	readonly #runs: SignalRuns;

	constructor(runs: SignalRuns) {
		this.#runs = runs;
	}

	/** Hot path. @param gapMs The distance to the next timestamp. */
	round(timestamp: number, gapMs: number, rounds: boolean): number {
		const whole = rounds ? Math.round(timestamp) : Math.floor(timestamp);
		if (whole === timestamp && this.fractions === "none") return timestamp;
		const { backlog, newest, ring } = this.#runs;
		const isNewer = backlog === null || timestamp >= (backlog.timestamp + newest.rounded) / 2;
		const before = isNewer ? newest : backlog;
		if (timestamp === before.timestamp) return before.rounded;
		// A sample on the newer side of the midpoint can still share its millisecond with the backlog.
		const isNearBacklog = backlog !== null && isClose(timestamp - backlog.timestamp);
		const hasNeighbour = isClose(gapMs) || isClose(timestamp - before.timestamp) || isNearBacklog;
		if (whole !== timestamp) this.fractions = hasNeighbour || this.fractions === "kept" ? "kept" : "removed";
		const exact = quantiseTime(timestamp);
		// A sample can be sent again without its neighbours.
		const isRepeated = this.fractions === "kept" && ring.positionOf(exact) !== null;
		const rounded = hasNeighbour || isRepeated ? exact : whole;
		return hasTaken(before, rounded, timestamp) ? before.rounded + MIN_STEP_MS : rounded;
	}
}

function isClose(distanceMs: number): boolean {
	return distanceMs !== 0 && Math.abs(distanceMs) < CLOSE_MS;
}

/** Returns whether a run's last sample was rounded onto the time of a sample with another timestamp, or past it. */
function hasTaken(run: SampleRun, rounded: number, timestamp: number): boolean {
	if (run.timestamp > timestamp) return run.rounded === timestamp;
	return run.rounded >= rounded && run.rounded - run.timestamp > MIN_STEP_MS;
}
