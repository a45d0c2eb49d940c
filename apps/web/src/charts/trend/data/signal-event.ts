import {
	type AttributeSummary,
	type AttributeType,
	isRecord,
	type JsonValue,
	readSwitch,
	typeOfAttribute,
} from "@sensocto/protocol";
import { word } from "../../../text/word.ts";
import { fieldText, structuredText } from "../../readout/value-text.ts";
import type { TrendGap } from "./trend-segment.ts";

/** A mark, a span or the period of a state, in server time. */
export interface SignalEvent {
	readonly atMs: number;
	/** Null for a mark, and Infinity for the present state of a live sensor. */
	readonly untilMs: number | null;
	readonly text: string;
	/** Set for the states off, closed and false. */
	readonly isOff?: true;
	/** Set if the state may have started before `atMs`. */
	readonly mayBeEarlier?: true;
	/** Set if the period continues the previous state after an outage, so that its start is not a change. */
	readonly isResumed?: true;
}

/** A structured value, or the array of a numeric sample's fields, with its time in ms. */
export interface TimedValue {
	readonly t: number;
	readonly value: JsonValue;
}

export type LabelKind = "states" | "events" | "structure";

const EVENT_NAME = /annot|marker|event|label|beat|action|button|note|trigger|stim/i;
const STATE_NAME = /state|status|mode|stage|phase/i;

/** A text signal with more distinct values consists of events. */
const MAX_STATES = 8;

export { hasLabels } from "@sensocto/protocol";

/** Decides how a signal with labels is shown, from its type, its name and the values that are loaded. */
export function labelKind(attribute: AttributeSummary, values: readonly TimedValue[]): LabelKind {
	const { delivery, fields, shape, type } = typeOfAttribute(attribute);
	if (attribute.control) return attribute.control.kind === "button" ? "events" : "states";
	if (shape !== "structured") return fields.length === 1 ? "states" : "events";
	if (type === "skeleton" || type === "rotation_matrix") return "structure";
	const last = attribute.last_value === null ? values.at(-1)?.value : attribute.last_value.payload;
	if (last === undefined) return "events";
	if (typeof last === "object") return annotationText(last) === undefined ? "structure" : "events";
	if (typeof last === "boolean") return "states";
	if (delivery === "event" || EVENT_NAME.test(attribute.attribute_id)) return "events";
	if (type !== "structured" || STATE_NAME.test(attribute.attribute_id)) return "states";
	const distinct = new Set(values.map(({ value }) => value));
	if (distinct.size > MAX_STATES) return "events";
	if (readSwitch(last)) return "states";
	// The markers of an experiment also have few values, but each of them counts.
	if (attribute.provenance === "replayed") return isRepeated(values) ? "states" : "events";
	return values.length > 2 * distinct.size ? "states" : "events";
}

/** Whether a signal reports its state periodically, and not only when it changes. */
export function isRepeated(values: readonly TimedValue[]): boolean {
	const repeats = values.filter(({ value }, index) => value === values[index - 1]?.value);
	return repeats.length > 0.8 * values.length;
}

/** Converts values to marks and spans. */
export function toEvents(type: AttributeType, values: readonly TimedValue[]): SignalEvent[] {
	const events = values.map(({ t: atMs, value }) => {
		const seconds = isRecord(value) ? value.duration_s : undefined;
		const untilMs = typeof seconds === "number" && seconds > 0 ? atMs + seconds * 1_000 : null;
		return { atMs, untilMs, text: annotationText(value) ?? valueText(type, value) };
	});
	return events.filter(({ text }) => text !== "");
}

/**
 * Converts values to one period for each run of a state.
 *
 * @param outages sorted ranges without overlaps, which are cut out of the periods
 * @param endMs the end of the last period
 */
export function toPeriods(
	type: AttributeType,
	values: readonly TimedValue[],
	{ endMs, outages }: { endMs: number; outages: readonly TrendGap[] },
): SignalEvent[] {
	const periods: SignalEvent[] = [];
	const add = (value: JsonValue, from: number, to: number): void => {
		const text = valueText(type, value);
		const last = periods.at(-1);
		const isSame = last?.text === text;
		if (isSame && last.untilMs === from) periods.push({ ...periods.pop()!, untilMs: to });
		else
			periods.push({
				atMs: from,
				untilMs: to,
				text,
				...(isOff(type, value) && { isOff: true }),
				...(isSame && { isResumed: true }),
			});
	};
	let next = 0;
	for (const [index, { t, value }] of values.entries()) {
		const until = values[index + 1]?.t ?? Math.max(t, endMs);
		let from = t;
		for (; next < outages.length && Math.ceil(outages[next]!.from) < Math.floor(until); next++) {
			const outage = outages[next]!;
			if (outage.to <= from) continue;
			add(value, from, Math.max(from, outage.from));
			from = outage.to;
		}
		// The server rounds the ends of a gap down to whole milliseconds.
		if (from === t || from + 1 <= until) add(value, from, until);
	}
	return periods;
}

/**
 * Moves the event of the first loaded sample, which is usually not a change, to the start of that sample's value.
 *
 * @param since without it, the start is unknown
 */
export function withStart(
	events: readonly SignalEvent[],
	firstMs: number | undefined,
	since: { readonly at: number; readonly exact: boolean } | undefined,
): readonly SignalEvent[] {
	const [first] = events;
	if (first === undefined || first.atMs !== firstMs) return events;
	return events.with(0, {
		...first,
		atMs: since?.at ?? firstMs,
		...(!since?.exact && { mayBeEarlier: true }),
	});
}

/** Returns the text of an annotation, or of a marker with one or more channels. */
function annotationText(value: JsonValue): string | undefined {
	const parts = [isRecord(value) ? value.text : value].flat();
	return parts.every((part) => typeof part === "string") ? parts.join(" · ") : undefined;
}

function valueText(type: AttributeType, value: JsonValue): string {
	if (type.shape === "structured") return structuredText(value);
	const texts = (value as number[]).flatMap((number, field) =>
		Number.isFinite(number) ? fieldText(type, field, number, null).text : [],
	);
	return texts.join(" · ") || word(type.title);
}

function isOff(type: AttributeType, value: JsonValue): boolean {
	if (type.shape === "structured") return ["off", "closed"].includes(readSwitch(value) ?? "");
	return type.fields[0]?.states?.[(value as number[])[0]!] === false;
}
