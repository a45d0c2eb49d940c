import { type ClockPeriod, MINUTE_MS, offsetAt } from "@sensocto/protocol";
import { ON_TIME_MS } from "./sample-clock.ts";
import { JUMP_MS } from "./send-times.ts";

/** Maximum number of periods per sensor. Beyond it, the period whose removal moves samples least is removed. */
export const MAX_PERIODS = 500;

/** The uncertainty of an inferred offset in ms, because samples wait in devices and networks. */
export const INFERRED_MS = 250;

/** An offset is refined for this long after it was found, in ms. Drift starts at most one period in that time. */
export const SETTLING_MS = 30_000;

/** A sample can be this much older than the evidence that arrives with it, because of whole seconds. In ms. */
const COARSE_MS = 1_000;

/** A larger change of an offset needs a new confirmation, even if the clock is years off. In ms. */
const MAX_ADJUSTMENT_MS = 5 * MINUTE_MS;

/** The drift of a typical and of a poor crystal, as a fraction. */
const DRIFT = { typical: 20e-6, max: 200e-6 } as const;

/** Two periods of drift become one if no sample moves by more than this, in ms. */
const SAME_DRIFT_MS = 2.5;

/** An estimate of a clock's offset from frames or send times. Times are the server's, in ms. */
export interface ClockEvidence {
	readonly offsetMs: number;
	/** The true offset may differ by this much, and may be smaller by a further `maxDelayMs`. */
	readonly uncertaintyMs: number;
	readonly maxDelayMs: number;
	readonly source: "measured" | "inferred";
	readonly at: number;
	/** When the clock got this offset. Equal to `at` once the offset has settled. */
	readonly since: number;
	/** The connection's first timestamp, in ms. */
	readonly firstDeviceMs?: number;
}

/** The earlier samples and evidence of a clock. */
export interface ClockPast {
	/** Whether the sensor has samples from before `since`. Without periods, their clock counts as correct. */
	readonly hasSamples: boolean;
	/** Server time in ms of the last evidence that the last period agreed with. */
	readonly agreedAt: number;
	/** Server time in ms at which the previous sample arrived. */
	readonly sampledAt: number;
}

type Periods = readonly ClockPeriod[];

const CORRECT: ClockPeriod = { from: 0, offset_ms: 0, source: "inferred" };

/** Returns whether evidence agrees with the last period. It runs for each send time, so it allocates nothing. */
export function agrees(periods: Periods, evidence: ClockEvidence): boolean {
	const { offsetMs, source } = evidence;
	const last = periods.at(-1) ?? CORRECT;
	if (source === "measured" && last.source === "inferred" && last.offset_ms !== 0) return false;
	if (allows(evidence, last.offset_ms)) return true;
	// The delay of samples varies, so only the smallest counts, unless they are now on time.
	const changeMs = offsetMs - last.offset_ms;
	const mayBeDelay = changeMs > 0 && changeMs < ON_TIME_MS && !allows(evidence, 0);
	return source === "inferred" && periods.length > 0 && mayBeDelay;
}

function allows({ maxDelayMs, offsetMs, uncertaintyMs }: ClockEvidence, trueMs: number): boolean {
	return trueMs <= offsetMs + uncertaintyMs && trueMs >= offsetMs - uncertaintyMs - maxDelayMs;
}

