import { ApiError } from "../../api/api-error.ts";
import type { HistoryAnswer, HistoryQuery } from "../../api/history-api.ts";
import type { StreamBuffer } from "../stream-buffer.ts";
import { JoinedBuffer } from "./joined-buffer.ts";

/** Enough for every sample of an ECG in and around the usual window. */
const MAX_POINTS = 8_000;
/** A share of the window at its left edge that is not worth a request. */
const SLACK = 0.05;
/** What is played is read this long before it is shown, ms. */
const AHEAD_MS = 1_500;
/** A reading that failed is tried again after this long, ms. */
const RETRY_MS = 5_000;

/** What a panel shows of a stream; all times in ms. */
export interface ShownWindow {
	/** Its right edge, in device time. */
	readonly endMs: number;
	readonly spanMs: number;
	/** Expected time between samples. */
	readonly intervalMs: number;
	/** How fast the past is played: 0 while it is held, undefined while live. */
	readonly speed: number | undefined;
}

/** What a {@link WindowFiller} works with. */
export interface FillerContext {
	read(query: HistoryQuery): Promise<HistoryAnswer>;
	/** A steady clock, ms. */
	now(): number;
	/** Called with what to draw in place of the live buffer; undefined when that will do. */
	show(buffer: StreamBuffer | undefined): void;
}

/** What was read for a window, in device time. */
interface Filled {
	readonly window: ShownWindow;
	readonly fromMs: number;
	readonly toMs: number;
}

/**
 * Fills a window from history where a stream's memory does not reach: the server holds a minute of a waveform, and
 * nothing after a restart.
 *
 * 1. Nothing is read while the live buffer covers the window.
 * 2. At most one reading is under way; a window that moved meanwhile is served by the next one.
 */
export class WindowFiller {
	readonly #live: StreamBuffer;
	readonly #context: FillerContext;
	#filled: Filled | undefined;
	#reading: AbortController | undefined;
	#stopFollowing: (() => void) | undefined;
	#retryAt = 0;

	constructor(live: StreamBuffer, context: FillerContext) {
		this.#live = live;
		this.#context = context;
	}

	/** Reads what the window lacks; call it whenever that may have moved. */
	async fill(window: ShownWindow): Promise<void> {
		const { endMs, intervalMs, spanMs, speed } = window;
		const { ring } = this.#live;
		const isLive = speed === undefined;
		const beginMs = endMs - spanMs;
		if (ring.length > 0 && ring.time(0) <= beginMs + SLACK * spanMs + (isLive ? intervalMs : 0))
			return this.clear();
		if (isLive && this.#filled?.window.speed !== undefined) this.clear();
		if (this.#isFilled(window) || this.#reading !== undefined || this.#context.now() < this.#retryAt) return;
		// One step of scrolling either way is there at once, and a slow signal has a value at the left edge.
		const aroundMs = isLive ? 0 : spanMs / 2;
		await this.#read({
			window,
			fromMs: beginMs - aroundMs - 3 * intervalMs,
			toMs: endMs + aroundMs + 3 * AHEAD_MS * (speed ?? 0),
		});
	}

	/** Goes back to the live buffer alone. */
	clear(): void {
		this.#reading?.abort();
		this.#reading = undefined;
		this.#filled = undefined;
		this.#show(undefined);
	}

	#isFilled({ endMs, spanMs, speed }: ShownWindow): boolean {
		const filled = this.#filled;
		if (filled?.window.spanMs !== spanMs || filled.window.speed !== speed) return false;
		return (
			speed === undefined || (filled.fromMs <= endMs - spanMs && endMs + AHEAD_MS * speed <= filled.toMs)
		);
	}

	async #read(filled: Filled): Promise<void> {
		const { fromMs, toMs, window } = filled;
		const { attributeId, ring, sensorId } = this.#live;
		this.#filled = filled;
		this.#reading = new AbortController();
		const { signal } = this.#reading;
		try {
			const answer = await this.#context.read({
				sensorId,
				attributeId,
				fromMs,
				toMs,
				maxPoints: MAX_POINTS,
				signal,
			});
			if (signal.aborted) return;
			const firstMs = answer.t0 + (answer.dt[0] ?? Number.NaN);
			const addsSamples = firstMs < (ring.length > 0 ? ring.time(0) : Number.POSITIVE_INFINITY);
			// A slice has its least and its greatest sample.
			const sliceMs = answer.decimated ? (2 * (toMs - fromMs)) / MAX_POINTS : 0;
			const untilMs = window.speed === undefined ? Number.POSITIVE_INFINITY : toMs;
			this.#show(
				addsSamples && answer.fields.length === ring.stride
					? new JoinedBuffer({ ...answer, sliceMs }, this.#live, untilMs)
					: undefined,
			);
		} catch (error) {
			// Nothing is stored yet of a new signal. A lost connection is reported by the page itself.
			if (signal.aborted || ApiError.from(error).status === 404) return;
			this.#filled = undefined;
			this.#show(undefined);
			this.#retryAt = this.#context.now() + RETRY_MS;
		} finally {
			if (!signal.aborted) this.#reading = undefined;
		}
	}

	#show(joined: JoinedBuffer | undefined): void {
		this.#stopFollowing?.();
		this.#stopFollowing = joined && this.#live.onChange(() => joined.catchUp());
		this.#context.show(joined);
	}
}
