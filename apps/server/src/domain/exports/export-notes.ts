import type { ExportedNote } from "@sensocto/formats";
import { authorLabel, type ClockName } from "@sensocto/protocol";
import type { Identity } from "../../policy/identity.ts";
import type { TimeRange } from "../reading/signal.ts";
import type { OpenedSensor } from "../reading/signal-opener.ts";
import type { Annotations } from "../rooms/annotations/annotations.ts";

/**
 * Returns the sensors' annotations from rooms that the caller may see, in time order. Each appears once. On the devices'
 * clocks, it has the time of the first sensor that it refers to.
 */
export async function notesOf(
	annotations: Pick<Annotations, "ofSensor">,
	who: Identity,
	sensors: readonly OpenedSensor[],
	range: TimeRange,
	clock: ClockName,
): Promise<ExportedNote[]> {
	const notes = new Map<string, ExportedNote & { sensorTimes: Map<string, number> }>();
	for (const { id: sensorId, timeline } of sensors) {
		const inFile = (serverMs: number): number =>
			clock === "server" ? serverMs : timeline.toDevice(serverMs);
		for (const { from, to } of clock === "server" ? [range] : timeline.toServerRanges(range)) {
			if (to < 0) continue;
			const found = await annotations.ofSensor(who, sensorId, { from: Math.max(0, from), to });
			for (const { at, audience, author, data, id } of found) {
				const atMs = inFile(at);
				const note = notes.get(id) ?? {
					atMs,
					// The duration stays the same even if the clock was set meanwhile.
					untilMs: data.until === undefined ? null : atMs + (data.until - at),
					text: data.text ?? "marked",
					author: authorLabel(author),
					isPrivate: audience !== undefined,
					sensorTimes: new Map(),
				};
				notes.set(id, note);
				note.sensorTimes.set(sensorId, atMs);
			}
		}
	}
	return [...notes.values()].sort((a, b) => a.atMs - b.atMs);
}
