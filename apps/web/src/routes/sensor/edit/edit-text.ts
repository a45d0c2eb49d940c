import { DAY_MS, HOUR_MS, MINUTE_MS, type Scale } from "@sensocto/protocol";
import type { SampleEdit } from "@sensocto/protocol/schemas";
import { dateTimeText, timeText } from "../../../text/date-text.ts";
import { word } from "../../../text/word.ts";

const UNITS = [
	["d", DAY_MS],
	["h", HOUR_MS],
	["min", MINUTE_MS],
] as const;

/** The API's end of a range that the user has left open is in the year 9999. */
const OPEN_END_MS = Date.UTC(9999, 0);

/** Describes what an edit has done. @param signal the label of its signal, or null if it applies to all */
export function editText(
	{ by_ms, factor, kind, offset, samples }: SampleEdit,
	signal: string | null,
): string {
	if (kind === "delete")
		return signal === null ? "Deleted samples of all signals" : `Deleted samples of ${signal}`;
	if (kind === "mark") return `Samples of ${signal} marked as missing: ${samples}`;
	if (kind === "rescale")
		return `Samples of ${signal} rescaled (${scaleText({ factor: factor!, offset: offset! })}): ${samples}`;
	const amount = amountText(Math.abs(by_ms!));
	return by_ms! > 0
		? `Samples shifted ${amount} later: ${samples}`
		: `Samples shifted ${amount} earlier: ${samples}`;
}

/** Describes the times of an edit's samples. For a shift, these are the new times. */
export function rangeText({ by_ms, from, to }: SampleEdit): string {
	const [fromMs, toMs] = [Date.parse(from) + (by_ms ?? 0), Date.parse(to) + (by_ms ?? 0)];
	if (toMs >= OPEN_END_MS) return fromMs <= 0 ? "The whole history" : `Samples since ${dateTimeText(fromMs)}`;
	if (fromMs <= 0) return `Samples until ${dateTimeText(toMs)}`;
	return `Samples from ${dateTimeText(fromMs)} to ${dateTimeText(toMs)}`;
}

/** Says whether an edit can be undone. */
export function undoText({ undo_problem, undo_until }: SampleEdit): string {
	if (undo_problem === "undone") return word("Undone");
	if (undo_problem === "expired") return "Can no longer be undone";
	if (undo_problem === "later_edit") return "Undo the later edit first";
	return undo_until === null ? "Can be undone" : `Can be undone until ${timeText(undo_until)}`;
}

/** Returns a scale as a formula, such as `× 0.1 − 40`. */
export function scaleText({ factor, offset }: Scale): string {
	const parts = factor === 1 ? [] : [`× ${shortNumber(factor)}`];
	if (offset !== 0) parts.push(`${offset < 0 ? "−" : "+"} ${shortNumber(Math.abs(offset))}`);
	return parts.join(" ");
}

function shortNumber(value: number): number {
	return Number(value.toPrecision(6));
}

/** Uses the largest unit in which the amount is a whole number, because a shift must be shown exactly. */
function amountText(ms: number): string {
	const [unit, unitMs] = UNITS.find(([, each]) => ms % each === 0) ?? ["s", 1_000];
	return [ms / unitMs, unit].join(" ");
}
