import type { Lane } from "../topics/delivery-class.ts";
import type { StreamTopic } from "../topics/stream-topic.ts";
import { firstSlice, isLargeSeed, type SeedContext, sendUnsent } from "./seed-sender.ts";
import { sendSnapshot } from "./snapshot-sender.ts";
import type { Service, Viewer, Watch } from "./viewer.ts";
import { SILENCE_MS } from "./viewer-pace.ts";
import { lanesOf, rewind, type ViewerPlacement } from "./viewer-placement.ts";

/** Interval between snapshots for a viewer that is behind, in ms. */
const BEHIND_EVERY_MS = 500;

/** The router operations that {@link StalledViewers} needs. */
export interface StallHost {
	/** Returns the parameters for encoding a viewer's seeds and snapshots. */
	seedContext(viewer: Viewer): SeedContext;
	/** Resumes delivery to a viewer from its watches' positions. */
	readmit(viewer: Viewer): void;
}

/**
 * Manages viewers that do not keep up with their frames. Nothing is queued for them, and nothing is sent twice.
 *
 * Invariants:
 * 1. A viewer is in the set exactly while its service is not `live`. It is then in no group.
 * 2. A `behind` viewer gets newest values and extremes twice per second. A `full` viewer gets nothing. A `silent`
 *    viewer gets a snapshot every 3 s while its socket drains, so that it has a frame to acknowledge when it wakes up.
 * 3. A viewer becomes `live` again when its socket has drained or it resumes acknowledging. Its streams then jump to
 *    their newest sample, marked as a gap, but all events are delivered.
 * 4. On each tick, one `seeding` viewer whose socket has room gets a slice of its seed, and the new samples of its other
 *    streams. It becomes `live` after the last slice, without a gap. Those that are owed no seed need no turn.
 */
export class StalledViewers {
	readonly #stalled: Set<Viewer>;
	readonly #placement: ViewerPlacement;
	readonly #host: StallHost;

	/** @param stalled owned by the part, so that it survives a crash of the router. */
	constructor(stalled: Set<Viewer>, placement: ViewerPlacement, host: StallHost) {
		this.#stalled = stalled;
		this.#placement = placement;
		this.#host = host;
	}

	/**
	 * Stops live delivery to a viewer whose socket buffer is too full. The current frame is not sent to it, and its
	 * watches stop at the start of that frame.
	 *
	 * @param lane lane of the current frame.
	 * @param dirty streams in the current frame.
	 */
	stall(viewer: Viewer, lane: Lane, dirty: readonly StreamTopic[]): void {
		if (this.#stop(viewer, viewer.overloaded ? "full" : "behind")) rewind(viewer, lane, dirty);
	}

	/** Stops live delivery to a viewer that has stopped acknowledging. */
	silence(viewer: Viewer, at: number): void {
		if (this.#stop(viewer, "silent")) viewer.snapshotAt = at;
	}

	/** Takes a served viewer out of its groups, and sends the seeds of these watches over the next ticks. */
	seedInSlices(viewer: Viewer, watches: readonly Watch[]): void {
		for (const watch of watches) watch.owesSeed = true;
		// A watch that has just changed its lane has no cursor there yet.
		this.#placement.settle(viewer, lanesOf(viewer.watches.values()));
		this.#stop(viewer, "seeding");
	}

	/** Probes, updates or recovers each stalled viewer. Called on every tick. @param at monotonic time in ms. */
	tick(at: number): void {
		const seeding: Viewer[] = [];
		for (const viewer of this.#stalled) {
			if (viewer.service === "seeding") seeding.push(viewer);
			else if (viewer.service === "silent") this.#probe(viewer, at);
			else if (viewer.drained) this.recover(viewer, at);
			else if (viewer.overloaded) viewer.service = "full";
			else if (viewer.service === "behind") this.#snapshot(viewer, at, BEHIND_EVERY_MS);
		}
		const ready = seeding.filter((viewer) => !viewer.overloaded);
		const next = ready.find(owesSeed);
		for (const viewer of ready) if (viewer === next || !owesSeed(viewer)) this.#continueSeed(viewer, at);
	}

	/** Resumes live delivery to a viewer. Missed samples are reported as a gap. */
	recover(viewer: Viewer, at: number): void {
		this.#stalled.delete(viewer);
		viewer.service = "live";
		viewer.pace.restart(at);
		for (const watch of viewer.watches.values()) skipMissed(watch);
		if (!viewer.paused) this.#host.readmit(viewer);
	}

	/** Removes a viewer that has left. */
	forget(viewer: Viewer): void {
		this.#stalled.delete(viewer);
	}

	#stop(viewer: Viewer, service: Exclude<Service, "live">): boolean {
		if (!viewer.isServed) return false;
		viewer.service = service;
		this.#stalled.add(viewer);
		this.#placement.withdraw(viewer);
		return true;
	}

	#continueSeed(viewer: Viewer, at: number): void {
		// A viewer that needs further slices is added again, so the viewers take turns.
		this.#stalled.delete(viewer);
		const isComplete = viewer.paused || viewer.isRationed || this.#sendSlice(viewer, at);
		if (!isComplete) {
			this.#stalled.add(viewer);
			return;
		}
		viewer.service = "live";
		if (viewer.isServed) this.#host.readmit(viewer);
	}

	/** Returns whether it was the last slice. */
	#sendSlice(viewer: Viewer, at: number): boolean {
		const watches = [...viewer.watches.values()];
		const owing = watches.filter(({ owesSeed }) => owesSeed);
		const running = watches.filter(({ owesSeed }) => !owesSeed);
		// Samples accumulate while the socket is full.
		if (isLargeSeed(viewer, running) || running.some(hasEvicted))
			for (const watch of running) skipMissed(watch);
		const slice = firstSlice(viewer, owing);
		sendUnsent(viewer, [...running, ...slice], this.#host.seedContext(viewer));
		viewer.sent(at);
		return slice.length === owing.length;
	}

	#probe(viewer: Viewer, at: number): void {
		if (viewer.drained) this.#snapshot(viewer, at, SILENCE_MS);
	}

	#snapshot(viewer: Viewer, at: number, everyMs: number): void {
		if (viewer.paused || viewer.isRationed || at - viewer.snapshotAt < everyMs) return;
		viewer.snapshotAt = at;
		sendSnapshot(viewer, this.#host.seedContext(viewer));
		viewer.sent(at);
	}
}

function owesSeed({ watches }: Viewer): boolean {
	for (const watch of watches.values()) if (watch.owesSeed) return true;
	return false;
}

const hasEvicted = ({ position, topic }: Watch): boolean => position < (topic.source?.ring.tail ?? 0);

/** Moves a watch to its newest sample, and marks the gap. All events that are still in memory are delivered. */
function skipMissed(watch: Watch): void {
	const { source } = watch.topic;
	if (source === null) return;
	const { head, tail } = source.ring;
	const next = source.type.delivery === "event" ? tail : head - 1;
	if (watch.position >= next) return;
	watch.position = next;
	watch.late = null;
	watch.gap = "your connection";
}
