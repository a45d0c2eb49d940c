import {
	BACKPRESSURE,
	type BackpressureConfig,
	INITIAL_BACKPRESSURE,
	readBackpressureConfig,
} from "@sensocto/protocol";
import type { ClientClock } from "./client-clock.ts";
import { type SensorIdentity, samplingRate } from "./sensor-identity.ts";
import type { ScheduledCallback, SharedWindows } from "./shared-windows.ts";

/** Maximum delay of an attribute's first sample, in ms. Users who plug in a device want to see that it works. */
const FIRST_SAMPLE_MS = 250;

/** A window ends when its samples fill this fraction of the buffer. The rest is for those that await a reply. */
const WINDOW_SHARE = 1 / 4;

/** The parts of the socket that pacing uses. */
export interface PacedConnection {
	readonly clock: ClientClock;
	readonly windows: SharedWindows;
}

/**
 * Decides when a sensor's samples are due to be sent, based on the server's `backpressure_config`.
 *
 * 1. Samples are due when the batch window ends, when one attribute reaches the current batch size, or when a sample
 *    reaches its maximum age, whichever comes first. Events are due immediately, and so is a quarter of the buffer.
 * 2. An attribute's first sample is due within `FIRST_SAMPLE_MS`, regardless of the window.
 * 3. A config is valid for its `ttl_ms`. If no new one arrives, the device falls back to the config for an unwatched
 *    sensor.
 */
export class BatchPacing {
	readonly #clock: ClientClock;
	readonly #windows: SharedWindows;
	readonly #identity: SensorIdentity;
	readonly #maxWindowSamples: number;
	readonly #due: () => void;
	readonly #counts = new Map<string, number>();
	readonly #seenAttributes = new Set<string>();
	readonly #expired: (config: BackpressureConfig) => void;
	#config: BackpressureConfig = INITIAL_BACKPRESSURE;
	#planned: ScheduledCallback | undefined;
	#expiry: unknown;
	#total = 0;

	/**
	 * @param bufferSamples the number of samples that the stream can buffer.
	 * @param due called when samples should be sent; must call {@link restart}.
	 * @param expired called when the server's latest config expires.
	 */
	constructor(
		{ clock, windows }: PacedConnection,
		identity: SensorIdentity,
		bufferSamples: number,
		due: () => void,
		expired: (config: BackpressureConfig) => void = () => {},
	) {
		this.#clock = clock;
		this.#windows = windows;
		this.#identity = identity;
		this.#maxWindowSamples = WINDOW_SHARE * bufferSamples;
		this.#due = due;
		this.#expired = expired;
	}

	/** The server's latest batching config. Until one arrives, the config for an unwatched sensor. */
	get config(): BackpressureConfig {
		return this.#config;
	}

	/** Applies a config from the server. Returns undefined and keeps the current config if the payload is invalid. */
	configure(payload: unknown): BackpressureConfig | undefined {
		const config = readBackpressureConfig(payload);
		if (!config) return undefined;
		this.#clock.clearTimeout(this.#expiry);
		if (config.ttl_ms !== undefined) {
			this.#expiry = this.#clock.setTimeout(() => {
				this.#config = INITIAL_BACKPRESSURE;
				this.#expired(this.#config);
			}, config.ttl_ms);
		}
		const shorter = config.recommended_batch_window < this.#config.recommended_batch_window;
		this.#config = config;
		if (shorter || config.paused) this.#due();
		return config;
	}

	/** Returns whether a sample must be sent immediately: it has an event, or its attribute's `max_age_ms` is 0. */
	isEvent(attributeId: string, event: string | undefined): boolean {
		return event !== undefined || this.#config.attributes?.[attributeId]?.max_age_ms === 0;
	}

	/** Counts one recorded sample and schedules its batch. @param isEvent see {@link isEvent}. */
	recorded(attributeId: string, isEvent: boolean): void {
		const count = (this.#counts.get(attributeId) ?? 0) + 1;
		this.#counts.set(attributeId, count);
		this.#total += 1;
		const isFirst = !this.#seenAttributes.has(attributeId);
		if (isFirst) this.#seenAttributes.add(attributeId);
		if (count >= this.#batchSize(attributeId) || this.#total >= this.#maxWindowSamples || isEvent)
			this.#due();
		else if (isFirst) this.schedule(FIRST_SAMPLE_MS);
		else this.schedule(this.#config.attributes?.[attributeId]?.max_age_ms);
	}

	/** Resets the counts and cancels the window. The next sample starts a new window. */
	restart(): void {
		this.#planned?.cancel();
		this.#planned = undefined;
		this.#counts.clear();
		this.#total = 0;
	}

	/** Schedules the pending samples for the end of the window, or within `maxWaitMs` if that is sooner. */
	schedule(maxWaitMs?: number): void {
		if (this.#planned !== undefined && maxWaitMs === undefined) return;
		const waitMs = Math.min(this.#config.recommended_batch_window, maxWaitMs ?? Number.POSITIVE_INFINITY);
		if (this.#planned !== undefined && this.#planned.at <= this.#clock.now() + waitMs) return;
		this.#planned?.cancel();
		this.#planned = this.#windows.schedule(waitMs, this.#due);
	}

	/** Cancels all timers. */
	stop(): void {
		this.restart();
		this.#clock.clearTimeout(this.#expiry);
	}

	/**
	 * Returns the number of samples of an attribute that fill a batch. This is the larger of the recommended size and
	 * the number of samples that the declared rate yields in the attention level's base window, scaled by the load
	 * multiplier. This size therefore ends a window early only if the attribute exceeds its declared rate.
	 */
	#batchSize(attributeId: string): number {
		const { attention_level, load_multiplier, recommended_batch_size } = this.#config;
		const windowMs = BACKPRESSURE.levels[attention_level].windowMs * load_multiplier;
		const samplesPerWindow = Math.ceil((samplingRate(this.#identity, attributeId) * windowMs) / 1_000);
		return Math.max(recommended_batch_size, samplesPerWindow);
	}
}
