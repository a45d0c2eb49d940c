import type { ApiError } from "../../../api/api-error.ts";
import type { HistoryQuery, HistoryResponse } from "../../../api/history-api.ts";
import { HistoryLoader, type HistorySource, RETRY_MS } from "../../../stores/past/history-loader.ts";
import { type HistoryNeed, type HistoryPlan, type LoadedHistory, planHistory } from "./history-plan.ts";

/** A response, with the range of server time for which it is valid. */
export interface HistoryPiece extends LoadedHistory {
	/** Undefined if the signal has no stored samples. */
	readonly response: HistoryResponse | undefined;
	/** Whether the range ended at the time of its request. */
	readonly reachesPresent: boolean;
}

interface WindowSource extends HistorySource {
	query(plan: HistoryPlan): HistoryQuery;
	/** Called after each response and failure. */
	changed(): void;
}

/** Minimum interval between requests while the window moves, in ms. */
const MOVING_MS = 250;

/** A window that has not changed for this long has come to rest, in ms. */
const REST_MS = 60;

/**
 * Loads the history of a window that the user zooms and pans.
 *
 * 1. At most one request is in flight. It is cancelled if the window comes to rest where the response would not suffice.
 *    Cancelling during a drag would only queue more reads on the server.
 * 2. The widest response is kept beside the newest, to be drawn until a finer one arrives.
 */
export class WindowHistory {
	newest: HistoryPiece | undefined;
	widest: HistoryPiece | undefined;
	error: ApiError | undefined;
	readonly #source: WindowSource;
	readonly #loader: HistoryLoader;
	#need: HistoryNeed | undefined;
	#pending: Omit<HistoryPiece, "response"> | undefined;
	#requestedAtMs = Number.NEGATIVE_INFINITY;
	#expiresAtMs = Number.POSITIVE_INFINITY;
	#restTimer: ReturnType<typeof setTimeout> | undefined;

	constructor(source: WindowSource) {
		this.#source = source;
		this.#loader = new HistoryLoader(source);
	}

	/** The response that covers the last window at a sufficient resolution. */
	get sharp(): HistoryPiece | undefined {
		return [this.newest, this.widest].find((piece) => piece !== undefined && this.#suffices(piece));
	}

	/** Whether the last window needs no further response, or cannot get one. */
	get isSharp(): boolean {
		if (this.#need === undefined) return false;
		return (
			this.error !== undefined || this.sharp !== undefined || planHistory(this.#need, undefined) === undefined
		);
	}

	/** Whether the server cannot apply the filter to the last window. */
	get isRejected(): boolean {
		return this.error?.code === "too_many_samples" || this.error?.code === "invalid_expression";
	}

	ensure(need: HistoryNeed): void {
		const hasMoved = need.fromMs !== this.#need?.fromMs || need.toMs !== this.#need.toMs;
		const isZoomed = Math.abs(spanOf(need) - spanOf(this.#need)) >= 1;
		this.#need = need;
		if (this.isRejected && (need.isLive ? isZoomed : hasMoved)) {
			this.error = undefined;
			this.#loader.pause(0);
		}
		// The samples of a recording do not change, so the server would reject its window again.
		if (this.isRejected && !need.isLive) return;
		if (this.sharp !== undefined && !this.#isStale(this.sharp, need)) return;
		if (Math.abs(need.nowMs - this.#requestedAtMs) >= MOVING_MS) this.#request();
		if (!hasMoved) return;
		clearTimeout(this.#restTimer);
		this.#restTimer = setTimeout(() => this.#rest(), REST_MS);
	}

	/** Makes the first `ensure` from this time on read its window again. */
	expire(atMs: number): void {
		this.#expiresAtMs = atMs;
	}

	close(): void {
		clearTimeout(this.#restTimer);
		this.#loader.abort();
	}

	#suffices(piece: Omit<HistoryPiece, "response">): boolean {
		const need = this.#need;
		if (need === undefined) return false;
		// Without live samples, a live window leaves the loaded range immediately, but there is nothing new to read.
		const isOpen = piece.reachesPresent && need.liveFromMs === undefined;
		return planHistory(need, isOpen ? { ...piece, toMs: need.toMs } : piece) === undefined;
	}

	#isStale(piece: HistoryPiece, need: HistoryNeed): boolean {
		if (need.nowMs >= this.#expiresAtMs) return true;
		const neededToMs = Math.min(need.toMs, need.nowMs, need.liveFromMs ?? need.toMs);
		return neededToMs - piece.toMs > Math.max(RETRY_MS, (need.toMs - need.fromMs) / 200);
	}

	#rest(): void {
		if (this.sharp !== undefined || (this.#pending !== undefined && this.#suffices(this.#pending))) return;
		this.#loader.abort();
		this.#request();
	}

	#request(): void {
		const need = this.#need;
		const plan = need && planHistory(need, undefined);
		if (need === undefined || plan === undefined || !this.#loader.isReady) return;
		const { fromMs, maxPoints } = plan;
		const reachesPresent = need.isLive && plan.toMs >= need.nowMs;
		const range = { fromMs, toMs: reachesPresent ? need.nowMs : plan.toMs, reachesPresent };
		const isRefresh = need.nowMs >= this.#expiresAtMs;
		this.#pending = { ...range, pointMs: (2 * (plan.toMs - fromMs)) / maxPoints };
		this.#requestedAtMs = this.#source.now();
		const loaded = (response: HistoryResponse | undefined, pointMs: number): void => {
			this.newest = { ...range, response, pointMs };
			if (isRefresh) this.#expiresAtMs = Number.POSITIVE_INFINITY;
			if (isRefresh || spanOf(this.newest) >= spanOf(this.widest)) this.widest = this.newest;
			this.#finish(undefined);
		};
		void this.#loader.load(this.#source.query(plan), {
			loaded: (response, pointMs) => {
				loaded(response, pointMs);
				if (response.from_memory) this.expire(this.#source.now() + RETRY_MS);
			},
			missing: () => {
				loaded(undefined, 0);
				this.expire(this.#source.now() + RETRY_MS);
			},
			failed: (error) => this.#finish(error),
		});
	}

	#finish(error: ApiError | undefined): void {
		this.#pending = undefined;
		this.error = error;
		this.#source.changed();
	}
}

function spanOf(piece: Pick<HistoryPiece, "fromMs" | "toMs"> | undefined): number {
	return piece === undefined ? 0 : piece.toMs - piece.fromMs;
}
