import { phrase } from "@sensocto/protocol";
import type { Reading } from "../recording/recording.ts";
import { stampReader } from "../time/read-stamps.ts";
import type { Grid, ReadNumber, RowClock, Timing } from "../time/timing.ts";

/** A timestamp within this many ms of its evenly spaced position counts as jitter. A longer delay is a gap. */
export const JITTER_MS = 500;

/** A note is added if the timestamps drift from the evenly spaced times by more than this many ms. */
const DRIFT_MS = 1_500;

/** Number of ascending rows after which a return to the first time suggests another recording. */
const MIN_RECORDING_ROWS = 20;

/** Pause that is inserted where a clock restarts, in ms. No beat interval can span it. */
const RESTART_PAUSE_MS = 10_000;

/** Compiles a timing. The result creates the clock for the rows of one participant, in ms since 1970. */
export function clockFactory(
	timing: Timing,
	number: ReadNumber,
	file: string,
	reading: Reading,
): () => RowClock {
	const { startMs } = timing;
	if (timing.kind === "rate")
		return () => {
			let row = 0;
			return () => startMs + (row++ * 1_000) / timing.rateHz;
		};
	if (timing.kind === "intervals")
		return () => {
			let time = startMs;
			return (cells) => {
				const intervalMs = (number(cells[timing.column] ?? "") ?? Number.NaN) * timing.unitMs;
				if (!(intervalMs > 0)) return Number.NaN;
				time += intervalMs;
				return time;
			};
		};
	const read = stampReader(timing.stamps, number);
	const stamped: RowClock = (cells) => startMs + read(cells);
	return () => (timing.grid === undefined ? stamped : gridClock(stamped, timing.grid, file, reading));
}

/** Reports when the times start again. Elapsed times then continue, so that the recordings do not overwrite each other. */
export function withRestarts(clock: RowClock, isElapsed: boolean, file: string, reading: Reading): RowClock {
	let [first, last, rows, shiftMs] = [Number.NaN, Number.NaN, 0, 0];
	/** The state before the previous row, if that row seemed to be a restart. */
	let before: [first: number, last: number, shiftMs: number] | undefined;
	let previous: readonly string[] = [];
	return (cells) => {
		const time = clock(cells);
		if (Number.isNaN(time)) return time;
		// A single early time is a damaged row.
		if (before && time >= before[1]) [first, last, shiftMs] = before;
		else if (before)
			reading.note(
				"layout_assumed",
				phrase`${file}: the times start again. Each further part was placed 10 s after the previous one. To separate the parts, name the column that identifies them "participant".`,
			);
		before = undefined;
		if (!(time >= last) && rows < MIN_RECORDING_ROWS) [first, rows] = [time, 0];
		else if (time < last && time - first < (last - first) / 10) {
			// Rows with other columns are further signals of the same recording.
			if (isElapsed && cells.every((cell, at) => !cell === !previous[at])) {
				before = [first, last, shiftMs];
				[shiftMs, first] = [shiftMs + last - time + RESTART_PAUSE_MS, time];
			} else
				reading.note(
					"layout_assumed",
					phrase`${file}: the times start again, so several recordings may have been merged. To separate them, name the column that identifies them "participant".`,
				);
		}
		last = time;
		previous = cells;
		rows++;
		return time + shiftMs;
	};
}

/** Spaces rows evenly from the first timestamp, and starts again after a pause or a clock change. */
function gridClock(stamped: RowClock, { pauseMs, stepMs }: Grid, file: string, reading: Reading): RowClock {
	let [originMs, lastStamp, count] = [Number.NaN, Number.NaN, 0];
	let hasDrifted = false;
	return (cells: readonly string[]): number => {
		const stamp = stamped(cells);
		if (Number.isNaN(stamp)) {
			if (cells.some((cell) => /\d/.test(cell))) count++;
			return stamp;
		}
		const ahead = (stamp - originMs - count * stepMs) * Math.sign(stepMs);
		const step = (stamp - lastStamp) * Math.sign(stepMs);
		if (Number.isNaN(ahead) || (step > pauseMs && ahead > JITTER_MS) || step < -4 * pauseMs)
			[originMs, count] = [stamp, 0];
		else if (!hasDrifted && Math.abs(ahead) > DRIFT_MS) {
			hasDrifted = true;
			reading.note(
				"rate_assumed",
				phrase`${file}: the rate and the timestamps drift apart by more than a second. Check the rate.`,
			);
		}
		lastStamp = stamp;
		return originMs + count++ * stepMs;
	};
}
