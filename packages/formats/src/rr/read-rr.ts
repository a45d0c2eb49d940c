import { phrase } from "@sensocto/protocol";
import { waveformOfFile } from "../columns/signal-types.ts";
import { isBeatInterval, RR, typicalInterval } from "../recipe/beat-signals.ts";
import { unitInName } from "../recipe/name-units.ts";
import { BEAT_NAME } from "../recipe/names.ts";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import type { FileSource, Reading, SampleBlock } from "../recording/recording.ts";
import { SkippedValues } from "../recording/skipped-values.ts";
import { linesOf, textOf } from "../recording/text-stream.ts";
import { isComment } from "../table/cells.ts";

/** An interval, optionally preceded by the time of its beat. */
const LINE = /^\s*(?:(\d[\d.,]*(?:e[-+]?\d+)?)[ \t]+)?"?([\d.,]+(?:e[-+]?\d+)?)"?[;\s]*$/i;

/** A column header for intervals: `RR`, `RR interval (ms)`, `IBI`. */
const TITLE = /^\s*"?(?:r-?ri?|ibi|nn)(?![a-z])[^,;\t]*$/i;

/**
 * Values whose successive differences correlate more strongly than this are a waveform, not beat intervals. Beat
 * intervals reach about 0.8 during slow breathing.
 */
const WAVEFORM_SMOOTHNESS = 0.9;

/** The layout of a list of intervals. */
export interface RrLayout {
	readonly isTitled: boolean;
	/** The unit that the title states. */
	readonly unit: string | null;
	/** Factors that convert the intervals and the times to ms, to place the beats. The latter is null if the lines have no times. */
	readonly scale: number;
	readonly timeScale: number | null;
}

/** Returns the layout if the lines are beat-to-beat intervals in ms or s. */
export function rrLayoutOf(lines: readonly string[], file: string): RrLayout | undefined {
	// Waveforms in raw ADC counts can look like intervals. A comment that mentions sampling indicates a waveform.
	if (lines.some((line) => /^#.*sampl/i.test(line))) return undefined;
	// Below a commented header such as `# time,hr`, a comma separates columns.
	if (lines.some((line) => /^#\s*\w+,\w+\s*$/.test(line))) return undefined;
	const filled = lines.filter(isFilled);
	const isTitled = isTitle(filled[0] ?? "");
	const rows = filled.slice(isTitled ? 1 : 0).map(rowOf);
	if (rows.length < 2 || (!isTitled && Number.isNaN(rows[0]!.interval))) return undefined;
	const unit = (isTitled && unitInName(filled[0]!.replaceAll('"', "").trim())) || null;
	const intervals = rows.map(({ interval }) => interval);
	const scale = typicalInterval(intervals) < 10 ? 1_000 : 1;
	if (
		intervals.filter((value) => isBeatInterval(value * scale)).length <
		rows.length * (isTitled ? 0.75 : 0.9)
	)
		return undefined;
	if (!isTitled && isSmooth(intervals)) return undefined;
	// A noisy waveform is not smooth, so only the name of its file distinguishes it from intervals.
	if (Number.isNaN(rows[0]!.time))
		return isTitled || waveformOfFile(file) === undefined
			? { isTitled, unit, scale, timeScale: null }
			: undefined;
	const timeScale = [1, 1_000].find((factor) => {
		const fitting = rows
			.slice(1)
			.filter(({ interval, time }, at) => Math.abs((time - rows[at]!.time) * factor - interval * scale) < 2);
		return fitting.length >= (rows.length - 1) / 2;
	});
	return timeScale === undefined ? undefined : { isTitled, unit, scale, timeScale };
}

/** Reads beat-to-beat intervals from text, one per line. Each beat is timestamped at the end of its interval. */
export async function* readRr(
	file: FileSource,
	reading: Reading,
	{ isTitled, scale, timeScale, unit }: RrLayout,
): AsyncGenerator<SampleBlock> {
	if (!isTitled && timeScale === null)
		reading.note(
			"rate_assumed",
			phrase`${file.name} has no header, and was assumed to contain beat-to-beat intervals. If it is a waveform, specify its sampling rate.`,
		);
	const beats = new BlockBuilder({ ...RR, unit });
	const skipped = new SkippedValues(file.name, reading);
	const startMs = reading.startOf(file.name);
	let beatMs = startMs;
	let at = 0;
	for await (const lines of linesOf(textOf(file), file.name))
		for (const line of lines) {
			at++;
			if (!isFilled(line) || isTitle(line)) continue;
			const { interval, time } = rowOf(line);
			const intervalMs = Math.round(interval * scale * 1e6) / 1e6;
			const nextMs = timeScale === null ? beatMs + intervalMs : startMs + time * timeScale;
			if (!(intervalMs > 0) || Number.isNaN(nextMs)) {
				skipped.add(at, line, RR.name);
				continue;
			}
			beatMs = nextMs;
			beats.pushNumber(beatMs, interval);
			if (beats.isFull) yield* lastBlocks([beats]);
		}
	skipped.end();
	yield* lastBlocks([beats]);
}

const isFilled = (line: string): boolean => line.trim() !== "" && !isComment(line);

const isTitle = (line: string): boolean =>
	TITLE.test(line) || BEAT_NAME.test(line.replace(/\[.*|"/g, "").trim());

function rowOf(line: string): { time: number; interval: number } {
	const [, time, interval] = LINE.exec(line) ?? [];
	return { time: Number(time?.replace(",", ".")), interval: Number(interval?.replace(",", ".")) };
}

function isSmooth(values: readonly number[]): boolean {
	const steps = values.slice(1).map((value, index) => value - values[index]!);
	let [product, square] = [0, 0];
	for (const [index, step] of steps.entries()) {
		product += step * (steps[index - 1] ?? 0);
		square += step * step;
	}
	const isRamp = steps.every((step) => step * steps[0]! > 0);
	return steps.length >= 30 && !isRamp && product > WAVEFORM_SMOOTHNESS * square;
}
