import type { SensorNoteList } from "@sensocto/protocol/schemas";
import { authorText, markedText } from "../../../text/author-text.ts";

/** An annotation or a session's phase. Times are server times in ms. */
export interface ViewerNote {
	readonly id: string;
	readonly sensorId: string;
	readonly atMs: number;
	readonly untilMs: number | null;
	readonly text: string;
	readonly mayEdit: boolean;
	readonly mayDelete: boolean;
}

const phaseId = (atMs: number, name: string): string => `${atMs}:${name}`;

/** Joins the lists of sensors in time order. A note that several of them share belongs to the first. */
export function viewerNotes(lists: Iterable<readonly [string, SensorNoteList]>): ViewerNote[] {
	const notes = new Map<string, ViewerNote>();
	const add = (note: ViewerNote): void => {
		if (!notes.has(note.id)) notes.set(note.id, note);
	};
	const entries = [...lists];
	for (const [sensorId, { phases }] of entries)
		for (const { from, name, to } of phases) {
			const atMs = Date.parse(from);
			const untilMs = to === null ? null : Date.parse(to);
			add({ id: phaseId(atMs, name), sensorId, atMs, untilMs, text: name, mayEdit: false, mayDelete: false });
		}
	for (const [sensorId, { annotations, may_remove }] of entries)
		for (const { at, author, data, id, may_delete, may_edit, sensor_id } of annotations) {
			const text = (may_edit ? data.text : markedText({ author, data })) || authorText(author);
			// A session also marks the start of each phase in its room.
			if (sensor_id === null && notes.has(phaseId(at, text))) continue;
			// An annotation of a whole room only leaves the sensor's notes.
			const mayDelete = sensor_id === null ? may_remove : may_delete;
			add({ id, sensorId, text, atMs: at, untilMs: data.until ?? null, mayEdit: may_edit, mayDelete });
		}
	return [...notes.values()].sort((a, b) => a.atMs - b.atMs);
}
