import {
	DAY_MS,
	EARLIEST_DATE_MS,
	MAX_SECONDS_AHEAD_MS,
	MINUTE_MS,
	type TimeCorrection,
	YEAR_MS,
} from "@sensocto/protocol";
import { ClockOffset, type Verdict } from "./clock-offset.ts";
import { isLines, ON_TIME_MS, type SampleClock, type TimedSample, type TimeSource } from "./sample-clock.ts";
import { LIVE_MS, SteadyDelay } from "./steady-delay.ts";
import { counterLag, UptimeClock } from "./uptime-clock.ts";

const MONTH_MS = 31 * DAY_MS;

/** An exact timestamp in seconds is a date up to this far ahead, in ms. */
const EXACT_AHEAD_MS = 10 * YEAR_MS;

/** For how many ms the requests of a backlog can have the pace of an uptime by chance. */
const BACKLOG_PACE_MS = 30_000;

/** The fraction by which a board's counter may run fast. */
const MAX_DRIFT = 0.01;

/** Number of previous offsets retained per clock. */
const EARLIER_OFFSETS = 8;

/** Source of `setting` values, unique across all clocks. */
let settings = 0;

/**
 * Converts a device's timestamps to dates, and measures the offset of its clock.
 *
 * 1. A plausible date is never changed. {@link ClockOffset} finds its offset, of any size. A forecast is no evidence
 *    for an offset, nor is a single date that is days ahead, or a date of the source `exact`.
 * 2. A timestamp that is no date, such as an uptime or a date before 2010, is aligned with its arrival.
 * 3. An integer that is a date in seconds counts seconds, unless it continues a known uptime. If that date is in the
 *    future or older than a month, it is also an uptime if it grows like one in ms.
 */
export class DeviceClock implements SampleClock {
	frame = 0;
	setting = ++settings;
	source: TimeSource = "stream";
	duplicates = 0;
	storedRuns: SampleClock["storedRuns"];
	/** Whether the last frame had a date that was on time and needed no correction, so that its exact arrival did not matter. */
	isSteady = true;
	/** Called for the first frame and whenever the clock has been set, before the frame's samples are stored. */
	onSet: (arrived: number) => void = () => {};
	/** The first timestamp of the connection's first frame, as it was sent. */
	firstTimestamp = Number.NaN;
	#offset: ClockOffset;
	/** Set while the device sends no dates. */
	#uptime: UptimeClock | null = null;
	/** Follows dates in seconds as if they were an uptime in ms. */
	readonly #asUptime: SteadyDelay;
	/** The arrival time of the last frame. */
	#arrived = Number.NaN;
	/** The newest timestamp of the last frame, as it was sent. */
	#reported = Number.NaN;
	#isFirstFrame = true;
	/** The last frame's date if it was more than a day ahead of the clock, in ms. */
	#strayMs = Number.POSITIVE_INFINITY;
	/** Whether the device also sends values that get their arrival time. */
	#omitsTimes = false;
	/** The smallest delay in ms, until a frame has been on time. */
	#leastLateMs: number | null = Number.POSITIVE_INFINITY;
	#wasSetBack = false;
	/** Previous offsets, each with the server time until which it applied, in ms. */
	readonly #earlier: { readonly offsetMs: number; readonly until: number }[] = [];

	/** @param before The clock of the sensor's previous connection, or else its last known offset before corrections, in ms. */
	constructor(before: DeviceClock | number = 0) {
		const isStored = typeof before === "number";
		this.#offset = new ClockOffset(isStored ? before : before.#offset);
		this.#asUptime = new SteadyDelay(isStored ? undefined : before.#asUptime);
		if (isStored) return;
		this.frame = before.frame;
		this.setting = before.setting;
		this.#uptime = before.#uptime && new UptimeClock(before.#uptime);
		this.#strayMs = before.#strayMs;
		this.#arrived = before.#arrived;
		this.#reported = before.#reported;
		this.#leastLateMs = before.#leastLateMs;
		this.#wasSetBack = before.#wasSetBack;
		this.#earlier.push(...before.#earlier);
	}

