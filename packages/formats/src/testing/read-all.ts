import { openRecordings } from "../open/open-recordings.ts";
import {
	type FileSource,
	Reading,
	type ReadNote,
	type ReadOptions,
	type Signal,
} from "../recording/recording.ts";

/** All samples of one signal. */
export interface ReadSignal {
	readonly signal: Signal;
	readonly times: readonly number[];
	readonly values: readonly unknown[];
}

/** Returns an in-memory file that is streamed in chunks of `pieceSize`, for testing chunk boundaries. */
export function fileOf(name: string, content: string | Uint8Array, pieceSize = 65_536): FileSource {
	const bytes = typeof content === "string" ? new TextEncoder().encode(content) : content;
	return {
		name,
		size: bytes.length,
		open: async function* (range) {
			const part = bytes.subarray(range?.from, range?.to);
			for (let at = 0; at < part.length; at += pieceSize) yield part.subarray(at, at + pieceSize);
		},
	};
}

/** The current time in tests. */
export const NOW = Date.UTC(2026, 0, 10, 12);

/** Reads files completely. Returns their signals, notes and formats. */
export async function readAll(
	files: readonly FileSource[],
	options: ReadOptions = {},
	nowMs = NOW,
): Promise<{ signals: ReadSignal[]; notes: ReadNote["reason"][]; messages: string; formats: string[] }> {
	const reading = new Reading(nowMs, options);
	const recordings = await openRecordings(files, options);
	const signals = new Map<Signal, { times: number[]; values: unknown[] }>();
	for (const recording of recordings)
		for await (const { signal, times, values } of recording.read(reading)) {
			if (times.length === 0) continue;
			const known = signals.get(signal) ?? { times: [], values: [] };
			signals.set(signal, known);
			for (const time of times) known.times.push(time);
			for (const value of values) known.values.push(value);
		}
	return {
		signals: Array.from(signals, ([signal, samples]) => ({ signal, ...samples })),
		notes: reading.notes.map(({ reason }) => reason),
		messages: reading.notes.map(({ message }) => message).join("\n"),
		formats: recordings.map(({ format }) => format),
	};
}
