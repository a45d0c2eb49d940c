import type { TextEvent } from "../writing/events.ts";
import { clockText, type ExportedSignal } from "../writing/exported-signals.ts";
import type { RecordPlan } from "./record-plan.ts";
import { type Labels, unitText } from "./signal-labels.ts";
import { legendOf, noteOf } from "./signal-legend.ts";

/** Width of the prefiltering field, in characters. */
const WIDTH = 80;

/** What an export states about its signals besides their labels and units. */
export interface SignalDescriptions {
	/** The text for the only unused free-text field of each signal. */
	readonly prefiltering: ReadonlyMap<ExportedSignal, string>;
	/** The annotations for the signals whose description does not fit into that field. */
	readonly legend: readonly TextEvent[];
}

/** Describes each signal's sensor, origin, clock, ID, type and unit. An annotation is the last resort, because analysis programs take it for an event. */
export function describeSignals(
	{ signals, startMs }: RecordPlan,
	{ bySignal, tags }: Labels,
): SignalDescriptions {
	// Sensors are numbered, because their names may not be unique.
	const sensors = [...new Set(signals.map(({ signal }) => signal.sensorId))];
	const prefiltering = new Map<ExportedSignal, string>();
	const legend: TextEvent[] = [];
	for (const [index, { signal }] of signals.entries()) {
		const tag = tags.size === 0 ? "" : ` ${tags.get(signal.sensorId)}`;
		const origin = `sensor ${sensors.indexOf(signal.sensorId) + 1}${tag}; ${signal.provenance}; ${clockText(signal)}`;
		const label = bySignal.get(signal)!;
		const note = noteOf(signal, label.slice(0, label.length - tag.length), unitText(signal.unit) || null);
		const fits = note === "" || (note !== undefined && origin.length + note.length <= WIDTH);
		prefiltering.set(signal, fits ? origin + note : origin);
		if (!fits) legend.push({ atMs: startMs, durationMs: null, text: legendOf(signal, index + 1) });
	}
	return { prefiltering, legend };
}
