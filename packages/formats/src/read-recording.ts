import { phrase } from "@sensocto/protocol";
import { BeatSignals } from "./heart/beat-signals.ts";
import type { Reading, SampleBlock } from "./recording.ts";
import { unpacked } from "./sample-packets.ts";
import { withTypes } from "./signal-types.ts";

/** Reads one recording from the beginning. */
export type ReadRecording = (reading: Reading) => AsyncGenerator<SampleBlock>;

/**
 * Runs a reader under the rules that apply to every format: an option is either applied or reported as unused, changed
 * timestamps are reported, packets are expanded, and signals get their types.
 */
export async function* readRecording(
	file: string,
	read: ReadRecording,
	reading: Reading,
): AsyncGenerator<SampleBlock> {
	reading.applied.clear();
	reading.hasLeads = false;
	reading.hasElectrodes = false;
	reading.isSingle = false;
	const beats = new BeatSignals(file, reading);
	const blocks = unpacked(fromGivenStart(file, read, reading), file, reading);
	for await (const block of withTypes(blocks, file, reading)) {
		if (block.isSpread === true)
			reading.note(
				"times_changed",
				phrase`${file} has samples that share a timestamp. They were given distinct times, in their original order.`,
			);
		yield beats.convert(block);
	}
	if (reading.options.rateHz !== undefined && !reading.applied.has("rate"))
		reading.note(
			"option_unused",
			phrase`${file} has its own timing, so the specified rate was not applied to it.`,
		);
}

/** Moves a recording with absolute timestamps to the start time in the options. */
async function* fromGivenStart(
	file: string,
	read: ReadRecording,
	reading: Reading,
): AsyncGenerator<SampleBlock> {
	const { isPreview, startMs } = reading.options;
	let firstMs = Number.POSITIVE_INFINITY;
	for await (const block of read(reading)) {
		if (startMs === undefined || reading.applied.has("start")) yield block;
		else if (reading.isShared) {
			reading.note(
				"option_unused",
				phrase`${file} has its own start time, so the specified one was not applied to it.`,
			);
			yield block;
		} else {
			for (const time of block.times) if (time < firstMs) firstMs = time;
			if (isPreview === true) break;
			// Finding the earliest sample requires reading the whole file. Yield empty blocks so that the caller can cancel.
			yield { signal: block.signal, times: new Float64Array(0), values: [] };
		}
	}
	if (startMs === undefined || !Number.isFinite(firstMs)) return;
	const shiftMs = startMs - firstMs;
	if (shiftMs !== 0)
		reading.note(
			"times_changed",
			phrase`${file} was moved by ${Math.round(shiftMs) / 1_000} s, from its own start time to the specified one.`,
		);
	for await (const block of read(reading))
		yield { ...block, times: block.times.map((time) => time + shiftMs) };
}
