import type { Exported, ExportedSignal } from "../writing/exported-signals.ts";
import { annotationText } from "./edf-annotations.ts";
import { CODES_MARK, GAP_MARK, MONTHS, ratesText } from "./edf-header.ts";
import type { EdfKind } from "./edf-kind.ts";
import { contentAnnotations, gapAnnotations } from "./export-annotations.ts";
import { RecordEncoder } from "./record-encoder.ts";
import { fitRecords, type PlannedSignal, planRecords, type RecordPlan } from "./record-plan.ts";
import { describeSignals } from "./signal-descriptions.ts";
import { headerText, type Labels, labelsOf, unitText } from "./signal-labels.ts";

/** Minimum annotation space per record, in bytes: enough for the record's start time and one annotation. */
const MIN_NOTE_BYTES = 64;

/** Approximate size of the chunks that are yielded, in bytes. */
const CHUNK_BYTES = 65_536;

const encoder = new TextEncoder();

/**
 * Writes waveforms and annotations as an EDF+ or BDF+ file.
 *
 * Trigger codes, and values on a decimal grid that fits the format's bits, round-trip exactly. Other values are
 * quantised. Gaps are padded and annotated, because many readers reject or misread a discontinuous file.
 *
 * @throws SensoctoError `nothing_to_export`, before the first chunk
 */
export async function* writeEdf(exported: Exported, kind: EdfKind): AsyncGenerator<Uint8Array> {
	const scanned = await planRecords(exported, kind);
	const labels = labelsOf(scanned.signals.map(({ signal }) => signal));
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
	const noteBytes = noteSpace(texts, plan);
	yield headerOf(plan, labels, prefiltering, noteBytes);
	const writers = plan.signals.map((signal) => new RecordEncoder(signal, kind));
	const recordBytes = plan.signals.reduce((sum, { samples }) => sum + kind.width * samples, noteBytes);
	const perChunk = Math.ceil(CHUNK_BYTES / recordBytes);
	let next = 0;
	try {
		for (let first = 0; first < plan.records.length; first += perChunk) {
			const records = plan.records.slice(first, first + perChunk);
			const bytes = new Uint8Array(records.length * recordBytes);
			let at = 0;
			for (const record of records) {
				for (const writer of writers) {
					while (!writer.fill(record)) await writer.turn();
					at += writer.moveTo(bytes, at);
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
				at += noteBytes;
			}
			yield bytes;
		}
	} finally {
		for (const writer of writers) await writer.close();
	}
}

/** Returns the annotation bytes per record needed to fit all annotations. The header measures them in whole samples. */
function noteSpace(texts: readonly string[], { kind: { width }, records }: RecordPlan): number {
	const sizes = texts.map((text) => encoder.encode(text).length);
	const longest = sizes.reduce((most, size) => Math.max(most, size), 0);
	const share = sizes.reduce((sum, size) => sum + size, 0) / records.length;
	return Math.ceil((MIN_NOTE_BYTES + longest + share) / width) * width;
}

function headerOf(
	{ durationMs, kind, rates, records, signals, startMs }: RecordPlan,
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
	const recording = `Startdate ${date} X ${code(first.provenance)} ${code(headerText(first.sensorName))}`;
	const stated = rates === undefined ? "" : ` ${ratesText(rates)}`;
	const header = encoder.encode(
		[
			field(kind.name === "BDF" ? " BIOSEMI" : "0", 8),
			field("X X X X", 80),
			field(recording.slice(0, 80 - stated.length) + stated, 80),
			`${day}.${two(start.getUTCMonth() + 1)}.${two(start.getUTCFullYear() % 100)}`,
			`${two(start.getUTCHours())}.${two(start.getUTCMinutes())}.${two(start.getUTCSeconds())}`,
			field(String((count + 1) * 256), 8),
			field(`${kind.name}+${isContinuous ? "C" : "D"}`, 44),
			field(String(records.length), 8),
			field(String(Number((durationMs / 1_000).toFixed(6))), 8),
			field(String(count), 4),
			column(16, ({ signal }) => bySignal.get(signal)!, `${kind.name} Annotations`),
			column(80, ({ signal }) => signal.sensorName, ""),
			column(8, ({ signal }) => unitText(signal.unit), ""),
			column(8, ({ scale }) => scale.physicalMin, "-1"),
			column(8, ({ scale }) => scale.physicalMax, "1"),
			column(8, ({ scale }) => String(scale.digitalMin), String(kind.digitalMin)),
			column(8, ({ scale }) => String(scale.digitalMax), String(kind.digitalMax)),
			column(80, ({ signal }) => prefiltering.get(signal)!, ""),
			column(8, ({ samples }) => String(samples), String(noteBytes / kind.width)),
			column(32, ({ scale }) => (scale.resting === undefined ? GAP_MARK : CODES_MARK), ""),
		].join(""),
	);
	// The only byte of a header that is not ASCII.
	if (kind.name === "BDF") header[0] = 0xff;
	return header;
}

/** Formats a header field: plain ASCII of a fixed width. */
const field = (text: string, width: number): string => headerText(text).slice(0, width).padEnd(width);

/** Replaces whitespace, because spaces separate the subfields of the recording identification. */
const code = (text: string): string => text.trim().replace(/\s+/g, "_") || "X";
