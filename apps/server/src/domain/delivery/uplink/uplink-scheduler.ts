import type { Clock, Scope } from "@sensocto/supervision";
import type { Allocation, UplinkReading, Wires } from "../../../bio/wires.ts";
import { LEFT_OUT } from "../../samples/left-out-marks.ts";
import type { LevelWindows } from "../level-windows.ts";
import { LANES_MS, type Lane, TICK_MS, WATCHED } from "../topics/delivery-class.ts";
import type { StreamTopic } from "../topics/stream-topic.ts";
import type { StallHost } from "../viewers/stalled-viewers.ts";
import type { Viewer, Watch } from "../viewers/viewer.ts";
import { rewind, type ViewerPlacement } from "../viewers/viewer-placement.ts";
import { hasUnsent, TurnSender } from "./turn-sender.ts";
import type { Uplink } from "./uplink.ts";
import type { Flow } from "./uplink-account.ts";

/** A turn spends the flow's share of this many ms. Longer turns save framing, and shorter ones keep values fresher. */
export const TURN_MS = { urgent: 250, ordinary: 500 } as const;

/**
 * The longest windows that a viewer's acknowledgements can impose, in ms. They mostly measure the turns themselves, and
 * longer windows would make the turns larger.
 */
const MAX_PACED_MS = { urgent: 50, ordinary: 500 } as const;

/** A flow that had nothing to send adds its share of up to this many ms to its next turn, so that batches fit. */
const MAX_SAVED_MS = 2_000;

/** Smaller turns would consist mostly of framing. */
const MIN_TURN_BYTES = 512;

/** Ordinary turns wait once a tick has sent the bytes of this many ticks. Bursts would queue ahead of urgent frames. */
const MAX_TICKS_AT_ONCE = 2;

/** How long a viewer counts as limited after samples did not fit, in ms. */
const LIMITED_MS = 5_000;

/** Dependencies of {@link UplinkScheduler}. */
export interface UplinkSchedulerContext extends StallHost {
	readonly clock: Clock;
	readonly wires: Pick<Wires, "allocation" | "uplink">;
	readonly placement: ViewerPlacement;
	readonly levels: LevelWindows;
}

/**
 * Keeps the traffic to viewers within the uplink limit of the current allocation.
 *
 * Invariants:
 * 1. While the traffic is within the limit, the scheduler only counts it.
 * 2. Once the uplink is overdrawn, all viewers are rationed: they leave their groups, and each flow takes a turn when
 *    its debt is paid. A flow that needs less than its share loses nothing.
 * 3. Rationing ends when no viewer is limited and the balance has recovered. No sample is lost or repeated when it
 *    starts or ends.
 */
export class UplinkScheduler {
	readonly #uplink: Uplink;
	readonly #context: UplinkSchedulerContext;
	readonly #turns = new TurnSender();
	#report: (reading: UplinkReading) => void = () => {};

	/** @param uplink owned by the part, so that it survives a crash of the router. */
	constructor(uplink: Uplink, context: UplinkSchedulerContext) {
		this.#uplink = uplink;
		this.#context = context;
	}

	get isLimited(): boolean {
		return this.#uplink.isLimited;
	}

	start(scope: Scope): void {
		const { allocation, uplink } = this.#context.wires;
		const apply = (latest: Allocation | undefined): void =>
			this.#uplink.limit(latest?.uplink?.bytesPerSecond);
		this.#report = uplink.produceIn(scope, "LensRouter");
		allocation.consumeIn(scope, "UplinkScheduler", apply);
		apply(allocation.latest);
	}

