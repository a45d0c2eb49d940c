import { isRecord } from "@sensocto/protocol";
import { cellOf } from "../table/cells.ts";
import { type Exported, type ExportedSignal, tooLong } from "./exported-signals.ts";
import { utcText } from "./number-text.ts";

/** Maximum number of events per file. They are sorted in memory. */
export const MAX_EVENTS = 200_000;

/** A text at a point or in a range of time. Times are in ms, on the clock of the samples. */
export interface TextEvent {
	readonly atMs: number;
	readonly durationMs: number | null;
	readonly text: string;
}

/** Reads a signal of markers. Ends with null at the first sample that is not a text. */
export async function* textsOf(signal: ExportedSignal): AsyncGenerator<TextEvent | null> {
	for await (const { times, values } of signal.read())
		for (const [index, atMs] of times.entries()) {
			const value: unknown = values[index];
			const { duration_s: seconds, text } = isRecord(value) ? value : { text: value, duration_s: null };
			if (typeof text !== "string") return yield null;
			if (text !== "") yield { atMs, durationMs: typeof seconds === "number" ? seconds * 1_000 : null, text };
		}
}

/** The source of a room's annotation. */
export const NOTE_SOURCE = "annotation";

/** The first line of a table of events. */
export const EVENTS_HEADER = "time_utc,time_ms,duration_s,sensor_id,source,text,author";

/** An event on the clock of one sensor. Its source is {@link NOTE_SOURCE} or the id of a text signal. */
export interface SensorEvent extends TextEvent, Readonly<Record<"sensorId" | "source" | "author", string>> {
	readonly isNote?: true;
}

/** Returns the annotations and markers in time order. @throws SensoctoError `nothing_to_export` if there are too many */
export async function eventsOf({ notes, signals }: Exported): Promise<SensorEvent[]> {
	const events = notes.flatMap(({ atMs, author, sensorTimes = [], text, untilMs }) => {
		const note = { durationMs: untilMs && untilMs - atMs, text, source: NOTE_SOURCE, author };
		return Array.from(
			sensorTimes,
			([sensorId, ms]): SensorEvent => ({ ...note, sensorId, atMs: ms, isNote: true }),
		);
	});
	for (const signal of signals.filter(({ precision }) => precision === "json")) {
		const origin = { sensorId: signal.sensorId, source: signal.attributeId, author: "" };
		for await (const event of textsOf(signal))
			if (event !== null && events.push({ ...event, ...origin }) > MAX_EVENTS) throw tooLong();
	}
	return events.sort((a, b) => a.atMs - b.atMs);
}

/** Writes a CSV table with one row per event and sensor, whose times match those of the sensor's samples. */
export async function* writeEvents(exported: Exported): AsyncGenerator<string> {
	const events = await eventsOf(exported);
	yield `${EVENTS_HEADER}\r\n`;
	for (const { atMs, author, durationMs, sensorId, source, text } of events) {
		const texts = [sensorId, source, text, author].map(cellOf);
		yield `${[utcText(atMs), atMs, Math.round(durationMs ?? 0) / 1_000, ...texts].join(",")}\r\n`;
	}
}