	/** Whether the device has sent a timestamp. */
	get isKnown(): boolean {
		return !Number.isNaN(this.#arrived);
	}

	/** The correction that is added to the device's timestamps, in ms. 0 while they are used unchanged. */
	get addedMs(): number {
		return this.#uptime?.addedMs ?? 0;
	}

	/** The correction with its reason, or null if there is none. */
	get correction(): TimeCorrection | null {
		return this.#uptime && { reason: "no_date", by_ms: this.addedMs };
	}

	get offsetMs(): number {
		return this.#uptime === null ? this.#offset.ms : this.#uptime.delay.ms;
	}

	/** The attribute whose samples have determined {@link offsetMs}, or null. */
	get offsetAttributeId(): string | null {
		return (this.#uptime?.delay ?? this.#offset).attributeId;
	}

	/**
	 * The part of {@link offsetMs} that a constant lag cannot explain: the clock is ahead or more than a day behind, or was
	 * seen being set back. Values without a time are on the server's clock, which is never ahead.
	 */
	get provenOffsetMs(): number | null {
		if (!this.isKnown) return this.#omitsTimes ? 0 : null;
		const { offsetMs } = this;
		if (offsetMs < 0) return this.#omitsTimes ? 0 : offsetMs;
		return this.#wasSetBack || (offsetMs > DAY_MS && this.#uptime === null) ? offsetMs : 0;
	}

	/** Server time in ms from which {@link offsetMs} applies, if this connection has seen the clock being set. */
	get setAt(): number {
		return this.#uptime === null ? this.#offset.setAt : this.#uptime.alignedAt;
	}

	/** Whether the device has sent only old samples, which are no evidence for {@link offsetMs}. */
	get isBehind(): boolean {
		return this.#leastLateMs !== null;
	}

	/** Returns each typical difference (ms) between arrival times and sample times since server time `since`. */
	offsetsSince(since: number): readonly number[] {
		if (!this.isKnown) return [];
		const earlier = this.#earlier.filter(({ until }) => until >= since).map(({ offsetMs }) => offsetMs);
		return [this.#leastLateMs ?? this.offsetMs, ...earlier];
	}

	/**
	 * Records a frame. Hot path.
	 *
	 * @param reported The frame's newest timestamp, which belongs to `attributeId`.
	 * @param first The frame's first timestamp.
	 * @returns Whether the timestamp can be used unchanged. If not, convert the frame's timestamps with {@link timeOf}.
	 */
	observeFrame(reported: number, arrived: number, attributeId: string, first = reported): boolean {
		const offsetMs = this.offsetMs;
		const verdict = this.#isDate(reported, arrived)
			? this.#observeDate(this.#dateOf(reported, arrived), this.#dateOf(first, arrived), arrived, attributeId)
			: this.#observeUptime(reported, first, arrived, attributeId);
		if (this.#isFirstFrame) this.firstTimestamp = first;
		this.frame++;
		this.#arrived = arrived;
		this.#reported = reported;
		const isUnchanged = this.addedMs === 0 && reported >= EARLIEST_DATE_MS;
		this.isSteady = isUnchanged && verdict === "on time";
		this.#conclude(verdict, offsetMs, arrived);
		if (this.#isFirstFrame && verdict !== "set") this.onSet(arrived);
		this.#isFirstFrame = false;
		return isUnchanged;
	}

	/** Records that the device has sent values without a time. */
	observeArrivalTime(arrived: number): void {
		const provesOffset = !this.#omitsTimes && this.offsetMs < 0;
		this.#omitsTimes = true;
		if (provesOffset) this.onSet(arrived);
	}

	/** Records the time that the device's clock showed when it sent a message. Anything but a date in ms is ignored. */
	observeSendTime(sentAt: number, arrived: number): void {
		if (sentAt < EARLIEST_DATE_MS) return;
		const offsetMs = this.offsetMs;
		const verdict = this.#offset.observeSendTime(arrived - sentAt, arrived);
		if (verdict === "set" && this.#uptime === null) this.#conclude(verdict, offsetMs, arrived);
	}

	/** Converts a timestamp of the last frame to ms. Returns NaN if it is no date although the frame's newest one is. */
	timeOf(reported: number): number {
		if (this.#uptime !== null) return reported >= EARLIEST_DATE_MS ? reported : this.#uptime.timeOf(reported);
		return this.#dateOf(reported, this.#arrived);
	}

	resolve(samples: readonly TimedSample[], arrived: number): void {
		// Devices send the newest sample last.
		const newest = samples.at(-1);
		if (newest === undefined) return;
		this.observeFrame(newest.time, arrived, newest.attributeId, samples[0]!.time);
		let reported = Number.NaN;
		let time = arrived;
		for (let index = samples.length - 1; index >= 0; index--) {
			const sample = samples[index]!;
			if (sample.time !== reported) {
				reported = sample.time;
				const date = this.timeOf(reported);
				// The device did not know the date yet, so place the sample just before the next one.
				time = Number.isNaN(date) ? time - 1 : date;
			}
			sample.time = time;
		}
	}

	/** A date in seconds has the size of an uptime of two to three weeks in ms. */
	#isDate(reported: number, arrived: number): boolean {
		if (reported >= EARLIEST_DATE_MS) return true;
		const ageMs = arrived - this.#dateOf(reported, arrived);
		if (Number.isNaN(ageMs)) return false;
		if (this.source === "exact") return true;
		const isRecent = ageMs > -ON_TIME_MS && ageMs < MONTH_MS;
		const uptimeMs = arrived - this.addedMs - this.offsetMs;
		const lagMs = counterLag(reported, uptimeMs);
		// After one frame, the alignment still contains the whole delay of that frame.
		const slackMs = this.frame === 1 ? MINUTE_MS : ON_TIME_MS;
		// A backlog has raised the offset, and the counter makes up for that afterwards.
		const maxLeadMs = slackMs + this.offsetMs + (this.isKnown ? MAX_DRIFT * (arrived - this.#arrived) : 0);
		if (lagMs !== null && (isRecent ? Math.abs(lagMs) < MINUTE_MS : lagMs > -maxLeadMs)) return false;
		const steadyMs = this.#asUptime.observe(arrived - reported, arrived);
		// A backlog with a reading every 15 minutes has the pace of an uptime if each request takes 900 ms.
		const step = reported - this.#reported;
		const isLoggerStep = step % 60 === 0 && step % 1_000 !== 0;
		return isRecent || steadyMs <= (isLoggerStep ? BACKLOG_PACE_MS : 0);
	}

	#observeDate(date: number, first: number, arrived: number, attributeId: string): Verdict {
		if (this.source === "exact") return this.#observeExact();
		const isBrief = date - first <= LIVE_MS;
		const isForecast = !isBrief && this.#isForecast(first - arrived, date - arrived);
		const isIgnored = isForecast || this.#isStray(date, arrived);
		const verdict = isIgnored ? "late" : this.#offset.observe(arrived - date, arrived, attributeId, isBrief);
		if (this.#leastLateMs !== null) this.#leastLateMs = Math.min(this.#leastLateMs, arrived - date);
		if (this.#uptime === null) return verdict;
		this.#uptime = null;
		return "set";
	}

	/**
	 * Returns whether a long frame is a forecast, given how far its ends are ahead in ms. A logger's upload ends less than a
	 * day ahead if its clock shows local time, and is far from the present if its clock is days off.
	 */
	#isForecast(startMs: number, endMs: number): boolean {
		return isLines(this.source) ? endMs > ON_TIME_MS : endMs > DAY_MS && startMs < endMs - startMs;
	}

	/** A clock that has been on time jumps ahead by days only if the next frame continues from there. */
	#isStray(date: number, arrived: number): boolean {
		const isAhead = this.#leastLateMs === null && date - arrived + Math.min(this.offsetMs, 0) > DAY_MS;
		const continues = date > this.#strayMs;
		this.#strayMs = isAhead ? date : Number.POSITIVE_INFINITY;
		return isAhead && !continues;
	}

	/** Discards an offset that was inferred before the owner declared the timestamps exact. */
	#observeExact(): Verdict {
		if (this.#uptime === null && this.#offset.ms === 0) return "on time";
		this.#offset = new ClockOffset(0);
		this.#uptime = null;
		return "set";
	}

	#observeUptime(reported: number, first: number, arrived: number, attributeId: string): Verdict {
		this.#uptime ??= new UptimeClock();
		return this.#uptime.observe(reported, arrived, attributeId, first) ? "set" : "on time";
	}

	/** @param earlierMs The offset before the evidence. */
	#conclude(verdict: Verdict, earlierMs: number, arrived: number): void {
		if (verdict === "late") return;
		const wasOnTime = this.#leastLateMs === null;
		this.#leastLateMs = null;
		if (verdict === "on time") return;
		if (wasOnTime) this.#earlier.push({ offsetMs: earlierMs, until: arrived });
		if (this.#earlier.length > EARLIER_OFFSETS) this.#earlier.shift();
		this.#wasSetBack = wasOnTime && this.offsetMs > earlierMs;
		this.setting = ++settings;
		this.onSet(arrived);
	}

	/** Converts a timestamp in ms or seconds since 1970 to ms. Returns NaN if it is no date. */
	#dateOf(reported: number, arrived: number): number {
		if (reported >= EARLIEST_DATE_MS) return reported;
		const time = reported * 1_000;
		const maxAheadMs = this.source === "exact" ? EXACT_AHEAD_MS : MAX_SECONDS_AHEAD_MS;
		return time >= EARLIEST_DATE_MS && time < arrived + maxAheadMs ? time : Number.NaN;
	}
}
