import type { SignalEvent } from "../../../charts/trend/data/signal-event.ts";
import type { TimeRange } from "../../../charts/trend/trend-axis.svelte.ts";

/** With more events of one lane in the window, their lines would hide the signals. */
const MAX_SPARSE = 8;

/** Converts an event from its sensor's time to the time on the axis. */
export function onAxis(event: SignalEvent, shiftMs: number): SignalEvent {
	const { atMs, untilMs } = event;
	return { ...event, atMs: atMs - shiftMs, untilMs: untilMs === null ? null : untilMs - shiftMs };
}

/** Returns the events that overlap a range. A span may have started long before it. */
export function eventsIn(events: readonly SignalEvent[], { fromMs, toMs }: TimeRange): SignalEvent[] {
	return events.filter(({ atMs, untilMs }) => atMs <= toMs && (untilMs ?? atMs) >= fromMs);
}

/** Returns the starts and ends in a window, if it has few enough events to draw them across all lanes. */
export function sparseMarks(events: readonly SignalEvent[], window: TimeRange): number[] {
	const shown = eventsIn(events, window);
	if (shown.length > MAX_SPARSE) return [];
	const edges = new Set(shown.flatMap(({ atMs, untilMs }) => [atMs, untilMs ?? atMs]));
	return [...edges].filter((atMs) => atMs >= window.fromMs && atMs <= window.toMs);
}

/** Returns the nearest point event within `reachMs` of a time, or else the latest span that contains the time. */
export function eventAt(
	events: readonly SignalEvent[],
	timeMs: number,
	reachMs: number,
): SignalEvent | undefined {
	const near = eventsIn(events, { fromMs: timeMs - reachMs, toMs: timeMs + reachMs });
	const points = near.filter(({ atMs, untilMs }) => (untilMs ?? atMs) === atMs);
	const [nearest] = points.sort((a, b) => Math.abs(a.atMs - timeMs) - Math.abs(b.atMs - timeMs));
	return nearest ?? near.findLast(({ atMs, untilMs }) => atMs <= timeMs && timeMs <= (untilMs ?? atMs));
}

/** Returns the events whose text contains a filter. A single character that is a whole label, such as the beat "V", finds only that. */
export function matching<Event extends SignalEvent>(
	events: readonly Event[],
	filter: string,
): readonly Event[] {
	const wanted = filter.trim();
	if (wanted === "") return events;
	const equal = wanted.length === 1 ? events.filter(({ text }) => text === wanted) : [];
	const part = wanted.toLowerCase();
	return equal.length > 0 ? equal : events.filter(({ text }) => text.toLowerCase().includes(part));
}
