import { convertUnit, DAY_MS, phrase } from "@sensocto/protocol";
import { annotationBuilder } from "../recording/annotations.ts";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import type { FileSource, Reading, SampleBlock } from "../recording/recording.ts";
import { SkippedValues } from "../recording/skipped-values.ts";
import { linesOf, textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { clockOf, DAY_ZERO_MS } from "../time/local-clock.ts";

const SETTING = /^([A-Za-z]{1,20})=[\t ]?(.*)$/;

/** Maximum number of signals per file. A channel whose rate or unit changes is a new signal. */
const MAX_SIGNALS = 1_024;

/** A period of continuous recording, with its own header. */
interface Block {
	readonly channels: readonly BlockBuilder[];
	readonly stepMs: number;
	/** Time of the first row, in ms since 1970. */
	readonly firstMs: number;
	rows: number;
}

/** Returns whether the lines start a LabChart text export. */
export const isLabChart = (lines: readonly string[]): boolean =>
	/^Interval=\s/.test(lines[0] ?? "") && lines.some((line) => line.startsWith("ChannelTitle="));

const numberOf = (cell: string | undefined): number =>
	cell?.trim() ? Number(cell.replace(",", ".")) : Number.NaN;

/** Reads a LabChart text export, with all of its blocks and comments. */
export async function* readLabChart(file: FileSource, reading: Reading): AsyncGenerator<SampleBlock> {
	const settings = new Map<string, string[]>();
	const builders = new Map<string, BlockBuilder>();
	const comments = annotationBuilder("Comments");
	const skipped = new SkippedValues(file.name, reading);
	let block: Block | undefined;
	let endMs: number | undefined;
	let at = 0;
	for await (const lines of linesOf(textOf(file), file.name))
		for (const line of lines) {
			at++;
			const setting = SETTING.exec(line);
			if (setting !== null) {
				if (block !== undefined) settings.clear();
				block = undefined;
				if (settings.size < 50) settings.set(setting[1]!, setting[2]!.trimEnd().split("\t"));
				continue;
			}
			if (line.trim() === "") continue;
			const commentAt = line.indexOf("#");
			const cells = (commentAt === -1 ? line : line.slice(0, commentAt)).trimEnd().split("\t");
			block ??= blockOf(settings, cells, builders, endMs, file.name, reading);
			const time = block.firstMs + block.rows++ * block.stepMs;
			endMs = time + block.stepMs;
			// Optional time and date columns precede the channels.
			const first = Math.max(0, cells.length - block.channels.length);
			for (const [index, builder] of block.channels.entries()) {
				const cell = cells[first + index] ?? "";
				const value = numberOf(cell);
				if (!Number.isNaN(value)) builder.pushNumber(time, value);
				else if (!/^\s*(?:NaN)?$/i.test(cell)) skipped.add(at, cell, builder.signal.name);
				if (builder.isFull) yield builder.take()!;
			}
			if (commentAt !== -1)
				comments.pushJson(
					time,
					line
						.slice(commentAt)
						.replace(/^#[*\d]*\s*/, "")
						.trim(),
				);
			if (comments.isFull) yield comments.take()!;
		}
	skipped.end();
	yield* lastBlocks([...builders.values(), comments]);
}

function blockOf(
	settings: ReadonlyMap<string, readonly string[]>,
	firstRow: readonly string[],
	builders: Map<string, BlockBuilder>,
	endMs: number | undefined,
	file: string,
	reading: Reading,
): Block {
	const interval = settings.get("Interval")?.[0] ?? "";
	const [count, unit = "s"] = interval.trim().split(/\s+/);
	const ownHz = 1_000 / (convertUnit(numberOf(count), unit, "ms") ?? Number.NaN);
	if (!(ownHz > 0 && Number.isFinite(ownHz)))
		throw unreadable(file, phrase`the interval "${interval}"`, phrase`Export it again.`);
	const rateHz = reading.givenRate(file, ownHz) ?? ownHz;
	const channels = (settings.get("ChannelTitle") ?? []).map((title, index) => {
		const named = settings.get("UnitName")?.[index]?.trim() ?? "*";
		// A channel without a unit conversion has the unit of its range, such as `10.000 V`.
		const unit = (named === "*" ? settings.get("Range")?.[index]?.trim().split(" ")[1] : named) || null;
		const key = `${index} ${title} ${unit} ${rateHz}`;
		if (!builders.has(key))
			builders.set(key, new BlockBuilder({ name: title.trim() || `Channel ${index + 1}`, unit, rateHz }));
		if (builders.size > MAX_SIGNALS) throw unreadable(file, phrase`more than ${MAX_SIGNALS} signals`);
		return builders.get(key)!;
	});
	const days = numberOf(settings.get("ExcelDateTime")?.[0]);
	// An exported selection can start in the middle of its block.
	const isOffset = firstRow.length > channels.length && settings.get("TimeFormat")?.[0] === "StartOfBlock";
	const offsetS = (isOffset && firstRow.slice(0, -channels.length).map(numberOf).find(Number.isFinite)) || 0;
	const firstMs = Number.isNaN(days)
		? (endMs ?? reading.startOf(file))
		: clockOf(file, reading).toUtc(Math.round(DAY_ZERO_MS + days * DAY_MS)) + offsetS * 1_000;
	return { channels, stepMs: 1_000 / rateHz, firstMs, rows: 0 };
}
