import { LANES_MS, type Lane } from "../topics/delivery-class.ts";
import type { StreamTopic } from "../topics/stream-topic.ts";
import type { SubscriberGroups } from "../topics/subscriber-group.ts";
import type { Viewer, Watch } from "./viewer.ts";

/** A bit mask of lanes. */
export type LaneSet = number;

/** A stream in a lane. */
export type Placed = Pick<Watch, "topic" | "lane">;

/** Returns the set of lanes that the given streams are in. */
export function lanesOf(places: Iterable<Placed>): LaneSet {
	let lanes = 0;
	for (const { lane } of places) lanes |= 1 << lane;
	return lanes;
}

/** Moves the watches of a viewer that was withdrawn during a flush back to the start of the frame that it missed. */
export function rewind(viewer: Viewer, lane: Lane, dirty: readonly StreamTopic[]): void {
	for (const topic of dirty) {
		const watch = viewer.watches.get(topic.full);
		if (watch?.topic !== topic || watch.lane !== lane) continue;
		const { sentFrom, sentLate } = topic.lanes[lane]!;
		watch.position = sentFrom;
		watch.late = sentLate;
	}
}

/**
 * Adds viewers' watches to the groups of their lanes, and removes them.
 *
 * Before adding a watch to a lane, the caller must send the stream's pending samples in that lane, so that the cursor
 * is at the ring's head.
 */
export class ViewerPlacement {
	readonly #groups: SubscriberGroups;

	constructor(groups: SubscriberGroups) {
		this.#groups = groups;
	}

	/**
	 * Adds a watch to its viewer's active topics, or suspends it if the viewer is not served. Call {@link settle} next.
	 */
	put(viewer: Viewer, watch: Watch): void {
		const { lane, topic } = watch;
		if (!viewer.isServed) {
			topic.suspended.add(watch);
			return;
		}
		topic.suspended.delete(watch);
		const topics = viewer.sets[lane]!;
		if (topics.has(topic)) return;
		topics.add(topic);
		viewer.hashes[lane]! += topic.hash;
	}

	/** Removes a watch from its viewer's active topics. Call {@link settle} next. */
	take(viewer: Viewer, { lane, topic }: Watch): void {
		if (viewer.sets[lane]!.delete(topic)) viewer.hashes[lane]! -= topic.hash;
	}

	/** Places the viewer in the groups that match its current topics in these lanes. */
	settle(viewer: Viewer, lanes: LaneSet): void {
		if (!viewer.isServed) return;
		for (let lane: Lane = 0; lanes >> lane !== 0; lane++) {
			if ((lanes & (1 << lane)) !== 0) this.#groups.place(viewer, lane);
		}
	}

	/** Removes a viewer from all groups. Each watch records where it stopped, unless its seed starts earlier. */
	withdraw(viewer: Viewer): void {
		for (const watch of viewer.watches.values()) {
			watch.topic.suspended.add(watch);
			if (watch.owesSeed) continue;
			const { cursor, late } = watch.topic.lanes[watch.lane]!;
			watch.position = cursor;
			watch.late = late?.slice() ?? null;
		}
		for (let lane: Lane = 0; lane < LANES_MS.length; lane++) {
			viewer.sets[lane]!.clear();
			viewer.hashes[lane] = 0;
			this.#groups.leave(viewer, lane);
		}
	}
}
