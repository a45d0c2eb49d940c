import {
	type Ack,
	type DeliveryChoice,
	type DeliveryLoad,
	type DeliveryNotice,
	deliveryLabel,
} from "@sensocto/protocol";
import type { Clock, Scope } from "@sensocto/supervision";
import type { Allocation, ViewerAck, Wires } from "../../bio/wires.ts";
import type { LevelWindows } from "./level-windows.ts";
import { LANES_MS, type Lane, laneOf, WATCHED, type WatchLevel } from "./topics/delivery-class.ts";
import { TURN_MS } from "./uplink/uplink-scheduler.ts";
import type { StalledViewers } from "./viewers/stalled-viewers.ts";
import type { Viewer } from "./viewers/viewer.ts";
import { MAX_INTERVAL_MS, MIN_INTERVAL_MS } from "./viewers/viewer-pace.ts";

/** Frame interval in ms for each delivery rate that a user can select. */
const CHOICES_MS: Readonly<Record<Exclude<DeliveryChoice, "auto">, number>> = {
	high: MIN_INTERVAL_MS,
	medium: 150,
	low: 350,
	minimal: MAX_INTERVAL_MS,
};

/** The lane whose window is reported to a viewer that the uplink limits. */
const RATIONED_LANE = laneOf(TURN_MS.ordinary);

/** Factor by which a past delay of the event loop fades on each step. It halves in about 1.4 s. */
const LOOP_DELAY_FADE = 0.95;

const LEVELS: readonly WatchLevel[] = Object.values(WATCHED);

/** The event topics that delivery uses. */
export type DeliveryWires = Pick<Wires, "acks" | "allocation" | "load" | "outcome" | "uplink">;

/** Dependencies of {@link DeliveryControl}. */
export interface DeliveryControlContext {
	readonly clock: Clock;
	readonly wires: DeliveryWires;
	readonly viewers: ReadonlySet<Viewer>;
	readonly levels: LevelWindows;
	readonly stalled: StalledViewers;
	/** Moves a viewer's watches to the lanes required by its current interval and the levels' windows. */
	repace(viewer: Viewer): void;
}

/**
 * Determines each viewer's delivery rate from its acknowledgements, the user's selection and the node's budget.
 *
 * A viewer is notified when its interval, the reason for it or the load label changes. A user's selection overrides the
 * rate measured for the connection, but a full socket and the node's budget still apply.
 */
export class DeliveryControl {
	readonly #context: DeliveryControlContext;
	#send: ((ack: ViewerAck) => void) | null = null;
	/** The load reported to viewers, or undefined while it is normal. */
	#load: DeliveryLoad | undefined;
	/** The longest recent delay of the event loop, in ms. Unlike the load signal, it omits the wait of queued devices. */
	#loopDelayMs = 0;

