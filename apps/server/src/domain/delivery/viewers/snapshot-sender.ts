import type { StreamSource } from "../topics/stream-source.ts";
import type { StreamTopic } from "../topics/stream-topic.ts";
import type { LateSample } from "../topics/topic-lane.ts";
import type { SeedContext } from "./seed-sender.ts";
import type { Viewer } from "./viewer.ts";

/** Maximum number of events per stream in a snapshot. The rest wait for the next snapshot. */
const MAX_EVENTS = 64;

/** A contiguous range of a ring that is included in a snapshot. */
interface SampleRange {
	readonly topic: StreamTopic;
	readonly attribute: StreamSource;
	readonly from: number;
	readonly to: number;
	/** Whether samples before this range were skipped. */
	readonly jumps: boolean;
	/** Late samples that precede this range. */
	readonly late: LateSample[] | null;
}

/**
 * Sends a lagging viewer the most important samples since its watches' positions, and advances the positions.
 *
 * The snapshot has the newest sample of each latest-wins stream, the newest sample and the extremes of each waveform,
 * and all events. Each is a real sample with its own sequence number, in order. Skipped samples are reported as a gap.
 */
export function sendSnapshot(viewer: Viewer, context: SeedContext): void {
	const ranks: SampleRange[][] = [];
	for (const watch of viewer.watches.values()) {
		const { source } = watch.topic;
		if (source === null || watch.position >= source.ring.head) continue;
		viewer.reportCatchUp(watch);
		const isEvent = source.type.delivery === "event";
		const end = isEvent ? lastEvent(watch.position, source) : source.ring.head;
		selectedRanges(watch.topic, source, watch.position, end).forEach((piece, rank) => {
			// Late samples precede the first range. If that range follows a gap, they are skipped too, except for events.
			const late = rank === 0 && (isEvent || !piece.jumps) ? watch.late : null;
			ranks[rank] ??= [];
			ranks[rank].push({ ...piece, late });
		});
		watch.position = end;
		watch.gap = null;
		watch.late = null;
	}
	// A frame contains at most one range per stream, and ranges that follow a gap go in separate frames.
	for (const pieces of ranks) {
		pieces.sort((a, b) => a.topic.order - b.topic.order);
		send(viewer, context, pieces, false);
		send(viewer, context, pieces, true);
	}
}

function send(
	viewer: Viewer,
	{ codec, epoch, serverTime }: SeedContext,
	all: readonly SampleRange[],
	jumps: boolean,
): void {
	const gap = jumps ? "your connection" : null;
	const body = codec.newBody();
	for (const { attribute, from, jumps: isAfterGap, late, to, topic } of all) {
		if (isAfterGap === jumps) body.add(topic, codec.encode(topic, attribute, from, to, late, gap));
	}
	if (!body.empty) viewer.send(body.take(), serverTime, epoch, true, gap);
}

function selectedRanges(
	topic: StreamTopic,
	attribute: StreamSource,
	position: number,
	end: number,
): SampleRange[] {
	const positions = selectedPositions(attribute, Math.max(position, attribute.ring.tail), end);
	const pieces: SampleRange[] = [];
	let expected = position;
	for (let k = 0; k < positions.length;) {
		const from = positions[k]!;
		let to = from + 1;
		for (k++; positions[k] === to; k++) to++;
		pieces.push({ topic, attribute, from, to, jumps: from !== expected, late: null });
		expected = to;
	}
	return pieces;
}

function lastEvent(position: number, { ring }: StreamSource): number {
	return Math.min(ring.head, Math.max(position, ring.tail) + MAX_EVENTS);
}

function selectedPositions({ ring, type }: StreamSource, from: number, to: number): number[] {
	if (type.delivery === "event") return Array.from({ length: to - from }, (_, k) => from + k);
	const positions = new Set([to - 1]);
	if (type.delivery === "every" && type.shape === "scalar") {
		let least = from;
		let greatest = from;
		for (let position = from; position < to; position++) {
			if (ring.valueAt(position)! < ring.valueAt(least)!) least = position;
			if (ring.valueAt(position)! > ring.valueAt(greatest)!) greatest = position;
		}
		positions.add(least).add(greatest);
	}
	return [...positions].sort((a, b) => a - b);
}
