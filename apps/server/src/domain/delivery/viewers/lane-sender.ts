import type { GapReason } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { LEFT_OUT } from "../../samples/left-out-marks.ts";
import type { Fragment } from "../codecs/frame-body.ts";
import type { Encoding, StreamCodecs } from "../codecs/stream-codec.ts";
import type { Lane } from "../topics/delivery-class.ts";
import type { StreamTopic } from "../topics/stream-topic.ts";
import type { SubscriberGroup } from "../topics/subscriber-group.ts";
import type { UplinkScheduler } from "../uplink/uplink-scheduler.ts";
import type { OutcomeMeter } from "./outcome-meter.ts";
import type { StalledViewers } from "./stalled-viewers.ts";

/** Dependencies of {@link LaneSender}. */
export interface LaneSenderContext {
	readonly clock: Clock;
	readonly codecs: StreamCodecs;
	/** Base of times in binary frames, in ms since 1970. */
	readonly epoch: number;
	readonly outcome: OutcomeMeter;
	readonly stalled: StalledViewers;
	readonly uplink: UplinkScheduler;
}

/**
 * Sends the pending samples of a lane's streams to the lane's groups.
 *
 * Invariants:
 * 1. Each stream is encoded once per encoding. Each group's frame is built once and written once per viewer.
 * 2. Samples that follow ones the device skipped start a new frame, which is marked with the gap.
 */
export class LaneSender {
	readonly #context: LaneSenderContext;
	/** Number of frames written since startup. */
	frames = 0;

	constructor(context: LaneSenderContext) {
		this.#context = context;
	}

	/** Sends the pending samples of these streams in a lane. Sorts `topics` in place. */
	send(topics: StreamTopic[], lane: Lane): void {
		topics.sort((a, b) => a.order - b.order);
		let gap: GapReason | null = null;
		for (let left = topics; left.length > 0; gap = LEFT_OUT) left = this.#sendUntilGap(left, lane, gap);
	}

	/** Sends each stream up to its next gap. Returns the streams that have more samples after the gap. */
	#sendUntilGap(topics: readonly StreamTopic[], lane: Lane, gap: GapReason | null): StreamTopic[] {
		const touched = new Set<SubscriberGroup>();
		const serverTime = this.#context.clock.now();
		const left = topics.filter((topic) => this.#collect(topic, lane, touched, serverTime, gap));
		for (const group of touched) this.#sendGroup(group, serverTime, topics, gap);
		return left;
	}

	/**
	 * Adds a stream's pending samples, up to its next gap, to its groups' frames. Returns whether more samples follow.
	 *
	 * @param gap the reason why samples before the pending ones are missing.
	 */
	#collect(
		topic: StreamTopic,
		at: Lane,
		touched: Set<SubscriberGroup>,
		serverTime: number,
		gap: GapReason | null,
	): boolean {
		const { source } = topic;
		const lane = topic.lanes[at]!;
		if (source === null || lane === null) return false;
		const { head, tail } = source.ring;
		const from = Math.max(lane.cursor, tail);
		const to = source.leftOut?.first(gap === null ? from : from + 1, head) ?? head;
		// There may be nothing to send if the lane lost its last viewer and gained another since the topic became dirty.
		if (from < to || lane.late !== null) {
			const { codecs, outcome } = this.#context;
			const fragments: Partial<Record<Encoding, Fragment>> = {};
			for (const group of lane.groups) {
				const { encoding } = group;
				fragments[encoding] ??= codecs[encoding].encode(topic, source, from, to, lane.late, gap);
				group.body.add(topic, fragments[encoding]);
				touched.add(group);
			}
			if (topic.focused > 0 && from < to) outcome.sending(topic.sensorId, source, from, serverTime);
		}
		lane.sent(from, to);
		return to < head;
	}

	#sendGroup(
		group: SubscriberGroup,
		serverTime: number,
		topics: readonly StreamTopic[],
		gap: GapReason | null,
	): void {
		const { clock, epoch, stalled, uplink } = this.#context;
		const { isLimited } = uplink;
		const body = group.body.take();
		const at = clock.monotonic();
		for (const viewer of group.members) {
			if (viewer.isBehind) {
				stalled.stall(viewer, group.lane, topics);
				continue;
			}
			if (isLimited && uplink.withholds(viewer, body.length, group.lane, topics)) continue;
			viewer.send(body, serverTime, epoch, false, gap);
			viewer.sent(at);
			if (isLimited) uplink.charge(viewer);
			this.frames++;
		}
	}
}
