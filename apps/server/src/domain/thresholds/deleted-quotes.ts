import { alarmLevel, lastLevel, typeOfAttribute } from "@sensocto/protocol";
import { REACH_MS } from "../../storage/history/removal/affected-series.ts";
import type { ValueRange } from "../../storage/history/removal/move-values.ts";
import type { Shift } from "../../storage/history/removal/shift-samples.ts";
import { unlessAbsent } from "../reading/signal.ts";
import type { Attribute } from "../samples/attribute.ts";
import type { DeletedSamples } from "../sensor-index/sources.ts";
import { type AlarmState, limitOf, type Reading, readingOf, withoutValue } from "./alarm-state.ts";
import type { LastSamples } from "./stored-interval.ts";
import type { Threshold } from "./thresholds.ts";

/** The parts of a state that quote a sample. */
const QUOTES = ["alarm", "last", "notified", "pending"] as const;

/** Samples that their owner has shifted. The range has their old times. */
export interface ShiftedSamples extends Shift {
	readonly sensorId: string;
	/** Server time in ms. An undo leaves the samples in the range that have arrived later. */
	readonly arrivedBefore: number;
}

/** Whether an edit may concern a signal, or the one from which it is derived. */
export function affects(edit: Pick<DeletedSamples, "attributeId" | "derivedIds">, signalId: string): boolean {
	if (edit.attributeId === null || edit.attributeId === signalId) return true;
	return edit.derivedIds?.includes(signalId) ?? true;
}

/** Whether a threshold's quoted value is a deleted sample, or may be derived from one. */
export function isDeleted(threshold: Threshold, quote: Reading | null, deleted: DeletedSamples): boolean {
	if (quote?.value == null || threshold.sensorId !== deleted.sensorId) return false;
	const { attributeId, fromMs, toMs, values } = deleted;
	// A quote without a time may be any sample.
	const time = quote.sampleTime ?? fromMs;
	if (!affects(deleted, threshold.attributeId)) return false;
	const isDerived = attributeId !== null && attributeId !== threshold.attributeId;
	if (values !== undefined && !isDerived && !isWithin(quote.value, values)) return false;
	return time >= fromMs && Math.floor(time) <= toMs + (attributeId === threshold.attributeId ? 0 : REACH_MS);
}

/** Compares with 32 bits, because the value may have been rounded when it was stored. */
function isWithin(value: number, { max, min }: ValueRange): boolean {
	return Math.fround(value) >= Math.fround(min) && Math.fround(value) <= Math.fround(max);
}

/** Returns the change that removes deleted samples from a threshold's state, or null if it quotes none. */
export function withoutDeleted(threshold: Threshold, deleted: DeletedSamples): Partial<AlarmState> | null {
	const fields = QUOTES.filter((field) => isDeleted(threshold, threshold[field], deleted));
	if (fields.length === 0) return null;
	return Object.fromEntries(fields.map((field) => [field, withoutValue(threshold[field]!)]));
}

/** Returns the quote of the stored sample with a device time, or null if there is none. */
export async function readQuote(signal: LastSamples, sampleTime: number): Promise<Reading | null> {
	const from = Math.floor(sampleTime);
	const stored = await signal.overview({ from, to: from + 1 }, { maxPoints: 100 }).catch(unlessAbsent);
	const index = stored?.dt.findIndex((ms) => Math.floor(stored.t0 + ms) === from) ?? -1;
	if (stored === undefined || index === -1) return null;
	const type = typeOfAttribute(stored);
	const stride = stored.v.length / stored.dt.length;
	if (stride === 1) return readingOf(lastLevel(type, stored.v[index]), sampleTime);
	const fields = stored.v.slice(index * stride, (index + 1) * stride);
	const sample = Float64Array.from(fields, (value) => (typeof value === "number" ? value : Number.NaN));
	return readingOf(alarmLevel(type, sample), sampleTime);
}

/** Like {@link readQuote}, for the results that a running formula has in memory. */
export function resultQuote(results: Attribute | undefined, sampleTime: number): Reading | null {
	if (results === undefined) return null;
	const { ring, type } = results;
	const position = ring.positionAt(Math.floor(sampleTime));
	if (position >= ring.head || Math.floor(ring.timeAt(position)) !== Math.floor(sampleTime)) return null;
	return readingOf(alarmLevel(type, ring.valueAt(position)), sampleTime);
}

/** Returns the change that gives a restored sample back to the alarm that it has raised, or null if it has raised none. */
export function withRestored(threshold: Threshold, restored: Reading): Partial<AlarmState> | null {
	const { sampleTime, value } = restored;
	const changes = (["alarm", "notified"] as const).flatMap((field) => {
		const alarm = threshold[field];
		if (value === null || alarm?.value !== null || alarm.sampleTime !== sampleTime) return [];
		// Another sample may have been stored at that time.
		const limit = limitOf(threshold, alarm);
		const isBeyond = limit !== null && (limit.side === "above" ? value > limit.value : value < limit.value);
		return isBeyond ? [[field, { ...alarm, ...restored }]] : [];
	});
	return changes.length === 0 ? null : Object.fromEntries(changes);
}

/** Returns a quote with the time that its sample has after a shift. @param arrivedMs server time of the quote */
export function afterShift<Quote extends Reading>(
	quote: Quote,
	arrivedMs: number,
	shift: ShiftedSamples,
): Quote {
	const { sampleTime } = quote;
	if (sampleTime === undefined || arrivedMs > shift.arrivedBefore) return quote;
	const isMoved = sampleTime >= shift.fromMs && Math.floor(sampleTime) <= shift.toMs;
	return isMoved ? { ...quote, sampleTime: sampleTime + shift.byMs } : quote;
}

/** Returns the change that moves the quotes of a threshold's state with their samples, or null if none has moved. */
export function withShifted(threshold: Threshold, shift: ShiftedSamples): Partial<AlarmState> | null {
	const moved = QUOTES.flatMap((field) => {
		const quote = threshold[field];
		const after = quote && afterShift(quote, quote.at, shift);
		return after === quote ? [] : [[field, after]];
	});
	return moved.length === 0 ? null : Object.fromEntries(moved);
}
