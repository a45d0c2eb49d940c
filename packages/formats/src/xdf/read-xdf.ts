import { DAY_S, phrase } from "@sensocto/protocol";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import { ByteStream, viewOf } from "../recording/byte-stream.ts";
import type { Device, FileSource, Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { isUnreadable, unreadable } from "../recording/unreadable.ts";
import { clockOf } from "../time/local-clock.ts";
import { readTime } from "../xml/read-time.ts";
import { ClockOffsets } from "./clock-offsets.ts";
import { declaredType, readStream, XDF_NUMBERS, type XdfStream } from "./xdf-streams.ts";

/** Chunk tags (XDF 1.0 specification). */
const TAGS = { fileHeader: 1, streamHeader: 2, samples: 3, clockOffset: 4 } as const;

/** Maximum chunk size, in bytes. Recorders write a chunk every half second. */
const MAX_CHUNK = 256_000_000;

/** Size of a tag, a stream ID and the first byte of content. Shorter chunks are skipped. */
const MIN_CHUNK = 7;

/** Content of the boundary chunks that recorders write regularly, so that a reader can resume after damage. */
const BOUNDARY = Uint8Array.of(
	0x43,
	0xa5,
	0x46,
	0xdc,
	0xcb,
	0xf5,
	0x41,
	0x0f,
	0xb3,
	0x0e,
	0xd5,
	0x46,
	0x73,
	0x83,
	0xcb,
	0xe4,
);

/** In an evenly sampled stream, a step back of less than this is jitter between chunks, in ms. */
const MAX_JITTER_MS = 1_000;

const decoder = new TextDecoder();

/** A chunk of the file, without its length prefix. */
interface Chunk {
	readonly tag: number;
	readonly content: Uint8Array;
}

/**
 * Reads a Lab Streaming Layer recording. Each stream becomes a sensor, with times converted to the recorder's clock.
 *
 * The file is read twice, because the clock offsets come after the samples that they apply to.
 */
export async function* readXdf(file: FileSource, reading: Reading): AsyncGenerator<SampleBlock> {
	const offsets = new Map<number, ClockOffsets>();
	let [firstStream, firstOwn] = [0, Number.POSITIVE_INFINITY];
	let dateText = "";
	for await (const { content, tag } of chunksOf(file, reading)) {
		const view = viewOf(content);
		if (tag === TAGS.fileHeader) dateText = /<datetime>([^<]+)</.exec(decoder.decode(content))?.[1] ?? "";
		else if (tag === TAGS.clockOffset && content.length >= 20) {
			const id = view.getUint32(0, true);
			const own = offsets.get(id) ?? new ClockOffsets();
			own.add(view.getFloat64(4, true), view.getFloat64(12, true));
			offsets.set(id, own);
		} else if (tag === TAGS.samples && firstOwn === Number.POSITIVE_INFINITY) {
			firstOwn = firstTime(content) ?? firstOwn;
			firstStream = view.getUint32(0, true);
		}
	}
	// A stream may come from another computer, whose clock can differ from the recorder's by days.
	const firstS = offsets.get(firstStream)?.corrector()(firstOwn) ?? firstOwn;
	if ([...offsets.values()].some(({ hasReset }) => hasReset))
		reading.note(
			"times_changed",
			phrase`${file.name} has a stream whose clock was reset. Its parts were joined using the clock offsets.`,
		);
	const date = readTime(dateText);
	const isLocal = !/(?:Z|[+-]\d\d:?\d\d)\s*$/.test(dateText);
	const start = Number.isNaN(date)
		? reading.startOf(file.name)
		: (reading.givenStart() ?? (isLocal ? clockOf(file.name, reading).toUtc(date) : date));
	// The recorder's clock counts from the computer's boot. If the start time is unknown and the clock is below 24 hours,
	// its value is used as the time of day.
	const isDated = reading.options.startMs !== undefined || !Number.isNaN(date) || firstS > DAY_S;
	const zeroMs = start - (isDated && Number.isFinite(firstS) ? firstS * 1_000 : 0);
	const streams = new Map<number, StreamRun>();
	let failure: Error | undefined;
	for await (const { content, tag } of chunksOf(file, reading)) {
		if (tag !== TAGS.streamHeader && tag !== TAGS.samples) continue;
		const id = viewOf(content).getUint32(0, true);
		try {
			if (tag === TAGS.streamHeader)
				streams.set(
					id,
					new StreamRun(
						readStream(decoder.decode(content.subarray(4)), file.name),
						offsets.get(id),
						zeroMs,
						file.name,
						id,
					),
				);
			else if (streams.has(id)) yield* streams.get(id)!.read(content);
			else throw unreadable(file.name, phrase`samples of a stream without a header`, phrase`Copy it again.`);
		} catch (error) {
			if (!isUnreadable(error)) throw error;
			failure ??= error;
			reading.note("left_out", phrase`${file.name}: unreadable parts of stream ${id} were skipped.`);
		}
	}
	if (streams.size === 0 && failure !== undefined) throw failure;
	if (streams.size === 0)
		throw unreadable(file.name, phrase`no streams`, phrase`The recorder was not connected to any stream.`);
	for (const stream of streams.values()) yield* lastBlocks(stream.builders);
}

async function* chunksOf(file: FileSource, reading: Reading): AsyncGenerator<Chunk> {
	const bytes = new ByteStream(file.open());
	try {
		if (decoder.decode(await bytes.take(4)) !== "XDF:")
			throw unreadable(file.name, phrase`no XDF header`, phrase`Copy it again.`);
		for (;;) {
			const [width] = await bytes.take(1);
			if (width === undefined) return;
			const length = lengthIn(viewOf(await bytes.take(width)), 0, width);
			if (length === undefined || length < 2 || length > MAX_CHUNK) {
				reading.note(
					"left_out",
					phrase`${file.name} is damaged at byte ${bytes.position}. The data up to the next intact part was skipped.`,
				);
				await bytes.skipPast(BOUNDARY);
				continue;
			}
			const chunk = await bytes.take(length);
			if (chunk.length < length) {
				reading.note("cut_short", phrase`${file.name} is truncated. The data up to that point was read.`);
				return;
			}
			if (length >= MIN_CHUNK) yield { tag: viewOf(chunk).getUint16(0, true), content: chunk.subarray(2) };
		}
	} finally {
		await bytes.close();
	}
}

/** Reads a length field of 1, 4 or 8 bytes. Returns undefined for any other width. */
function lengthIn(view: DataView, at: number, width: number): number | undefined {
	if (view.byteLength < at + width) return undefined;
	if (width === 1) return view.getUint8(at);
	if (width === 4) return view.getUint32(at, true);
	return width === 8 ? Number(view.getBigUint64(at, true)) : undefined;
}

/** Returns the time of a chunk's first sample in seconds, if it has one. */
function firstTime(content: Uint8Array): number | undefined {
	const view = viewOf(content);
	const at = 5 + view.getUint8(4);
	return content.length >= at + 9 && view.getUint8(at) === 8 ? view.getFloat64(at + 1, true) : undefined;
}

/** Converts one stream to signals, one per channel. */
class StreamRun {
	readonly builders: readonly BlockBuilder[];
	readonly #stream: XdfStream;
	readonly #correct: (time: number) => number;
	readonly #zeroMs: number;
	readonly #file: string;
	/** Time of the latest sample in seconds, on the stream's clock. */
	#time = 0;
	#lastMs = Number.NEGATIVE_INFINITY;

	constructor(stream: XdfStream, offsets = new ClockOffsets(), zeroMs: number, file: string, id: number) {
		this.#stream = stream;
		this.#correct = offsets.corrector();
		this.#zeroMs = zeroMs;
		this.#file = file;
		const { channels, format, name, rateHz, type } = stream;
		const device: Device = {
			key: `${file} ${id}`,
			name,
			source: `Lab Streaming Layer${type === "" ? "" : `, ${type}`}`,
		};
		this.builders = channels.map((channel, index) => {
			const { label, unit } = channel;
			const declared = format === "string" ? undefined : declaredType(stream, channel);
			const signal: Signal = {
				name: label ?? (channels.length === 1 ? name : `${type || name} ${index + 1}`),
				unit,
				rateHz: rateHz > 0 && format !== "string" ? rateHz : null,
				device,
				...(declared !== undefined && { type: declared }),
			};
			return new BlockBuilder(signal, format === "string" ? "json" : "numbers");
		});
	}

	*read(content: Uint8Array): Generator<SampleBlock> {
		const view = viewOf(content);
		const width = view.getUint8(4);
		const count = lengthIn(view, 5, width) ?? 0;
		let at = 5 + width;
		try {
			for (let sample = 0; sample < count; sample++) {
				const hasTime = view.getUint8(at++) === 8;
				this.#time = hasTime
					? view.getFloat64(at, true)
					: this.#time + (this.#stream.rateHz > 0 ? 1 / this.#stream.rateHz : 0);
				if (hasTime) at += 8;
				const own = this.#zeroMs + Math.round(this.#correct(this.#time) * 1e6) / 1e3;
				const isJitter = this.#stream.rateHz > 0 && own < this.#lastMs && this.#lastMs - own < MAX_JITTER_MS;
				const time = isJitter ? this.#lastMs : own;
				this.#lastMs = time;
				for (const builder of this.builders) at = this.#readValue(view, content, at, time, builder);
				for (const builder of this.builders) if (builder.isFull) yield builder.take()!;
			}
		} catch (error) {
			if (!(error instanceof RangeError)) throw error;
			throw unreadable(
				this.#file,
				phrase`damaged samples of the stream ${this.#stream.name}`,
				phrase`Copy it again.`,
			);
		}
	}

	#readValue(view: DataView, content: Uint8Array, at: number, time: number, builder: BlockBuilder): number {
		const { format } = this.#stream;
		if (format === "string") {
			const width = view.getUint8(at);
			const length = lengthIn(view, at + 1, width);
			if (length === undefined) throw new RangeError("invalid string length field");
			const from = at + 1 + width;
			builder.pushJson(time, decoder.decode(content.subarray(from, from + length)));
			return from + length;
		}
		builder.pushNumber(time, READ[format](view, at));
		return at + XDF_NUMBERS[format];
	}
}

const READ: Readonly<Record<keyof typeof XDF_NUMBERS, (view: DataView, at: number) => number>> = {
	int8: (view, at) => view.getInt8(at),
	int16: (view, at) => view.getInt16(at, true),
	int32: (view, at) => view.getInt32(at, true),
	int64: (view, at) => Number(view.getBigInt64(at, true)),
	float32: (view, at) => view.getFloat32(at, true),
	double64: (view, at) => view.getFloat64(at, true),
};
