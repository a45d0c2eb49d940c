import { type ExportedSignal, restingValueOf } from "@sensocto/formats";
import type { JsonValue } from "@sensocto/protocol";

/** Maximum number of events that are read for one sensor, and of the characters of a name. */
export const MAX_EVENTS = 10_000;
const MAX_NAME = 200;
/** A label that repeats within `gapMs` is one event. If it is held for `minMs`, it ends with its last sample. */
const HELD = { gapMs: 3_000, minMs: 10_000 };
/** An event with a shorter duration marks an instant, in ms. */
const INSTANT_MS = 1_000;
/** Names of numeric signals that contain event codes. */
const CODES = /marker|trigger|event|status|condition|phase|stim/i;
const EDGE = /^(start|begin|onset|end|stop|offset)(?:[\W_]+|$)|[\W_]+(start|begin|onset|end|stop|offset)$/i;

/** A named instant or time range in server time, in ms. */
export interface NamedEvent {
	readonly name: string;
	readonly from: number;
	/** Undefined while the end is unknown. */
	to: number | undefined;
}

/** Returns whether a signal is the chosen one, or looks like events if none was chosen. */
export function hasEvents(signal: ExportedSignal, chosen?: string): boolean {
	const { attributeId, attributeType, fields, precision } = signal;
	if (chosen !== undefined) return attributeId === chosen && fields.length === 0;
	return precision === "json" ? attributeType === "structured" : CODES.test(attributeId);
}

/** Reads the texts of a signal, or its codes other than 0 and the resting value. Stops after {@link MAX_EVENTS}. */
export async function readEvents(signal: ExportedSignal): Promise<NamedEvent[]> {
	const events: NamedEvent[] = [];
	// In a WFDB annotation file, a symbol without a text labels one heartbeat.
	const listsBeats = signal.source?.includes("(WFDB)");
	let [lastName, lastMs] = ["", Number.NaN];
	const resting = signal.precision === "json" ? undefined : await restingValueOf(signal);
	for await (const { times, values } of signal.read())
		for (let index = 0; index < times.length; index++) {
			const from = times[index]!;
			const { name, lengthMs } = labelOf(values[index] === resting ? null : values[index]!);
			const isRepeat = name === lastName && from - lastMs <= HELD.gapMs;
			[lastName, lastMs] = [name, from];
			if (name === "" || (listsBeats && name.length === 1)) continue;
			if (!isRepeat) events.push({ name, from, to: lengthMs >= INSTANT_MS ? from + lengthMs : undefined });
			else if (from - events.at(-1)!.from >= HELD.minMs) events.at(-1)!.to = from;
			if (events.length > MAX_EVENTS) return events;
		}
	return events;
}

function labelOf(value: JsonValue): { name: string; lengthMs: number } {
	const { text, duration_s } = Object(typeof value === "object" ? value : { text: value });
	const name = text && typeof text !== "object" ? String(text).trim().slice(0, MAX_NAME) : "";
	return { name, lengthMs: 1_000 * Number(duration_s) };
}

/**
 * Turns events in time order into phases. A phase ends after its duration, with its own end marker (`rest_start` and
 * `rest_end`), or else with the next event. The last one may stay open. `lengthS` overrides all ends.
 */
export function phasesOf(events: readonly NamedEvent[], lengthS?: number): NamedEvent[] {
	const marks = events.map((event) => {
		const [, first, last] = EDGE.exec(event.name) ?? [];
		const isEnd = event.to === undefined && /end|stop|offset/i.test(first ?? last ?? "");
		const name = event.name.replace(EDGE, "");
		return { ...event, name: name || event.name, key: name.toLowerCase(), isEnd };
	});
	return marks.flatMap(({ from, isEnd, key, name, to }, index) => {
		if (isEnd) return [];
		const later = marks.slice(index + 1).filter((mark) => mark.from > from);
		const own = later.find((mark) => mark.key === key);
		// The end marker of the previous phase often comes just after the start of this one.
		const next = later.find((mark) => !mark.isEnd || mark.from - from >= INSTANT_MS);
		return { name, from, to: lengthS ? from + 1_000 * lengthS : (to ?? (own?.isEnd ? own : next)?.from) };
	});
}
