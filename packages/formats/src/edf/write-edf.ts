import type { Exported, ExportedSignal } from "../writing/exported-signals.ts";
import { slotsOf } from "../writing/sample-grid.ts";
import { annotationText } from "./edf-annotations.ts";
import { GAP_MARK, MONTHS } from "./edf-header.ts";
import { contentAnnotations, gapAnnotations } from "./export-annotations.ts";
import { fitRecords, type PlannedSignal, planRecords, type RecordPlan } from "./record-plan.ts";
import { describeSignals } from "./signal-descriptions.ts";
import { headerText, type Labels, labelsOf, unitText } from "./signal-labels.ts";

/** Minimum annotation space per record, in bytes: enough for the record's start time and one annotation. */
const MIN_NOTE_BYTES = 64;

const encoder = new TextEncoder();

/**
 * Writes waveforms and annotations as an EDF+ file.
 *
 * Values on a decimal grid of up to 65 534 steps, as A/D converters produce, round-trip exactly. Other values are
 * quantised to the format's 16 bits. Gaps are padded with the lowest value and annotated, because
 * many readers reject or misread a discontinuous file.
 */
export async function* writeEdf(exported: Exported): AsyncGenerator<Uint8Array> {
	const scanned = await planRecords(exported);
	const labels = labelsOf(
		scanned.signals.map(({ signal }) => signal),
		new Set(exported.signals.map(({ sensorId }) => sensorId)).size > 1,
	);
	const content = await contentAnnotations(exported, scanned, labels);
	const { legend, prefiltering } = describeSignals(scanned, labels);
	const plan = fitRecords(
		scanned,
		[...legend, ...content].reduce((max, { text }) => Math.max(max, text.length), 0),
	);
	const startSecondMs = Math.floor(plan.startMs / 1_000) * 1_000;
	// EDFlib requires exactly equal steps between the records' onsets, which rounding each of them would break.
	const firstOnsetMs = Math.round((plan.startMs - startSecondMs) * 10_000) / 10_000;
	const events = [...content, ...gapAnnotations(plan, labels)].sort((a, b) => a.atMs - b.atMs);
	const texts = [...legend, ...events].map(({ atMs, durationMs, text }) =>
		annotationText({
			onset: (atMs - startSecondMs) / 1_000,
			duration: durationMs && durationMs / 1_000,
			text,
		}),
	);
	const noteBytes = noteSpace(texts, plan.records.length);
	yield headerOf(plan, labels, prefiltering, noteBytes);
	const writers = plan.signals.map((signal) => recordsOf(signal, plan));
	const sampleBytes = plan.signals.reduce((sum, { samples }) => sum + 2 * samples, 0);
	let next = 0;
	try {
		for (const record of plan.records) {
			const bytes = new Uint8Array(sampleBytes + noteBytes);
			let at = 0;
			for (const writer of writers) {
				const part = (await writer.next()).value as Uint8Array;
				bytes.set(part, at);
				at += part.length;
			}
			const onset = (firstOnsetMs + record * plan.durationMs) / 1_000;
			let text = annotationText({ onset, duration: null, text: "" });
			let length = encoder.encode(text).length;
			while (next < texts.length) {
				const own = encoder.encode(texts[next]!).length;
				if (length + own > noteBytes) break;
				text += texts[next++]!;
				length += own;
			}
			bytes.set(encoder.encode(text), at);
			yield bytes;
		}
	} finally {
		for (const writer of writers) await writer.return(undefined);
	}
}

/**
 * Returns the annotation bytes per record needed to fit all annotations. The result is even, because EDF measures it in
 * two-byte samples.
 */
function noteSpace(texts: readonly string[], records: number): number {
	const sizes = texts.map((text) => encoder.encode(text).length);
	const longest = sizes.reduce((most, size) => Math.max(most, size), 0);
	const share = sizes.reduce((sum, size) => sum + size, 0) / records;
	return Math.ceil((MIN_NOTE_BYTES + longest + share) / 2) * 2;
}

/** Encodes a signal's samples for each record of the plan. Every record reuses the same buffer. */
async function* recordsOf(
	planned: PlannedSignal,
	{ records, startMs }: RecordPlan,
): AsyncGenerator<Uint8Array> {
	const { samples, scale, signal, stepMs } = planned;
	const slotOf = slotsOf(planned, startMs, stepMs);
	const digits = new Int16Array(samples).fill(scale.digitalMin);
	const bytes = new Uint8Array(digits.buffer);
	let record = 0;
	for await (const { times, values } of signal.read())
		for (let index = 0; index < times.length; index++) {
			const [slot, value] = [slotOf(times[index]!), values[index] as number];
			for (; slot >= (records[record]! + 1) * samples; record++, digits.fill(scale.digitalMin)) yield bytes;
			if (Number.isFinite(value)) digits[slot - records[record]! * samples] = scale.digitise(value);
		}
	for (; ; digits.fill(scale.digitalMin)) yield bytes;
}

function headerOf(
	{ durationMs, records, signals, startMs }: RecordPlan,
	{ bySignal }: Labels,
	prefiltering: ReadonlyMap<ExportedSignal, string>,
	noteBytes: number,
): Uint8Array {
	const start = new Date(startMs);
	const two = (value: number): string => String(value).padStart(2, "0");
	const day = two(start.getUTCDate());
	const date = `${day}-${MONTHS[start.getUTCMonth()]}-${start.getUTCFullYear()}`;
	const [{ signal: first }] = signals as [PlannedSignal];
	const isContinuous = records.length - 1 === records.at(-1)! - records[0]!;
	const count = signals.length + 1;
	const column = (width: number, of: (planned: PlannedSignal) => string, notes: string): string =>
		[...signals.map(of), notes].map((text) => field(text, width)).join("");
	return encoder.encode(
		[
			field("0", 8),
			field("X X X X", 80),
			field(`Startdate ${date} X ${code(first.provenance)} ${code(first.sensorName)}`, 80),
			`${day}.${two(start.getUTCMonth() + 1)}.${two(start.getUTCFullYear() % 100)}`,
			`${two(start.getUTCHours())}.${two(start.getUTCMinutes())}.${two(start.getUTCSeconds())}`,
			field(String((count + 1) * 256), 8),
			field(isContinuous ? "EDF+C" : "EDF+D", 44),
			field(String(records.length), 8),
			field(String(Number((durationMs / 1_000).toFixed(6))), 8),
			field(String(count), 4),
			column(16, ({ signal }) => bySignal.get(signal)!, "EDF Annotations"),
			column(80, ({ signal }) => signal.sensorName, ""),
			column(8, ({ signal }) => unitText(signal.unit), ""),
			column(8, ({ scale }) => scale.physicalMin, "-1"),
			column(8, ({ scale }) => scale.physicalMax, "1"),
			column(8, ({ scale }) => String(scale.digitalMin), "-32768"),
			column(8, ({ scale }) => String(scale.digitalMax), "32767"),
			column(80, ({ signal }) => prefiltering.get(signal)!, ""),
			column(8, ({ samples }) => String(samples), String(noteBytes / 2)),
			column(32, () => GAP_MARK, ""),
		].join(""),
	);
}

/** Formats a header field: plain ASCII of a fixed width. */
const field = (text: string, width: number): string => headerText(text).slice(0, width).padEnd(width);

/** Replaces whitespace, because spaces separate the subfields of the recording identification. */
const code = (text: string): string => text.trim().replace(/\s+/g, "_") || "X";
