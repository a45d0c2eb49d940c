import { guessSignalType, phrase } from "@sensocto/protocol";
import { typicalInterval } from "../recipe/beat-signals.ts";
import { BEAT_NAME } from "../recipe/names.ts";
import { isWaveform } from "../recipe/suggest-column.ts";
import { BLOCK_SAMPLES } from "../recording/block-builder.ts";
import type { Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { waveformOfFile } from "./signal-types.ts";

/** Returns the numbers of a JSON list or of its text, with NaN for null. Any other value has none. */
function numbersOf(value: unknown): number[] {
	const text = Array.isArray(value) ? JSON.stringify(value) : value;
	const isList = typeof text === "string" && /^\[[-+\d\s.,enul]*\]$/i.test(text);
	return (isList && text.match(/[^[\],\s]+/g)?.map(Number)) || [];
}

/** Expands packets, which are lists of consecutive samples with one timestamp, into single samples. */
export async function* unpacked(blocks: AsyncIterable<SampleBlock>, file: string, reading: Reading) {
	const steps = new Map<Signal, number>();
	for await (const block of blocks) {
		const { signal, times: stamps, values: packets } = block;
		if (stamps.length > 0 && !steps.has(signal)) steps.set(signal, stepOf(block, file, reading));
		const typicalMs = steps.get(signal) ?? Number.NaN;
		const [times, values]: [number[], number[]] = [[], []];
		if (Number.isNaN(typicalMs)) yield block;
		else
			for (const [at, stamp] of stamps.entries()) {
				const numbers = numbersOf(packets[at]);
				if (numbers.length === 0 && !/^\[\s*\]$|^$/.test(String(packets[at] ?? "")))
					reading.note(
						"value_unreadable",
						phrase`${file}: invalid packets of "${signal.name}" were skipped.`,
					);
				// A packet extends to the next one, unless packets were lost between them.
				const ownMs = (stamps[at + 1]! - stamp) / numbers.length;
				const stepMs = ownMs > 0 && ownMs < 1.5 * typicalMs ? ownMs : typicalMs;
				let time = typicalMs > 0 ? stamp - stepMs : numbers.reduce((ms, each) => ms - (each || 0), stamp);
				for (const value of numbers) {
					time += stepMs || value || 0;
					times.push(time);
					values.push(value);
				}
				if (times.length >= BLOCK_SAMPLES || at === stamps.length - 1)
					yield {
						signal,
						times: new Float64Array(times.splice(0)),
						values: new Float64Array(values.splice(0)),
					};
			}
	}
}

/** Returns the sample interval in ms, NaN if there are no packets, or 0 for beat intervals, which end at the timestamp. */
function stepOf({ signal, times, values }: SampleBlock, file: string, reading: Reading): number {
	const lengths = Array.from(values.slice(0, 100), (value) => numbersOf(value).length);
	const { name } = signal;
	if (reading.isSplit(name)) return Number.NaN;
	if (signal.type === undefined && typeof values[0] === "string" && /^\[\s*[{[]/.test(values[0]))
		reading.note(
			"layout_assumed",
			phrase`${file}: the nested lists in "${name}" were stored as text, not as samples.`,
		);
	if (signal.type !== undefined || !lengths.some(Boolean)) return Number.NaN;
	if (BEAT_NAME.test(name)) return 0;
	// A short list can be the components of one sample, such as a quaternion.
	const length = typicalInterval(lengths);
	const isNamed = isWaveform(guessSignalType(signal)) || (length > 16 && waveformOfFile(file) !== undefined);
	const isWave = (isNamed && length > 4) || length === 1;
	const isPacket = isWave || /samples$/i.test(name) || reading.correctionOf(name)?.type !== undefined;
	const ownMs = typicalInterval(lengths.map((count, at) => count && (times[at + 1]! - times[at]!) / count));
	// The rate of the packets says little about that of their samples if there are pauses between them.
	const givenHz =
		isPacket && !(ownMs && reading.applied.has("rate"))
			? reading.givenRate(file, 1_000 / ownMs || null)
			: undefined;
	const stepMs = isPacket ? 1_000 / (givenHz ?? Number.NaN) || ownMs : Number.NaN;
	const spread = phrase`${file}: each list in "${name}" was read as samples that start at its timestamp.`;
	const whole = phrase`${file}: the lists in "${name}" were stored whole. To read them as packets of samples, set the type and the rate. To read them as channels, split the field.`;
	reading.note("layout_assumed", stepMs > 0 ? spread : whole);
	return stepMs;
}