	/** Starts counting a viewer's traffic, and rations it if necessary. Call this before sending it a seed. */
	admit(viewer: Viewer): void {
		if (viewer.sink.sentBytes === undefined) return;
		this.#uplink.viewers.add(viewer);
		this.#uplink.charge(viewer);
		if (this.#uplink.isFull || this.#uplink.isOverdrawn) this.#ration(viewer);
	}

	/**
	 * Rations a viewer instead of letting it have a frame that would overdraw the uplink too far. Returns whether it did.
	 *
	 * @param dirty the streams of the lane's current frame.
	 */
	withholds(viewer: Viewer, bytes: number, lane: Lane, dirty: readonly StreamTopic[]): boolean {
		if (this.#uplink.affords(bytes) || !this.#uplink.viewers.has(viewer)) return false;
		this.#ration(viewer);
		rewind(viewer, lane, dirty);
		return true;
	}

	/** Charges a frame immediately, so that the next one sees its cost. */
	charge(viewer: Viewer): void {
		this.#uplink.charge(viewer);
	}

	/** Charges the last bytes of a viewer that has left. */
	forget(viewer: Viewer): void {
		if (this.#uplink.viewers.delete(viewer)) this.#uplink.charge(viewer);
	}

	/** Charges the traffic, and gives each rationed flow that is due a turn. @param at monotonic time in ms. */
	tick(at: number): void {
		const uplink = this.#uplink;
		if (!uplink.isLimited && !uplink.isFull) return;
		const elapsedMs = uplink.advance(at);
		uplink.chargeAll();
		if (uplink.isOverdrawn && !uplink.isFull) this.#setFull(true);
		if (!uplink.isFull) return;
		const maxSentBytes =
			uplink.sentBytes + uplink.bytesPerMs * Math.max(TICK_MS, elapsedMs) * MAX_TICKS_AT_ONCE;
		let isAnyLimited = false;
		for (const viewer of uplink.viewers) {
			this.#ration(viewer);
			this.#serveDue(viewer, at, uplink.sentBytes < maxSentBytes);
			isAnyLimited ||= at < viewer.account.limitedUntil;
		}
		if (!uplink.isLimited || (uplink.isRested && !isAnyLimited)) this.#release(at);
	}

	/** Sends a rationed viewer the seeds of these watches now, unless their flow must wait. */
	seed(viewer: Viewer, watches: readonly Watch[]): void {
		if (viewer.paused || !viewer.drained) return;
		for (const [flow, own] of Map.groupBy(watches, (watch) => flowOf(viewer, watch))) {
			if (flow.debt === 0) this.#turn(viewer, flow, own, this.#context.clock.monotonic(), true);
		}
	}

	#setFull(isFull: boolean): void {
		if (isFull) this.#uplink.fill();
		else this.#uplink.isFull = false;
		this.#report({ at: this.#context.clock.now(), isFull });
	}

	#ration(viewer: Viewer): void {
		if (viewer.isRationed) return;
		if (viewer.isServed) this.#context.placement.withdraw(viewer);
		viewer.isRationed = true;
		if (!this.#uplink.isFull) this.#setFull(true);
	}

	#release(at: number): void {
		this.#setFull(false);
		for (const viewer of this.#uplink.viewers) {
			const { account } = viewer;
			// Otherwise the pending live samples would be sent, and audited, as past ones.
			for (const flow of viewer.paused ? [] : [account.urgent, account.ordinary])
				this.#turn(viewer, flow, viewer.watches.values(), at, true);
			account.limitedUntil = Number.NEGATIVE_INFINITY;
			viewer.isRationed = false;
			if (viewer.isServed) this.#context.readmit(viewer);
		}
	}

	#serveDue(viewer: Viewer, at: number, hasRoom: boolean): void {
		const { account } = viewer;
		if (viewer.paused) return;
		if (!viewer.drained) {
			account.wasBlocked = true;
			return;
		}
		for (const flow of hasRoom ? [account.urgent, account.ordinary] : [account.urgent]) {
			if (flow.debt === 0 && at - flow.turnAt >= this.#windowMs(viewer, flow) - TICK_MS / 2)
				this.#turn(viewer, flow, viewer.watches.values(), at, false);
		}
		if (hasRoom) account.wasBlocked = false;
	}

	/** Returns the minimum time between two turns of a flow, in ms. */
	#windowMs({ account, chosen, lane, levels }: Viewer, flow: Flow): number {
		const isUrgent = flow === account.urgent;
		const level = isUrgent && levels[WATCHED.focus]! > 0 ? WATCHED.focus : WATCHED.view;
		const maxPacedMs = isUrgent ? MAX_PACED_MS.urgent : MAX_PACED_MS.ordinary;
		const viewerMs = chosen === "auto" ? Math.min(LANES_MS[lane]!, maxPacedMs) : LANES_MS[lane]!;
		return Math.max(viewerMs, LANES_MS[this.#context.levels.lane(level)]!);
	}

	/** Sends the unsent samples of those of the watches that belong to the flow. */
	#turn(viewer: Viewer, flow: Flow, watches: Iterable<Watch>, at: number, servesAll: boolean): void {
		const uplink = this.#uplink;
		const { account } = viewer;
		flow.turnAt = at;
		const waiting: Watch[] = [];
		for (const watch of watches) if (hasUnsent(watch) && flowOf(viewer, watch) === flow) waiting.push(watch);
		if (waiting.length === 0) return;
		const turnMs = flow === account.urgent ? TURN_MS.urgent : TURN_MS.ordinary;
		const savedMs = Math.min(MAX_SAVED_MS, at - flow.paidAt);
		uplink.charge(viewer);
		const fits = this.#turns.send(viewer, waiting, {
			bytes: Math.max(MIN_TURN_BYTES, uplink.shareOf(flow) * (turnMs + savedMs)),
			servesAll,
			gap: account.wasBlocked ? "your connection" : LEFT_OUT,
			context: this.#context.seedContext(viewer),
			charge: () => uplink.charge(viewer, flow),
		});
		viewer.sent(at);
		if (!fits && !account.wasBlocked) account.limitedUntil = at + LIMITED_MS;
	}
}

function flowOf({ account }: Viewer, { level, topic }: Watch): Flow {
	const isUrgent = level === WATCHED.focus || topic.source?.type.delivery === "event";
	return isUrgent ? account.urgent : account.ordinary;
}
