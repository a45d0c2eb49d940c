import { phrase } from "@sensocto/protocol";
import { applyColumns } from "../columns/apply-columns.ts";
import { withoutCodes } from "../columns/missing-codes.ts";
import { unpacked } from "../columns/sample-packets.ts";
import { SignalSuggestions } from "../columns/signal-types.ts";
import { BeatSignals } from "../recipe/beat-signals.ts";
import type { Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { needsTable } from "../table/table-recipe.ts";

/** Reads one recording from the beginning. */
export type ReadRecording = (reading: Reading) => AsyncGenerator<SampleBlock>;

/**
 * Runs a reader under the rules that apply to every format: an option is either applied or reported as unused, changed
 * timestamps are reported, packets are expanded, the recipe's columns apply, and signals get their types.
 */
export async function* readRecording(
	file: string,
	read: ReadRecording,
	reading: Reading,
): AsyncGenerator<SampleBlock> {
	reading.applied.clear();
	reading.table = {};
	const beats = new BeatSignals(file, reading);
	const blocks = unpacked(fromGivenStart(file, read, reading), file, reading);
	for await (const block of withSuggestions(applyColumns(blocks, file, reading), file, reading)) {
		if (block.isSpread === true)
			reading.note(
				"times_changed",
				phrase`${file} has samples that share a timestamp. They were given distinct times, in their original order.`,
			);
		yield beats.convert(block);
	}
	if (reading.table.recipe === undefined && needsTable(reading.recipe))
		reading.note(
			"option_unused",
			phrase`${file} is not a table, so the recipe's rows and fields were not applied to it.`,
		);
	if (reading.options.rateHz !== undefined && !reading.applied.has("rate"))
		reading.note(
			"option_unused",
			phrase`${file} has its own timing, so the specified rate was not applied to it.`,
		);
}

/** Completes each signal with what the recipe leaves open. */
async function* withSuggestions(
	blocks: AsyncIterable<SampleBlock>,
	file: string,
	reading: Reading,
): AsyncGenerator<SampleBlock> {
	const suggestions = new SignalSuggestions(file, reading);
	const signals = new Map<Signal, { signal: Signal; codes: Set<number> }>();
	try {
		for await (const block of blocks) {
			if (block.times.length > 0 && !signals.has(block.signal))
				signals.set(block.signal, { signal: suggestions.suggest(block), codes: new Set() });
			const known = signals.get(block.signal);
			yield known ? withoutCodes({ ...block, signal: known.signal }, known.codes, file, reading) : block;
		}
	} finally {
		// A preview stops reading early, and needs the notes too.
		suggestions.report();
	}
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
