import { phrase } from "@sensocto/protocol";
import { annotationBuilder } from "../recording/annotations.ts";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import { ByteStream, firstBytes, viewOf } from "../recording/byte-stream.ts";
import type { FileSource, Reading, SampleBlock } from "../recording/recording.ts";
import { terminatedText } from "../recording/text-stream.ts";
import { EXPORT, unreadable } from "../recording/unreadable.ts";

/** File revisions: the first one, and those that introduced rate dividers, compression and the layout of version 4. */
const REVISIONS = { first: 30, dividers: 38, compression: 41, four: 61, last: 200 };

const MAX_CHANNELS = 256;

/** Maximum size of all headers, in bytes. */
const MAX_HEADER_BYTES = 2_000_000;

/** Size of the fields that every channel header has, in bytes. */
const CHANNEL_BYTES = 112;

const BATCH_BYTES = 262_144;

interface Channel {
	readonly name: string;
	readonly unit: string | null;
	readonly count: number;
	/** The channel has a sample at every nth tick of the base rate. */
	readonly divider: number;
	/** Converts 16-bit samples. Samples of 8 bytes are floats in physical units. */
	readonly scale: number;
	readonly offset: number;
	readonly width: number;
}

interface AcqHeader {
	readonly isLittle: boolean;
	readonly isFour: boolean;
	readonly rateHz: number;
	readonly channels: readonly Channel[];
	readonly dataAt: number;
}

/** Returns whether bytes start an AcqKnowledge file. It has no magic number, so its first fields must be plausible. */
export const isAcq = (head: Uint8Array): boolean =>
	head.length >= 256 && [true, false].some((isLittle) => isPlausible(viewOf(head), isLittle));

function isPlausible(view: DataView, isLittle: boolean): boolean {
	const [revision, length, count] = [
		view.getInt32(2, isLittle),
		view.getInt32(6, isLittle),
		view.getInt16(10, isLittle),
	];
	const stepMs = view.getFloat64(16, isLittle);
	return (
		revision >= REVISIONS.first &&
		revision <= REVISIONS.last &&
		length > 100 &&
		length < MAX_HEADER_BYTES &&
		count > 0 &&
		count <= MAX_CHANNELS &&
		stepMs > 1e-4 &&
		stepMs < 1e7
	);
}

/** Reads an uncompressed BIOPAC AcqKnowledge file (`.acq`). */
export async function* readAcq(file: FileSource, reading: Reading): AsyncGenerator<SampleBlock> {
	const header = headerOf(await firstBytes(file.open(), MAX_HEADER_BYTES), file.name);
	const { channels, dataAt, isLittle } = header;
	const rateHz = reading.givenRate(file.name, header.rateHz) ?? header.rateHz;
	const startMs = reading.startOf(file.name);
	const timeOf = (tick: number): number => startMs + (tick * 1_000) / rateHz;
	const builders = channels.map(
		({ divider, name, unit }) => new BlockBuilder({ name, unit, rateHz: rateHz / divider }),
	);
	const bytes = new ByteStream(file.open());
	try {
		await bytes.skip(dataAt);
		const order = sampleOrder(channels);
		for (let batch = order(); batch.size > 0; batch = order()) {
			const view = viewOf(await bytes.take(batch.size));
			let at = 0;
			for (const [position, index] of batch.channels.entries()) {
				const { offset, scale, width } = channels[index]!;
				if (at + width > view.byteLength) break;
				const builder = builders[index]!;
				builder.pushNumber(
					timeOf(batch.ticks[position]!),
					width === 2 ? view.getInt16(at, isLittle) * scale + offset : view.getFloat64(at, isLittle),
				);
				if (builder.isFull) yield builder.take()!;
				at += width;
			}
			if (at === batch.size) continue;
			reading.note("cut_short", phrase`${file.name} is truncated. The data up to that point was read.`);
			break;
		}
		yield* lastBlocks(builders);
		if (header.isFour) reading.noteSkipped(file.name, ["event markers"]);
		else yield* markersOf(bytes, isLittle, timeOf);
	} finally {
		await bytes.close();
	}
}