	constructor(context: DeliveryControlContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const { levels, repace, viewers, wires } = this.#context;
		this.#send = wires.acks.produceIn(scope, "LensRouter");
		// This only registers the router as a consumer of the load. The value itself is polled on each step.
		scope.defer(wires.load.watch("LensRouter").end);
		wires.allocation.consumeIn(scope, "LensRouter", (allocation) => this.#allocated(allocation));
		if (wires.allocation.latest !== undefined) levels.update(wires.allocation.latest);
		// Recompute all delivery rates. Viewers survive a restart of the router, and the reason for which they were slowed
		// may no longer apply.
		for (const viewer of viewers) repace(viewer);
	}

	/** Adapts every viewer's interval to its connection. */
	step(): void {
		const { stalled, viewers, wires } = this.#context;
		const at = this.#context.clock.monotonic();
		this.#load = this.#presentLoad();
		const delays = wires.load.latest?.loopDelays ?? [];
		this.#loopDelayMs = Math.max(LOOP_DELAY_FADE * this.#loopDelayMs, ...delays.map(({ ms }) => ms));
		for (const viewer of viewers) {
			viewer.pace.step(at);
			if (viewer.isServed && viewer.pace.isSilent(at)) stalled.silence(viewer, at);
			this.#apply(viewer);
		}
	}

	/** Handles a viewer's acknowledgement of a frame. */
	acked(viewer: Viewer, { heldMs, paintLagMs, seq }: Ack): void {
		const { clock, stalled } = this.#context;
		const at = clock.monotonic();
		const held = Math.max(0, (heldMs ?? paintLagMs) - paintLagMs);
		const ackDelayMs = viewer.pace.acked(seq, viewer.seq, at, held, this.#loopDelayMs);
		viewer.acknowledges = true;
		if (ackDelayMs !== null) {
			this.#send?.({ at: clock.now(), viewer: viewer.serial, paintLagMs, ackDelayMs });
		}
		if (viewer.service === "silent" && !viewer.pace.isSilent(at)) stalled.recover(viewer, at);
		this.#apply(viewer);
	}

	/** Applies the delivery rate that the user selected. */
	choose(viewer: Viewer, choice: DeliveryChoice): void {
		viewer.chosen = choice;
		this.#apply(viewer);
	}

	/** Sends the viewer a delivery notice if its delivery status has changed. */
	notify(viewer: Viewer): void {
		const { lastNotice } = viewer;
		const notice = this.#notice(viewer);
		const { chosen, interval_ms, load, reason } = notice;
		const hasSameCause = lastNotice.reason === reason && lastNotice.load === load;
		if (hasSameCause && lastNotice.interval_ms === interval_ms && lastNotice.chosen === chosen) return;
		if (hasSameCause && lastNotice.label === "paused" && notice.label === "paused") return;
		viewer.lastNotice = notice;
		viewer.sink.delivery?.(notice);
	}

	#allocated(allocation: Allocation): void {
		const { levels, repace, viewers } = this.#context;
		if (!levels.update(allocation)) return;
		for (const viewer of viewers) {
			repace(viewer);
			this.notify(viewer);
		}
	}

	#apply(viewer: Viewer): void {
		const { chosen, pace } = viewer;
		const lane = laneOf(chosen === "auto" ? pace.intervalMs : CHOICES_MS[chosen]);
		if (lane !== viewer.lane) {
			viewer.lane = lane;
			this.#context.repace(viewer);
		}
		this.notify(viewer);
	}

	/** Returns the same object until the label changes, so that viewers are not notified on every reading. */
	#presentLoad(): DeliveryLoad | undefined {
		const { latest } = this.#context.wires.load;
		if (latest === undefined || latest.label === "normal") return undefined;
		const { bottleneck, injected, label } = latest;
		const isSame = this.#load?.label === label && this.#load.injected === injected;
		return isSame ? this.#load : { label, injected, bottleneck };
	}

	#notice(viewer: Viewer): DeliveryNotice {
		const isLimited = viewer.isRationed && this.#context.clock.monotonic() < viewer.account.limitedUntil;
		const slowest = Math.max(viewer.lane, this.#budgetLane(viewer), isLimited ? RATIONED_LANE : 0);
		const interval_ms = LANES_MS[slowest]!;
		const common = { interval_ms, chosen: viewer.chosen, ...(this.#load && { load: this.#load }) };
		if (viewer.paused) return { ...common, label: "paused", reason: "tab hidden" };
		if (viewer.service !== "live" && viewer.service !== "seeding")
			return { ...common, label: "paused", reason: "your connection" };
		if (isLimited) return { ...common, label: deliveryLabel(interval_ms), reason: "server busy: uplink" };
		const reason = slowest === 0 ? null : this.#reason(viewer, slowest);
		return { ...common, label: deliveryLabel(interval_ms), reason };
	}

	#reason(viewer: Viewer, slowest: Lane): string {
		if (slowest > viewer.lane) {
			const bottleneck = this.#context.wires.load.latest?.bottleneck;
			return bottleneck === undefined ? "server busy" : `server busy: ${bottleneck}`;
		}
		return viewer.chosen === "auto" ? "your connection" : "you chose";
	}

	/** Returns the slowest lane that the budget imposes on any of the viewer's levels, or 0 if it slows none. */
	#budgetLane(viewer: Viewer): Lane {
		const { levels } = this.#context;
		let slowest: Lane = 0;
		for (const level of LEVELS) {
			if (viewer.levels[level]! > 0 && levels.isSlowed(level))
				slowest = Math.max(slowest, levels.lane(level));
		}
		return slowest;
	}
}
