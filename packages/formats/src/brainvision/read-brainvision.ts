import { phrase } from "@sensocto/protocol";
import { annotationBuilder, annotationValue } from "../recording/annotations.ts";
import { lastBlocks } from "../recording/block-builder.ts";
import { ByteStream, viewOf } from "../recording/byte-stream.ts";
import type { FileSource, Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { wholeText } from "../recording/text-stream.ts";
import { EXPORT, unreadable } from "../recording/unreadable.ts";
import { clockOf, type LocalClock } from "../time/local-clock.ts";

/** A header (`.vhdr`) with the files that it references. */
export interface BrainVisionFiles {
	readonly name: string;
	readonly text: string;
	readonly data: FileSource | undefined;
	readonly markers: FileSource | undefined;
}

interface Encoding {
	readonly width: number;
	readonly read: (view: DataView, at: number, isLittle: boolean) => number;
}

const ENCODINGS = new Map<string, Encoding>([
	["INT_16", { width: 2, read: (view, at, isLittle) => view.getInt16(at, isLittle) }],
	["UINT_16", { width: 2, read: (view, at, isLittle) => view.getUint16(at, isLittle) }],
	["INT_32", { width: 4, read: (view, at, isLittle) => view.getInt32(at, isLittle) }],
	["IEEE_FLOAT_32", { width: 4, read: (view, at, isLittle) => view.getFloat32(at, isLittle) }],
]);

const MAX_CHANNELS = 4_096;

/** Approximate number of samples per batch. */
const BATCH_SAMPLES = 65_536;

/** Returns whether a text starts a BrainVision header. */
export const isBrainVision = (head: string): boolean =>
	/^.{0,3}Brain ?Vision[^\n]{0,40}Header File/i.test(head);

/** Returns the names of the data and marker files in a header. */
export function brainVisionFiles(text: string): { data: string; markers: string } {
	const entries = entriesOf(text);
	return { data: entries.get("datafile") ?? "", markers: entries.get("markerfile") ?? "" };
}

/** Returns the first value of each lower-case key. Later sections, such as the coordinates, reuse the channels' keys. */
function entriesOf(text: string): Map<string, string> {
	const entries = new Map<string, string>();
	for (const [, key, value] of text.matchAll(/^(\w+) ?=(.*)$/gm))
		if (!entries.has(key!.toLowerCase())) entries.set(key!.toLowerCase(), value!.trim());
	return entries;
}

/** Splits an entry into its fields. `\1` stands for a comma within a field. */
const fieldsOf = (entry = ""): string[] =>
	entry.split(",").map((field) => field.replaceAll("\\1", ",").trim());

/** Reads a recording in the BrainVision Core Data Format, with its markers. */
export async function* readBrainVision(
	{ data, markers, name, text }: BrainVisionFiles,
	reading: Reading,
): AsyncGenerator<SampleBlock> {
	const header = entriesOf(text);
	const invalid = (key: string): Error =>
		unreadable(name, phrase`"${header.get(key.toLowerCase()) ?? ""}" in the header field "${key}"`, EXPORT);
	if (data === undefined)
		throw unreadable(
			name,
			phrase`signals in ${header.get("datafile") ?? ""}, which was not selected`,
			phrase`Choose both files together.`,
		);
	if (header.get("dataformat")?.toUpperCase() === "ASCII") throw invalid("DataFormat");
	const encoding = ENCODINGS.get(header.get("binaryformat") ?? "INT_16");
	if (encoding === undefined) throw invalid("BinaryFormat");
	const count = Number(header.get("numberofchannels"));
	if (!(Number.isInteger(count) && count > 0 && count <= MAX_CHANNELS)) throw invalid("NumberOfChannels");
	const ownHz = 1e6 / Number(header.get("samplinginterval")?.replace(",", "."));
	if (!(ownHz > 0 && Number.isFinite(ownHz))) throw invalid("SamplingInterval");
	const rateHz = reading.givenRate(name, ownHz) ?? ownHz;
	const channels = Array.from({ length: count }, (_, index) => {
		const [label, , resolution, unit] = fieldsOf(header.get(`ch${index + 1}`));
		const signal: Signal = { name: label || `Channel ${index + 1}`, unit: unit || "µV", rateHz };
		return { signal, scale: Number(resolution) || 1 };
	});
	if (markers === undefined && header.get("markerfile"))
		reading.note("left_out", phrase`${name} refers to ${header.get("markerfile")!}, which was not selected.`);
	const marks = [...entriesOf(markers === undefined ? "" : await wholeText(markers))].flatMap(
		([key, entry]) => (/^mk\d/.test(key) ? [fieldsOf(entry)] : []),
	);
	const timeOf = clockOfSegments(marks, rateHz, name, reading);
	const isLittle = header.get("usebigendianorder") !== "YES";
	// Vectorized data has all samples of one channel, then those of the next.
	const isVectorized = header.get("dataorientation") === "VECTORIZED";
	const points = isVectorized
		? Number(header.get("datapoints")) || Math.floor((data.size ?? 0) / count / encoding.width)
		: Number.POSITIVE_INFINITY;
	const bytes = new ByteStream(data.open());
	try {
		for (const group of isVectorized ? channels.map((channel) => [channel]) : [channels]) {
			const frameBytes = group.length * encoding.width;
			for (let frame = 0; frame < points;) {
				const batch = await bytes.take(
					Math.min(points - frame, Math.ceil(BATCH_SAMPLES / group.length)) * frameBytes,
				);
				if (batch.length % frameBytes !== 0 || (isVectorized && batch.length === 0))
					reading.note("cut_short", phrase`${data.name} is truncated. The data up to that point was read.`);
				const times = new Float64Array(Math.floor(batch.length / frameBytes)).map((_, at) =>
					timeOf(frame + at),
				);
				if (times.length === 0) break;
				const view = viewOf(batch);
				for (const [index, { scale, signal }] of group.entries())
					yield {
						signal,
						times,
						values: times.map(
							(_, at) => encoding.read(view, at * frameBytes + index * encoding.width, isLittle) * scale,
						),
					};
				frame += times.length;
			}
		}
	} finally {
		await bytes.close();
	}
	const annotations = annotationBuilder("Markers");
	for (const [type, description, position, size] of marks) {
		if (type === "New Segment" && position === "1") continue;
		const durationS = Number(size) > 1 ? Number(size) / rateHz : null;
		annotations.pushJson(
			timeOf(Number(position) - 1),
			annotationValue([type, description].filter(Boolean).join("/"), durationS),
		);
		if (annotations.isFull) yield annotations.take()!;
	}
	yield* lastBlocks([annotations]);
}

/** Returns the time of a sample by its index. After a pause, a "New Segment" marker gives the time of the next sample. */
function clockOfSegments(
	marks: readonly (readonly string[])[],
	rateHz: number,
	file: string,
	reading: Reading,
): (index: number) => number {
	const segments: { index: number; ms: number }[] = [];
	let clock: LocalClock | undefined;
	for (const [type, , position, , , date = ""] of marks) {
		const wallMs = Date.parse(
			date.replace(/^([12]\d{3})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)\d{6}$/, "$1-$2-$3T$4:$5:$6Z"),
		);
		const [index, last] = [Number(position) - 1, segments.at(-1)];
		if (
			type !== "New Segment" ||
			date.length !== 20 ||
			Number.isNaN(wallMs) ||
			!(index > (last?.index ?? -1))
		)
			continue;
		clock ??= clockOf(file, reading);
		const ms = clock.toUtc(wallMs) + Number(date.slice(14)) / 1_000;
		// Segments must not overlap.
		segments.push({
			index,
			ms: last === undefined ? ms : Math.max(ms, last.ms + ((index - last.index) * 1_000) / rateHz),
		});
	}
	if (segments.length === 0) segments.push({ index: 0, ms: reading.startOf(file) });
	let at = 0;
	return (index) => {
		while (at > 0 && segments[at]!.index > index) at--;
		while (at + 1 < segments.length && segments[at + 1]!.index <= index) at++;
		return segments[at]!.ms + ((index - segments[at]!.index) * 1_000) / rateHz;
	};
}