/** Returns a function that lists the channel and tick of the next interleaved samples, and their size in bytes. */
function sampleOrder(
	channels: readonly Channel[],
): () => { channels: number[]; ticks: number[]; size: number } {
	const next = channels.map(({ count }) => (count > 0 ? 0 : Number.POSITIVE_INFINITY));
	return () => {
		const batch = { channels: [] as number[], ticks: [] as number[], size: 0 };
		for (
			let tick = Math.min(...next);
			Number.isFinite(tick) && batch.size < BATCH_BYTES;
			tick = Math.min(...next)
		)
			for (const [index, { count, divider, width }] of channels.entries()) {
				if (next[index] !== tick) continue;
				batch.channels.push(index);
				batch.ticks.push(tick);
				batch.size += width;
				next[index] = tick + divider < count * divider ? tick + divider : Number.POSITIVE_INFINITY;
			}
		return batch;
	};
}

/** Reads the markers that follow the samples in files before version 4. */
async function* markersOf(
	bytes: ByteStream,
	isLittle: boolean,
	timeOf: (tick: number) => number,
): AsyncGenerator<SampleBlock> {
	const markers = annotationBuilder("Markers");
	const head = viewOf(await bytes.take(8));
	for (let left = head.byteLength < 8 ? 0 : head.getInt32(4, isLittle); left > 0; left--) {
		const item = viewOf(await bytes.take(12));
		if (item.byteLength < 12) break;
		const [tick, length] = [item.getInt32(0, isLittle), item.getUint16(10, isLittle)];
		markers.pushJson(timeOf(tick), terminatedText(await bytes.take(length + 1)));
		if (markers.isFull) yield markers.take()!;
	}
	yield* lastBlocks([markers]);
}

function headerOf(bytes: Uint8Array, file: string): AcqHeader {
	const view = viewOf(bytes);
	const isLittle = isPlausible(view, true);
	const damaged = (): Error => unreadable(file, phrase`an incomplete header`, EXPORT);
	const field = (at: number, width: 2 | 4 | 8): number => {
		if (!(at >= 0 && at + width <= bytes.length)) throw damaged();
		return width === 2
			? view.getInt16(at, isLittle)
			: width === 4
				? view.getInt32(at, isLittle)
				: view.getFloat64(at, isLittle);
	};
	const revision = field(2, 4);
	const isFour = revision >= REVISIONS.four;
	if (revision >= REVISIONS.compression && field(isFour ? 972 : 1_936, 4) === 1)
		throw unreadable(
			file,
			phrase`compressed BIOPAC data`,
			phrase`Save it again in AcqKnowledge without compression.`,
		);
	let at = field(6, 4);
	// Newer revisions have short blocks of unknown content before the channel headers.
	while (field(at, 4) > 0 && field(at, 4) < CHANNEL_BYTES) at += field(at, 4);
	const starts = Array.from({ length: field(10, 2) }, () => {
		const start = at;
		if (field(start, 4) < CHANNEL_BYTES) throw damaged();
		at += field(start, 4);
		return start;
	});
	// The declared size of the next block is unreliable, so search for the table of sample types that follows the block.
	// Each entry of that table specifies either 8-byte floats or 2-byte integers.
	at += isFour ? field(at, 4) : field(at, 2);
	const isType = (from: number): boolean =>
		(field(from, 2) === 8 && field(from + 2, 2) === 1) || (field(from, 2) === 2 && field(from + 2, 2) === 2);
	for (const limit = at + 4_096; !starts.every((_, index) => isType(at + 4 * index)); at++)
		if (at > limit) throw damaged();
	const channels = starts.map((start, index) => ({
		name: terminatedText(bytes.subarray(start + 6, start + 46)) || `Channel ${index + 1}`,
		unit: terminatedText(bytes.subarray(start + 68, start + 88)) || null,
		count: field(start + 88, 4),
		scale: field(start + 92, 8),
		offset: field(start + 100, 8),
		divider: revision < REVISIONS.dividers ? 1 : Math.max(1, field(start + (isFour ? 152 : 250), 2)),
		width: field(at + 4 * index, 2),
	}));
	return { isLittle, isFour, rateHz: 1_000 / field(16, 8), channels, dataAt: at + 4 * starts.length };
}
