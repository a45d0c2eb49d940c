import { partitionPoint } from "./partition-point.ts";

/**
 * The evidence for an offset: the device's send times, a constant delay or a future date, or the owner's confirmation of
 * an inferred offset.
 */
export const CLOCK_SOURCES = ["measured", "inferred", "confirmed"] as const;

/** One of {@link CLOCK_SOURCES}. */
export type ClockSource = (typeof CLOCK_SOURCES)[number];

/** The clocks on which times can be read: as the device has stamped them, or with its known offsets added. */
export const CLOCK_NAMES = ["device", "server"] as const;

/** One of {@link CLOCK_NAMES}. */
export type ClockName = (typeof CLOCK_NAMES)[number];

/** A time in which a device's clock had one offset. It ends where the next period starts. No periods mean a correct clock. */
export interface ClockPeriod {
	/** Server time in whole ms. The first period also applies to all earlier times. */
	readonly from: number;
	/** Server time minus device time at `from`, in whole ms. */
	readonly offset_ms: number;
	readonly source: ClockSource;
	/** Set if the offset changes evenly to that of the next period. */
	readonly drifts?: true | undefined;
}

/** Whole ms, inclusive. The ends may be infinite. */
interface Range {
	readonly from: number;
	readonly to: number;
}

/** Device times that map to server times in order, without a jump. */
export interface ClockSpan {
	readonly device: Range;
	readonly server: Range;
	/** Server time minus device time in the middle of the span, in whole ms. Exact for all of it, unless it drifts. */
	readonly offsetMs: number;
	readonly drifts: boolean;
	/** Converts a device time of the span. If it drifts, the result has a fraction. */
	toServer(deviceMs: number): number;
}

/** The device times from `from` until before `until`, whose offset is `offsetMs + drift * (time - origin)`. */
interface Piece {
	readonly from: number;
	readonly until: number;
	readonly origin: number;
	readonly offsetMs: number;
	readonly drift: number;
}

/** The last period covers the times until this long after the present, in ms. */
const LEAD_MS = 10_000;

/** A recording's stored offset agrees with the periods if it differs by less than this, in ms. */
const AGREEMENT_MS = 300;

/** A reader's samples can precede the reader's times by this much, because grants use an estimate of the offset. In ms. */
const EARLY_MS = 2_000;

const ALL: Range = { from: Number.NEGATIVE_INFINITY, to: Number.POSITIVE_INFINITY };

/**
 * Converts times between a device's clock and the server's. Each device time has exactly one server time.
 *
 * 1. An inferred offset counts as 0.
 * 2. Where a clock was set back, several periods cover a device time. The latest one that has reached it applies.
 * 3. Where a clock was set forward, no period covers the skipped device times. They get the offset of the times after
 *    them. Only such a span can overlap another one on the server's clock.
 */
export class ClockMap {
	/** In order of device time, without gaps. */
	readonly #pieces: readonly Piece[];
	readonly #periods: readonly ClockPeriod[];

	/** @param now Server time in ms until which the device has sent. */
	constructor(periods: readonly ClockPeriod[], now: number) {
		this.#periods = periods.map((period) =>
			period.source === "inferred" ? { from: period.from, offset_ms: 0, source: period.source } : period,
		);
		this.#pieces = piecesOf(this.#periods, now);
	}

	/** Whether both clocks agree at all times. */
	get isIdentity(): boolean {
		return this.#pieces.every(({ drift, offsetMs }) => offsetMs === 0 && drift === 0);
	}

	/** Returns the server time of a sample. */
	toServer(deviceMs: number): number {
		const pieces = this.#pieces;
		const started = partitionPoint(pieces.length, (index) => pieces[index]!.from <= deviceMs);
		return serverTime(pieces[Math.max(0, started - 1)]!, deviceMs);
	}

	/** Returns the time that the device's clock showed at a server time. To find samples, use {@link spans}. */
	toDevice(serverMs: number): number {
		return serverMs - offsetAt(this.#periods, serverMs);
	}

	/** Returns the spans with the samples of a range of server time, clipped to it, in order of their start on that clock. */
	spans(server: Range = ALL): ClockSpan[] {
		const clipped = this.#pieces.flatMap((piece) =>
			spanOf(piece, Math.ceil(deviceTime(piece, server.from)), Math.ceil(deviceTime(piece, server.to + 1))),
		);
		return clipped.sort((a, b) => a.server.from - b.server.from || 0);
	}

	/** Returns the device times of the samples in a range of server time, in order. */
	toDeviceRanges(server: Range): Range[] {
		return joined(this.spans(server).map(({ device }) => device));
	}

	/** Returns the server times of the samples in a range of device time, in order. */
	toServerRanges({ from, to }: Range): Range[] {
		return joined(this.#pieces.flatMap((piece) => spanOf(piece, from, to + 1)).map(({ server }) => server));
	}
}

/** Returns server time minus device time at a server time, in ms, whatever its source. */
export function offsetAt(periods: readonly ClockPeriod[], serverMs: number): number {
	const index = indexAt(periods, serverMs);
	const [period, next] = [periods[index], periods[index + 1]];
	if (period === undefined) return 0;
	if (!period.drifts || next === undefined || serverMs <= period.from) return period.offset_ms;
	const share = (serverMs - period.from) / (next.from - period.from);
	return period.offset_ms + share * (next.offset_ms - period.offset_ms);
}

/**
 * Returns the periods with which a session or recording reads a sensor. Inferred offsets apply, and the periods before
 * and after it do not, so a clock that is set later cannot move its samples.
 *
 * @param range Its server times.
 * @param storedMs The offset that it has stored for the sensor. It applies alone, unless it agrees with periods that
 * are measured or that change in its time. It does not if the recording has followed a shift of its samples.
 */
