import { streams } from "../../stores/streams/live-streams.ts";

/** Counts this tab's edits of stored samples. The page creates its plots again after each. */
export const sampleEdits: { count: number } = $state({ count: 0 });

/** Discards the samples that this tab has loaded, after the owner has edited them. */
export function samplesEdited(sensorId: string): void {
	streams.discard(sensorId);
	sampleEdits.count++;
}