/** Returns the periods after evidence with which they do not {@link agrees | agree}. */
export function withEvidence(periods: Periods, evidence: ClockEvidence, past: ClockPast): Periods {
	const { at, offsetMs, since } = evidence;
	const known = periods.length === 0 && past.hasSamples ? [CORRECT] : periods;
	const last = known.at(-1);
	const offset_ms = allows(evidence, 0) ? 0 : Math.round(offsetMs);
	const from = Math.floor(Number.isFinite(since) ? since : at);
	if (last === undefined) return [{ from, offset_ms, source: evidence.source }];

	const changeMs = Math.abs(offset_ms - last.offset_ms);
	const isMeasured = evidence.source === "measured";
	const isSameSetting = offset_ms !== 0 && changeMs < Math.min(adjustmentMs(last), Math.abs(last.offset_ms));
	const staysConfirmed = !isMeasured && last.source === "confirmed" && isSameSetting;
	const period: ClockPeriod = { from, offset_ms, source: staysConfirmed ? "confirmed" : evidence.source };
	const isUnproven = last.source === "inferred" && last.offset_ms !== 0;
	const refines = isMeasured && changeMs <= JUMP_MS && at - last.from < SETTLING_MS;
	const proves = isMeasured && isUnproven && changeMs <= INFERRED_MS;
	const endsDrift = known.at(-2)?.drifts === true;
	const replaces =
		(from <= last.from || refines || proves) && !(endsDrift && (changeMs >= ON_TIME_MS || !isMeasured));
	if (replaces) return tidy([...known.slice(0, -1), { ...period, from: last.from }]);

	const start = Math.max(
		changeMs < ON_TIME_MS ? from : startOfJump(known, evidence, from, past),
		last.from + 1,
	);
	const driftMs = changeMs <= JUMP_MS ? changeMs / DRIFT.typical : start - past.agreedAt;
	const driftFrom = Math.max(last.from, Math.floor(start - driftMs));
	const drifts =
		isMeasured && !isUnproven && (changeMs <= JUMP_MS || changeMs <= DRIFT.max * (start - driftFrom));
	if (!drifts || start - driftFrom < SETTLING_MS) return tidy([...known, { ...period, from: start }]);
	return tidy([
		...known.filter((each) => each.from < driftFrom),
		{ from: driftFrom, offset_ms: last.offset_ms, source: "measured", drifts: true },
		{ ...period, from: start },
	]);
}

/** Returns the change of an offset, in ms, below which it is a delay or an adjustment, and the owner's confirmation holds. */
function adjustmentMs({ offset_ms }: ClockPeriod): number {
	return Math.max(ON_TIME_MS, Math.min(MAX_ADJUSTMENT_MS, Math.abs(offset_ms) / 10));
}

/** Returns when a period starts whose clock was set, between the previous sample and `from`. */
function startOfJump(periods: Periods, evidence: ClockEvidence, from: number, past: ClockPast): number {
	const last = periods.at(-1)!;
	const afterSample = Math.floor(past.sampledAt) + 1;
	const backMs = evidence.offsetMs - last.offset_ms;
	// It takes several frames to infer that a clock was set back.
	if (evidence.source === "inferred" && backMs > 0) return from;
	const starts = [from - COARSE_MS];
	// A backlog has the new clock if the old one had already passed its times.
	const backlogAt = Math.floor((evidence.firstDeviceMs ?? Number.NaN) + evidence.offsetMs) - INFERRED_MS;
	if (backlogAt >= afterSample && backlogAt - backMs < afterSample) starts.push(backlogAt);
	// A clock that was set back must not claim older samples for the time in which its device has sent nothing.
	const behindMs = last.offset_ms - (periods.at(-2) ?? last).offset_ms;
	if (backMs < 0 && afterSample - last.from < behindMs) starts.push(afterSample + ON_TIME_MS);
	return Math.min(Math.max(Math.min(...starts), afterSample), Math.floor(evidence.at));
}

/**
 * Confirms or withdraws the offset that was inferred for a server time, with the adjoining ones that differ from it
 * only by an adjustment.
 *
 * @returns Undefined if the offset at that time is 0 or measured.
 */
