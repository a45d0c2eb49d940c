import { phrase } from "@sensocto/protocol";
import { BEAT_NAME, typicalBeat, typicalInterval } from "../heart/beat-signals.ts";
import { measuredRateHz } from "../measured-rate.ts";
import type { Reading } from "../recording.ts";
import { needsOption, unreadable } from "../unreadable.ts";
import { clockReader } from "./date-cells.ts";
import type { RowClock, TableSample, TableTiming } from "./table-layout.ts";
import { dateOf, type TimeColumn } from "./time-column.ts";

/** A timestamp within this many ms of its evenly spaced position counts as jitter. A longer delay is a gap. */
const JITTER_MS = 500;

/** A note is added if the timestamps drift from the evenly spaced times by more than this many ms. */
const DRIFT_MS = 1_500;

/** Number of ascending rows after which a return to the first time suggests another recording. */
const MIN_RECORDING_ROWS = 20;

/** Pause that is inserted where a clock restarts, in ms. No beat interval can span it. */
const RESTART_PAUSE_MS = 10_000;

/**
 * Decides where the time of each row comes from. In order of precedence: the rate in the options, the rate in the header
 * if the timestamps only show when the samples arrived, the timestamps, and the sum of beat intervals.
 *
 * @param stamps the times of the first rows of one participant
 * @param isSampled whether each row is one sample of numeric signals, so that a rate can apply
 * @throws SensoctoError `unreadable_file` if the table has none of these
 */
export function timingOf(
	sample: TableSample,
	time: TimeColumn | null,
	stamps: Float64Array,
	isSampled: boolean,
): TableTiming {
	const { file, head, reading } = sample;
	const startMs = (): number =>
		(reading.givenStart() ?? dateOf(head.start, sample) ?? reading.startOf(file)) + head.offsetMs;
	if (time === null) {
		const rateHz = reading.givenRate(file, head.rateHz) ?? head.rateHz;
		if (rateHz === null) return beatTiming(sample, startMs);
		const start = startMs();
		return {
			rateHz,
			newClock: () => {
				let row = 0;
				return () => start + (row++ * 1_000) / rateHz;
			},
		};
	}
	const start = time.isRelative ? startMs() - (time.isClock ? countedTwice(sample, stamps[0]!) : 0) : 0;
	const steps = stamps.slice(1).map((stamp, index) => stamp - stamps[index]!);
	if (
		time.isCounter &&
		(head.rateHz !== null || (reading.options.rateHz !== undefined && !reading.isShared))
	) {
		const rateHz = reading.givenRate(file, head.rateHz) ?? head.rateHz!;
		// `time.read` parses the sample number as seconds and returns ms, so dividing by the rate gives the time in ms.
		return { rateHz, newClock: () => (cells) => start + time.read(cells) / rateHz };
	}
	if (!reading.options.rateHz && steps.length > 0 && steps.every((step) => step > 0 && step < 0.000_9))
		throw unreadable(file, phrase`samples that are less than 1 µs apart`);
	time.noteAssumptions();
	const stamped = (cells: readonly string[]): number => start + time.read(cells);
	if (!isSampled) return { rateHz: null, newClock: () => stamped };
	const ownHz = measuredRateHz(stamps);
	const stepMs = 1_000 / (head.rateHz ?? Number.NaN);
	const isRegular =
		steps.filter((step) => Math.abs(step - stepMs) < stepMs / 10).length >= 0.9 * steps.length;
	const spanMs = stamps.at(-1)! - stamps[0]!;
	const fits =
		spanMs >= 0 &&
		(Math.abs(spanMs - steps.length * stepMs) < 2 * JITTER_MS ||
			Math.abs((ownHz ?? 0) * stepMs - 1_000) < 200);
	const statedHz = head.origins.length === 0 && (isRegular || fits) ? head.rateHz : null;
	const rateHz = reading.givenRate(file, statedHz ?? ownHz) ?? statedHz;
	if (rateHz === null || (isRegular && rateHz === statedHz)) return { rateHz, newClock: () => stamped };
	reading.note(
		"times_changed",
		phrase`${file}: the samples were spaced evenly at ${rateHz} Hz. The timestamps determine the start and the gaps.`,
	);
	const pauseMs = Math.max(JITTER_MS, 1_500 / rateHz, 1.5 * (typicalInterval(steps.map(Math.abs)) || 0));
	return {
		rateHz,
		newClock: () => gridClock(stamped, (spanMs < 0 ? -1_000 : 1_000) / rateHz, pauseMs, sample),
	};
}

/** Returns the time of day of the stated start in ms if the rows have times of day, and 0 if they have elapsed times. */
function countedTwice({ head, reading }: TableSample, firstMs: number): number {
	const startMs = clockReader(false)(/\d\d?:\d\d[\d:.]*(?: ?[AP]M)?/i.exec(head.start ?? "")?.[0] ?? "");
	return reading.options.startMs === undefined && firstMs > Math.max(startMs / 2, startMs - 60_000)
		? startMs
		: 0;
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
function gridClock(
	stamped: (cells: readonly string[]) => number,
	stepMs: number,
	pauseMs: number,
	{ file, reading }: TableSample,
) {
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

/** Places each row at the end of its beat interval. */
function beatTiming(
	{ column, file, names, number, reading }: TableSample,
	startMs: () => number,
): TableTiming {
	const index = names.findIndex((name) => BEAT_NAME.test(name));
	const typical =
		index === -1 ? Number.NaN : typicalBeat(column(index).map((cell) => number(cell) ?? Number.NaN));
	if (!(typical < 3 || typical > 200))
		throw needsOption(
			"rate",
			file,
			phrase`no time column and no sampling rate`,
			index !== -1 || names.join() === ""
				? phrase`Specify the number of samples per second. Beat intervals need no rate if their header is "RR" and at least a quarter of them are between 0.2 and 3 s.`
				: phrase`Specify the number of samples per second.`,
		);
	reading.note(
		"layout_assumed",
		phrase`${file} has no time column, so the times were computed from "${names[index]!}".`,
	);
	const start = startMs();
	return {
		rateHz: null,
		newClock: () => {
			let time = start;
			return (cells) => {
				const intervalMs = (number(cells[index] ?? "") ?? Number.NaN) * (typical < 3 ? 1_000 : 1);
				if (!(intervalMs > 0)) return Number.NaN;
				time += intervalMs;
				return time;
			};
		},
	};
}
