import { DAY_MS, MINUTE_MS, phrase } from "@sensocto/protocol";
import { typicalBeat, typicalInterval } from "../recipe/beat-signals.ts";
import { BEAT_NAME } from "../recipe/names.ts";
import { needsOption, unreadable } from "../recording/unreadable.ts";
import { clockReader } from "../time/date-cells.ts";
import { LocalClock } from "../time/local-clock.ts";
import { measuredRateHz } from "../time/measured-rate.ts";
import type { Stamps, Timing } from "../time/timing.ts";
import { JITTER_MS } from "./row-clock.ts";
import type { TableSample } from "./table-layout.ts";
import { dateOf, type TimeColumn } from "./time-column.ts";

/**
 * Decides where the time of each row comes from. In order of precedence: the rate in the options, the rate in the header
 * if the timestamps only show when the samples arrived, the timestamps, and the sum of beat intervals.
 *
 * @param stamps the times of the first rows of one participant
 * @param isSampled whether each row is one sample of numeric signals, so that a rate can apply
 * @throws SensoctoError `unreadable_file` if the table has none of these
 */
export function suggestTiming(
	sample: TableSample,
	time: TimeColumn | null,
	stamps: Float64Array,
	isSampled: boolean,
): Timing {
	const { chosen, column, file, head, reading } = sample;
	const startText = typeof chosen.start === "number" ? column(chosen.start)[0] : undefined;
	const startMs = (): number =>
		(reading.givenStart() ??
			dateOf(startText ?? head.start, sample, time?.columns) ??
			reading.startOf(file)) + head.offsetMs;
	if (time === null) {
		const rateHz = reading.givenRate(file, head.rateHz) ?? head.rateHz;
		if (rateHz === null) return beatTiming(sample, startMs);
		return { kind: "rate", rateHz, startMs: startMs() };
	}
	const stated = time.isRelative ? startMs() : 0;
	const start = time.isRelative && time.isClock ? originOfClock(sample, stated, stamps[0]!) : stated;
	const placed = chosen.format === "clock" ? onDayOf(stated, time.stamps) : undefined;
	const stamped = { kind: "stamps", stamps: placed ?? time.stamps, startMs: placed ? 0 : start } as const;
	const steps = stamps.slice(1).map((stamp, index) => stamp - stamps[index]!);
	if (
		time.isCounter &&
		(head.rateHz !== null || (reading.options.rateHz !== undefined && !reading.isShared))
	) {
		const rateHz = reading.givenRate(file, head.rateHz) ?? head.rateHz!;
		return { ...stamped, rateHz, stamps: { kind: "sample numbers", column: time.columns[0]!, rateHz } };
	}
	if (!reading.options.rateHz && steps.length > 0 && steps.every((step) => step > 0 && step < 0.000_9))
		throw unreadable(file, phrase`samples that are less than 1 µs apart`);
	time.noteAssumptions();
	if (!isSampled) return { ...stamped, rateHz: null };
	const ownHz = measuredRateHz(stamps);
	const stepMs = 1_000 / (head.rateHz ?? Number.NaN);
	if (time.hasGuessedUnit && !reading.options.rateHz && isInOtherUnit(typicalInterval(steps), stepMs))
		throw needsOption(
			"time_unit",
			file,
			phrase`times without a unit that contradict its rate of ${head.rateHz!} Hz`,
			phrase`Specify the time unit.`,
		);
	const isRegular =
		steps.filter((step) => Math.abs(step - stepMs) < stepMs / 10).length >= 0.9 * steps.length;
	const spanMs = stamps.at(-1)! - stamps[0]!;
	const fits =
		spanMs >= 0 &&
		(Math.abs(spanMs - steps.length * stepMs) < 2 * JITTER_MS ||
			Math.abs((ownHz ?? 0) * stepMs - 1_000) < 200);
	const statedHz = head.origins.length === 0 && (isRegular || fits) ? head.rateHz : null;
	const rateHz = reading.givenRate(file, statedHz ?? ownHz) ?? statedHz;
	if (rateHz === null || (isRegular && rateHz === statedHz)) return { ...stamped, rateHz };
	reading.note(
		"times_changed",
		phrase`${file}: the samples were spaced evenly at ${rateHz} Hz. The timestamps determine the start and the gaps.`,
	);
	const pauseMs = Math.max(JITTER_MS, 1_500 / rateHz, 1.5 * (typicalInterval(steps.map(Math.abs)) || 0));
	return { ...stamped, rateHz, grid: { stepMs: (spanMs < 0 ? -1_000 : 1_000) / rateHz, pauseMs } };
}

/** Returns whether two intervals differ by a power of 1 000, as one interval does in two units. */
function isInOtherUnit(measuredMs: number, statedMs: number): boolean {
	const power = Math.log10(measuredMs / statedMs) / 3;
	return Math.round(power) !== 0 && Math.abs(power - Math.round(power)) < 0.03;
}

/** Places times of day on the date of the start. */
function onDayOf(startMs: number, stamps: Stamps): Stamps | undefined {
	if (stamps.kind !== "field" || stamps.field.notation.format !== "clock") return undefined;
	const { notation, zone } = stamps.field;
	const day = { midnightMs: Math.floor(new LocalClock(zone).toWall(startMs) / DAY_MS) * DAY_MS };
	return { kind: "field", field: { ...stamps.field, notation: { ...notation, day } } };
}

/** Returns the instant from which times such as `14:30:00` count: midnight for times of day, or else the start. */
function originOfClock(sample: TableSample, startMs: number, firstMs: number): number {
	const { chosen, file, head, reading } = sample;
	if (chosen.format === "elapsed" || chosen.format === "clock") return startMs;
	if (reading.options.startMs === undefined) {
		const stated = /\d\d?:\d\d[\d:.]*(?: ?[AP]M)?/i.exec(head.start ?? "")?.[0] ?? "";
		const statedMs = clockReader(false)(stated);
		return areTimesOfDay(firstMs, statedMs) ? startMs - statedMs : startMs;
	}
	const clock = new LocalClock(reading.options.zone ?? "UTC");
	const dayMs = Math.floor(clock.toWall(startMs) / DAY_MS) * DAY_MS;
	const midnightMs = clock.toUtc(dayMs + (firstMs || 0)) - (firstMs || 0);
	const isTimeOfDay =
		firstMs >= MINUTE_MS && midnightMs !== startMs && areTimesOfDay(firstMs, startMs - midnightMs);
	if (isTimeOfDay) reading.note("layout_assumed", phrase`${file}: the times were read as times of day.`);
	else if (firstMs >= MINUTE_MS && midnightMs !== startMs)
		reading.note("layout_assumed", phrase`${file}: the times were added to the start time.`);
	return isTimeOfDay ? midnightMs : startMs;
}

/** Times of day begin at or after the start's time of day, whereas elapsed times begin near zero. Both are in ms. */
const areTimesOfDay = (firstMs: number, startMs: number): boolean =>
	firstMs > Math.max(startMs / 2, startMs - MINUTE_MS);

/** Places each row at the end of its beat interval. */
function beatTiming({ column, file, names, number, reading }: TableSample, startMs: () => number): Timing {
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
				: phrase`Specify the number of samples per second. If the table has times, set its header line and its time field in the recipe.`,
		);
	reading.note(
		"layout_assumed",
		phrase`${file} has no time column, so the times were computed from "${names[index]!}".`,
	);
	return {
		kind: "intervals",
		rateHz: null,
		startMs: startMs(),
		column: index,
		unitMs: typical < 3 ? 1_000 : 1,
	};
}
