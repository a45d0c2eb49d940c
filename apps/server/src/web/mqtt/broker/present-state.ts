import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { isInFuture } from "../../../domain/samples/times/sample-clock.ts";
import type { LiveSample } from "../../live-values/live-sample.ts";
import type { LastValue, LiveBatch } from "../../live-values/live-values.ts";
import { expiryAfter, expiryOf, type Pace } from "./discovery.ts";
import { Decline } from "./entity-classes.ts";

/** The time before and after a moment that is read from the history, in ms. */
const RECALLED_MS = 2 * DAY_MS;

/** Reads the samples between two device times in ms. Resolves with undefined if the history is unavailable. */
export type ReadHistory = (fromMs: number, toMs: number) => Promise<readonly LiveSample[] | undefined>;

/**
 * Decides which sample of a signal is its present state: the newest one that is neither in the future nor expired.
 *
 * The last value suffices, except for a forecast and for an old measurement whose pace is unknown. These need the history.
 */
export class PresentState {
	readonly pace: Pace = { count: 0, longestMs: 0 };
	readonly decline = new Decline();
	/** Device time of the last delivered sample, or null if an outage may have followed it. */
	#deliveredMs: number | null = null;
	/** Whether the last delivery spanned hours. If it ends in the future, it is a forecast and not a wrong clock. */
	#spansHours = false;
	/** Server time of the last delivery. A measurement that arrives late expires that much later. */
	#arrivedAt = 0;
	#recalled: readonly LiveSample[] | undefined;
	#request: { readonly at: number } | undefined;

	/** Learns from delivered samples. */
	observe({ intervalMs, isPast, samples }: LiveBatch, now: number): void {
		const firstMs = samples[0]!.timestamp;
		const lastMs = samples.at(-1)!.timestamp;
		const waitedMs = isPast ? 0 : firstMs - (this.#deliveredMs ?? firstMs);
		this.pace.longestMs = Math.max(this.pace.longestMs, waitedMs, intervalMs);
		this.#deliveredMs = isPast ? null : lastMs;
		if (isPast) return;
		this.pace.count++;
		this.#arrivedAt = now;
		this.#spansHours = lastMs - firstMs > HOUR_MS;
		for (const { value } of samples) if (typeof value === "number") this.decline.add(value);
		this.forgetHistory();
	}

	/** Discards the samples from the history, because they may have changed. */
	forgetHistory(): void {
		this.#recalled = undefined;
		this.#request = undefined;
	}

	/** Returns the present sample, `none` if there is none, or `pending` while the history is being read. */
	at(now: number, signal: LastValue, read: ReadHistory): LiveSample | "none" | "pending" {
		const [last] = signal.samples;
		if (last === undefined) return "none";
		const offsetMs = this.#spansHours ? 0 : signal.clockOffsetMs;
		const deviceNow = now - offsetMs;
		// The stored offset of a clock that was behind may be outdated.
		if (isInFuture(last.timestamp, Math.min(offsetMs, 0), now)) {
			this.#recall(now, deviceNow, read);
			if (this.#recalled === undefined) return "pending";
			return this.#recalled.findLast(({ timestamp }) => timestamp <= deviceNow) ?? "none";
		}
		const parts = signal.type.shape === "vector" ? Object.values(last.value ?? {}) : [last.value];
		const isMeasurement = parts.some((part) => typeof part === "number");
		const ageS = Math.min(deviceNow - last.timestamp, now - this.#arrivedAt) / 1_000;
		if (!isMeasurement || signal.type.delivery === "event" || ageS <= expiryAfter(0)) return last;
		if (this.pace.count > 0 || this.#recalled !== undefined)
			return ageS > expiryOf(this.pace) ? "none" : last;
		this.#recall(now, last.timestamp, read);
		return "pending";
	}

	/** Reads the history once a minute, because another node may store a change later than it delivers it. */
	#recall(now: number, aroundMs: number, read: ReadHistory): void {
		if (this.#request !== undefined && now - this.#request.at < MINUTE_MS) return;
		const request = { at: now };
		this.#request = request;
		void read(aroundMs - RECALLED_MS, aroundMs + RECALLED_MS).then((samples) => {
			if (this.#request !== request || samples === undefined) return;
			this.#recalled = samples;
			const intervals = samples.slice(1).map(({ timestamp }, k) => timestamp - samples[k]!.timestamp);
			this.pace.longestMs = Math.max(this.pace.longestMs, ...intervals);
			this.pace.count = Math.max(this.pace.count, samples.length);
		});
	}
}
