import type { GapReason } from "@sensocto/protocol";
import { storageKind } from "../../samples/attribute.ts";
import { LEFT_OUT } from "../../samples/left-out-marks.ts";
import type { Encoding, StreamCodec } from "../codecs/stream-codec.ts";
import type { StreamSource } from "../topics/stream-source.ts";
import type { StreamTopic } from "../topics/stream-topic.ts";
import type { Viewer, Watch } from "./viewer.ts";

/** Parameters for encoding seeds (the initial samples of a stream) and snapshots. */
export interface SeedContext {
	readonly codec: StreamCodec;
	/** Server time in ms. */
	readonly serverTime: number;
	/** Base of times in binary frames, in ms since 1970. */
	readonly epoch: number;
}

/**
 * Sends a viewer the samples in memory from each watch's position onwards, in frames of bounded size.
 *
 * Samples that follow a gap are sent in separate frames, which carry the reason. Each gap is reported once.
 */
export function sendSeed(viewer: Viewer, watches: readonly Watch[], context: SeedContext): void {
	for (const watch of watches) watch.owesSeed = true;
	sendUnsent(viewer, watches, context);
}

/**
 * Like {@link sendSeed}, but only the watches that owe a seed are sent as past samples. Advances the watches' positions.
 *
 * @returns the encoded length of each watch's samples.
 */
export function sendUnsent(
	viewer: Viewer,
	watches: readonly Watch[],
	context: SeedContext,
): Map<Watch, number> {
	const lengths = new Map<Watch, number>();
	for (const [isSeed, alike] of Map.groupBy(watches, (watch) => watch.owesSeed)) {
		if (isSeed) for (const watch of alike) viewer.reportCatchUp(watch);
		for (const [gap, group] of Map.groupBy(alike, (watch) => watch.gap))
			sendGroup(viewer, group, { gap, isSeed, lengths }, context);
	}
	for (const watch of watches) {
		watch.position = watch.topic.source?.ring.head ?? watch.position;
		watch.gap = null;
		watch.late = null;
		watch.owesSeed = false;
	}
	return lengths;
}

/** Memory of the samples that each encoding handles in about 10 ms, in bytes. A number takes about six. */
const SLICE_BYTES = { rows: 150_000, columns: 500_000, binary: 1_000_000 } as const;

/** Returns whether encoding the unsent samples of these watches at once would block the event loop for too long. */
export function isLargeSeed({ encoding }: Viewer, watches: readonly Watch[]): boolean {
	return (
		watches.reduce((bytes, watch) => bytes + unsentBytes(watch, encoding), 0) > 2 * SLICE_BYTES[encoding]
	);
}

/** Returns the leading watches whose unsent samples fit into one slice, and at least one. */
export function firstSlice({ encoding }: Viewer, watches: readonly Watch[]): readonly Watch[] {
	let bytes = 0;
	for (const [index, watch] of watches.entries()) {
		bytes += unsentBytes(watch, encoding);
		if (bytes > SLICE_BYTES[encoding] && index > 0) return watches.slice(0, index);
	}
	return watches;
}

function unsentBytes({ position, topic: { source } }: Watch, encoding: Encoding): number {
	if (source === null || source.ring.length === 0) return 0;
	const { byteLength, head, length, tail } = source.ring;
	const unsent = head - Math.max(position, tail);
	const isNewestOnly = encoding === "rows" && source.type.delivery === "latest";
	return (byteLength / length) * (isNewestOnly ? Math.min(1, unsent) : unsent);
}

/** What the frames of one group of watches have in common, and where their encoded lengths are recorded. */
interface Group {
	readonly gap: GapReason | null;
	readonly isSeed: boolean;
	readonly lengths: Map<Watch, number>;
}

function sendGroup(
	viewer: Viewer,
	watches: Watch[],
	{ gap, isSeed, lengths }: Group,
	context: SeedContext,
): void {
	const { codec, epoch, serverTime } = context;
	const body = codec.newBody();
	let frameGap: GapReason | null = null;
	watches.sort((a, b) => a.topic.order - b.topic.order);
	for (const watch of watches) {
		const { late, position, topic } = watch;
		const attribute = topic.source;
		if (attribute === null) continue;
		const { head, tail } = attribute.ring;
		const start = Math.max(position, tail);
		if (start === head && late === null) continue;
		let from = start;
		let isFirst = true;
		do {
			const end = seedSliceEnd(topic, attribute, viewer.encoding, from);
			const to = attribute.leftOut?.first(from + 1, end) ?? end;
			const why = (isFirst ? gap : null) ?? (attribute.leftOut?.has(from) ? LEFT_OUT : null);
			const piece = codec.encode(topic, attribute, from, to, isFirst ? late : null, why);
			const isFull = !isFirst || why !== frameGap || body.length + piece.length > SEED_BODY_CHARS;
			if (isFull && !body.empty) viewer.send(body.take(), serverTime, epoch, isSeed, frameGap);
			frameGap = why;
			body.add(topic, piece);
			lengths.set(watch, (lengths.get(watch) ?? 0) + piece.length);
			from = to;
			isFirst = false;
		} while (from < head);
	}
	if (!body.empty) viewer.send(body.take(), serverTime, epoch, isSeed, frameGap);
}

/** Maximum length of a seed frame's body in characters. Even at three bytes each, device libraries accept this size. */
const SEED_BODY_CHARS = 300_000;

/** Estimated characters per sample besides ids and values: the framing of a row, or the time in a column or block. */
const FRAMING_CHARS = { rows: 70, columns: 8, binary: 8 } as const;

/** Estimated characters per component: its value, plus its name in the row format. */
const VALUE_CHARS = { rows: 40, columns: 12, binary: 8 } as const;

/**
 * Returns the ring position at which a seed slice that starts at `from` must end to fit into one frame.
 *
 * A seed can be as long as the entire ring. A single sample is never split. In the row format, a latest-wins attribute
 * sends only its newest sample and needs no splitting.
 */
function seedSliceEnd(topic: StreamTopic, attribute: StreamSource, encoding: Encoding, from: number): number {
	const { ring, type } = attribute;
	if (encoding === "rows" && type.delivery === "latest") return ring.head;
	const ids = encoding === "rows" ? topic.sensorId.length + topic.attributeId.length : 0;
	const framing = FRAMING_CHARS[encoding] + ids;
	if (storageKind(type) !== "json") {
		const samples = Math.floor(SEED_BODY_CHARS / (framing + VALUE_CHARS[encoding] * ring.stride));
		return Math.min(ring.head, from + samples);
	}
	let to = from;
	for (let chars = 0; to < ring.head && chars < SEED_BODY_CHARS; to++) {
		chars += framing + JSON.stringify(ring.valueAt(to)).length;
	}
	return to;
}
