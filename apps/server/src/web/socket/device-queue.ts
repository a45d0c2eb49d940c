import type { Clock } from "@sensocto/supervision";
import { WATCHED, type WatchLevel } from "../../domain/delivery/topics/delivery-class.ts";

/** Time in ms for which devices' frames are handled in one turn of the event loop, unless they have waited long. */
const SLICE_MS = 10;

/**
 * In each turn, a level may use this fraction of the time that its oldest frame has waited. The wait therefore settles
 * where the level keeps up, and costs the focused sensors no more time than that needs.
 */
const CATCH_UP = { visible: 1 / 30, unwatched: 1 / 100 } as const;

/** A frame that has waited for this many ms is handled in any case. A client reconnects if its heartbeat gets no reply in 30 s. */
const MAX_WAIT_MS = 10_000;

interface Waiting {
	/** Monotonic time in ms. */
	readonly since: number;
	readonly proceed: () => void;
}

/**
 * Handles devices' frames in short slices while the event loop is saturated. Those of focused sensors never wait.
 *
 * Without it, one turn of a saturated loop reads the backlog of every socket, which takes seconds. Node accepts only one
 * connection per turn, and each step of a database query needs a turn too.
 *
 * Invariants:
 * 1. Nothing waits unless the loop is saturated and the slice is used up, or earlier frames still wait. No frame is dropped.
 * 2. A connection has at most one entry, and does not read while it waits. Its backlog stays in the kernel.
 * 3. Visible and unwatched connections each get time in every turn.
 */
export class DeviceQueue {
	readonly #clock: Clock;
	readonly #isSaturated: () => boolean;
	readonly #visible: Waiting[] = [];
	readonly #unwatched: Waiting[] = [];
	/** Monotonic time in ms of the first frame in this turn of the event loop. */
	#turnStartedAt: number | undefined;
	#isServing = false;
	/** Whether the server has accepted a connection since the last slices. */
	#hasAccepted = false;

	constructor(clock: Clock, isSaturated: () => boolean) {
		this.#clock = clock;
		this.#isSaturated = isSaturated;
	}

	/** Whether devices' frames may have to wait. Hot path. */
	get isActive(): boolean {
		return this.#isServing || this.#isSaturated();
	}

	/** How long the oldest frame has waited, in ms. */
	get waitMs(): number {
		return Math.max(this.#waitOf(this.#visible), this.#waitOf(this.#unwatched));
	}

	/**
	 * Resolves when a connection may handle the frames that it has read. Undefined if it may do so now.
	 *
	 * @param level that of its most closely watched sensor.
	 * @param hasBacklog whether more bytes wait than one read takes. If it is visible, it then keeps its place at the front,
	 * because one read per round would limit a gateway's throughput.
	 */
	turn(level: WatchLevel, hasBacklog: boolean): Promise<void> | undefined {
		if (level === WATCHED.focus) return undefined;
		if (!this.#isServing && this.#elapsedInTurnMs() < SLICE_MS) return undefined;
		const now = this.#clock.monotonic();
		return new Promise((proceed) => {
			if (level === WATCHED.background) this.#unwatched.push({ since: now, proceed });
			else if (hasBacklog) this.#visible.unshift({ since: this.#visible[0]?.since ?? now, proceed });
			else this.#visible.push({ since: now, proceed });
			if (!this.#isServing) void this.#serve();
		});
	}

	/** Keeps the next turn short after a new connection, because others may be waiting to be accepted. */
	accepted(): void {
		this.#hasAccepted = true;
	}

	#waitOf([oldest]: readonly Waiting[]): number {
		return oldest === undefined ? 0 : this.#clock.monotonic() - oldest.since;
	}

	#elapsedInTurnMs(): number {
		const now = this.#clock.monotonic();
		if (this.#turnStartedAt === undefined) {
			this.#turnStartedAt = now;
			this.#clock.setTimeout(() => {
				this.#turnStartedAt = undefined;
			}, 0);
		}
		return now - this.#turnStartedAt;
	}

	async #serve(): Promise<void> {
		this.#isServing = true;
		while (this.#visible.length + this.#unwatched.length > 0) {
			await new Promise<void>((resolve) => this.#clock.setTimeout(resolve, 0));
			await this.#serveSlice(this.#visible, CATCH_UP.visible);
			await this.#serveSlice(this.#unwatched, CATCH_UP.unwatched);
			this.#hasAccepted = false;
		}
		this.#isServing = false;
	}

	async #serveSlice(waiting: Waiting[], catchUp: number): Promise<void> {
		if (waiting.length === 0) return;
		const catchUpMs = this.#hasAccepted ? 0 : catchUp * this.#waitOf(waiting);
		const end = this.#clock.monotonic() + Math.max(SLICE_MS / 2, catchUpMs);
		const overdueSince = this.#clock.monotonic() - MAX_WAIT_MS;
		do {
			waiting.shift()!.proceed();
			// The connection handles its frames in microtasks, which all run before this callback.
			await new Promise<void>((resolve) => process.nextTick(resolve));
		} while (waiting.length > 0 && (this.#clock.monotonic() < end || waiting[0]!.since < overdueSince));
	}
}