export function recordedPeriods(
	periods: readonly ClockPeriod[],
	{ from, to }: Range,
	storedMs?: number,
): ClockPeriod[] {
	const last = indexAt(periods, to);
	const own = periods.slice(indexAt(periods, from), last + (periods[last]?.drifts ? 2 : 1));
	const isTracked = own.length > 1 || own[0]?.source === "measured";
	const isExplained = isTracked && Math.abs(offsetAt(own, to) - (storedMs ?? 0)) < AGREEMENT_MS;
	if (storedMs !== undefined && !isExplained)
		return [{ from: 0, offset_ms: Math.round(storedMs), source: "confirmed" }];
	return own.map((period) => ({ ...period, source: "confirmed" }));
}

/**
 * Returns the periods as they were within ranges of server time, which are in order. The result does not depend on whether,
 * when or how far the clock was set at other times.
 */
export function periodsWithin(periods: readonly ClockPeriod[], ranges: readonly Range[]): ClockPeriod[] {
	const within: ClockPeriod[] = [];
	let previousEnd = ALL.from;
	for (const [index, period] of periods.entries()) {
		const until = periods[index + 1]?.from ?? ALL.to;
		const parts = ranges.filter(({ from, to }) => from < until && (index === 0 || to >= period.from));
		if (parts.length === 0) continue;
		const [start, end] = [parts[0]!.from, parts.at(-1)!.to + 1];
		const isStartHidden = period.from < start || period.from >= end;
		const from = isStartHidden ? Math.max(start - EARLY_MS, previousEnd, 0) : period.from;
		const offsetFrom = (time: number): number => Math.round(offsetAt(periods, Math.max(time, period.from)));
		within.push({ ...period, from, offset_ms: offsetFrom(from) });
		previousEnd = Math.min(end, until);
		if (period.drifts && end <= until && until < ALL.to)
			within.push({ from: end - 1, offset_ms: offsetFrom(end - 1), source: period.source });
	}
	return within;
}

function indexAt(periods: readonly ClockPeriod[], serverMs: number): number {
	const index = periods.findLastIndex(({ from }) => from <= serverMs);
	return Math.max(0, index);
}

function piecesOf(periods: readonly ClockPeriod[], now: number): Piece[] {
	let covered: Piece[] = [];
	for (const [index, { drifts, from, offset_ms: offsetMs }] of periods.entries()) {
		const next = periods[index + 1];
		const endOffsetMs = drifts && next !== undefined ? next.offset_ms : offsetMs;
		const origin = from - offsetMs;
		const until = (next?.from ?? Math.max(from, Math.ceil(now)) + LEAD_MS) - endOffsetMs;
		const drift = until > origin ? (endOffsetMs - offsetMs) / (until - origin) : 0;
		if (index === 0) covered.push(constant(ALL.from, Math.min(origin, until), offsetMs));
		if (until <= origin) continue;
		const piece = { from: origin, until, origin, offsetMs, drift };
		if (covered.at(-1)!.until <= origin) covered.push(piece);
		else {
			const before = covered.filter((each) => each.from < origin);
			const after = covered.filter((each) => each.until > until);
			covered = [
				...before.map((each) => ({ ...each, until: Math.min(each.until, origin) })),
				piece,
				...after.map((each) => ({ ...each, from: Math.max(each.from, until) })),
			];
		}
	}
	const pieces: Piece[] = [];
	const add = (piece: Piece): void => {
		const last = pieces.at(-1);
		if (last?.drift === 0 && piece.drift === 0 && last.offsetMs === piece.offsetMs)
			pieces[pieces.length - 1] = { ...last, until: piece.until };
		else pieces.push(piece);
	};
	const end = (): number => pieces.at(-1)?.until ?? ALL.from;
	for (const piece of covered) {
		if (end() < piece.from) add(constant(end(), piece.from, piece.offsetMs));
		add(piece);
	}
	add(constant(end(), ALL.to, periods.at(-1)?.offset_ms ?? 0));
	return pieces;
}

function constant(from: number, until: number, offsetMs: number): Piece {
	return { from, until, offsetMs, origin: 0, drift: 0 };
}

function serverTime({ drift, offsetMs, origin }: Piece, deviceMs: number): number {
	return deviceMs + (drift === 0 ? offsetMs : offsetMs + drift * (deviceMs - origin));
}

function deviceTime({ drift, offsetMs, origin }: Piece, serverMs: number): number {
	return drift === 0 ? serverMs - offsetMs : origin + (serverMs - offsetMs - origin) / (1 + drift);
}

/** Returns the part of a piece from `start` until before `end`, if there is one. */
function spanOf(piece: Piece, start: number, end: number): ClockSpan[] {
	const from = Math.max(piece.from, start);
	const until = Math.min(piece.until, end);
	if (!(from < until)) return [];
	const toServer = (deviceMs: number): number => serverTime(piece, deviceMs);
	const drifts = piece.drift !== 0;
	const middle = (from + until) / 2;
	const device = { from, to: until - 1 };
	const server = { from: Math.floor(toServer(from)), to: Math.floor(toServer(device.to)) };
	const offsetMs = drifts ? Math.round(toServer(middle) - middle) : piece.offsetMs;
	return [{ device, server, offsetMs, drifts, toServer }];
}

/** Sorts ranges, and joins those that touch. */
function joined(ranges: readonly Range[]): Range[] {
	const result: Range[] = [];
	for (const range of ranges.toSorted((a, b) => a.from - b.from || 0)) {
		const last = result.at(-1);
		if (last === undefined || range.from > last.to + 1) result.push(range);
		else result[result.length - 1] = { from: last.from, to: Math.max(last.to, range.to) };
	}
	return result;
}