export function withConfirmation(
	periods: Periods,
	serverMs: number,
	isConfirmed: boolean,
): Periods | undefined {
	const isOpen = (period: ClockPeriod | undefined): period is ClockPeriod =>
		period !== undefined && period.source !== "measured" && period.offset_ms !== 0;
	const adjoins = (index: number): boolean => {
		const [before, after] = [periods[index], periods[index + 1]];
		return (
			isOpen(before) && isOpen(after) && Math.abs(after.offset_ms - before.offset_ms) < adjustmentMs(before)
		);
	};
	let first = periods.findLastIndex(({ from }, index) => index === 0 || from <= serverMs);
	if (!isOpen(periods[first])) return undefined;
	let last = first;
	while (adjoins(first - 1)) first--;
	while (adjoins(last)) last++;
	const source = isConfirmed ? "confirmed" : "inferred";
	return tidy(
		periods.map((period, index) => (index >= first && index <= last ? { ...period, source } : period)),
	);
}

/**
 * Subtracts from the offsets in ranges of server time, whose samples have been shifted by as much.
 *
 * @param ranges Each from its start until before its end, which may be infinite. They do not overlap.
 */
export function withShift(
	periods: Periods,
	ranges: readonly { from: number; until: number }[],
	byMs: number,
): Periods {
	const edges = ranges.flatMap(({ from, until }) => [from, until]).filter(Number.isFinite);
	const shifted = edges.reduce(cutAt, periods).map((period, index) => {
		const start = index === 0 ? Number.NEGATIVE_INFINITY : period.from;
		const isInside = ranges.some(({ from, until }) => from <= start && start < until);
		return isInside ? { ...period, offset_ms: period.offset_ms - byMs } : period;
	});
	return tidy(shifted);
}

/** Lets a period other than the first start at a server time, without drift into it. */
function cutAt(periods: Periods, serverMs: number): Periods {
	const startingAt = (from: number): ClockPeriod => {
		const period = periods.findLast((each) => each.from <= from) ?? steady(periods[0]!);
		return { ...period, from, offset_ms: Math.round(offsetAt(periods, from)) };
	};
	return [
		...periods.filter(({ from }) => from < serverMs - 1),
		steady(startingAt(serverMs - 1)),
		startingAt(serverMs),
		...periods.filter(({ from }) => from > serverMs),
	];
}

function steady({ from, offset_ms, source }: ClockPeriod): ClockPeriod {
	return { from, offset_ms, source };
}

/** Joins equal periods and those of one drift, and applies {@link MAX_PERIODS}. */
function tidy(periods: Periods): Periods {
	let result = periods.filter((period, index) => {
		const before = periods[index - 1];
		if (before === undefined || period.drifts || before.drifts || before.offset_ms !== period.offset_ms)
			return true;
		return before.source !== period.source && period.offset_ms !== 0;
	});
	// The last period is still open. Only periods of similar length are joined, so that errors do not add up.
	for (let index = result.length - 3; index > 0; index--) {
		const [before, period, next] = [result[index - 1]!, result[index]!, result[index + 1]!];
		const isSimilar = 2 * (next.from - period.from) >= period.from - before.from;
		if (!before.drifts || !period.drifts || !isSimilar || errorWithout(result, index) > SAME_DRIFT_MS) break;
		result = without(result, index);
	}
	while (result.length > MAX_PERIODS) {
		const errors = result.slice(1, -1).map((_, index) => errorWithout(result, index + 1));
		result = without(result, errors.indexOf(Math.min(...errors)) + 1);
	}
	return result;
}

/** Lets the period before an index also cover its time. It drifts to the next one if the removed one did. */
function without(periods: Periods, index: number): ClockPeriod[] {
	const before = periods[index - 1]!;
	const drifts = periods[index]!.drifts && before.source === "measured";
	return periods.toSpliced(index - 1, 2, drifts ? { ...before, drifts } : steady(before));
}

/** Returns by how many ms samples move if a period is removed. */
function errorWithout(periods: Periods, index: number): number {
	const around = periods
		.slice(index - 1, index + 2)
		.map((period) => (period.source === "inferred" ? { ...period, offset_ms: 0 } : period));
	const joined = without(around, 1);
	const times = [around[1]!.from, around[2]!.from - 1];
	return Math.max(...times.map((time) => Math.abs(offsetAt(around, time) - offsetAt(joined, time))));
}
