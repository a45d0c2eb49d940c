import type { NoveltyStream } from "../../../bio/novelty/novelty-stream.ts";
import type { Attribute } from "../../samples/attribute.ts";
import type { AttributeRing } from "../../samples/attribute-ring.ts";
import { featureStreams, type Reading, readingOf, valueStream } from "./feature-streams.ts";
import { SignalWindow, WINDOW_MS } from "./signal-window.ts";

/** Receives the values that are read. Implemented by the NoveltyDetector. */
export interface StreamListener {
	step(stream: NoveltyStream, timeMs: number, value: number, typicalMs: number): void;
	silence(stream: NoveltyStream, silentMs: number, typicalMs: number, windowMs: number): void;
	/** Reports that an attribute is excluded from novelty detection from now on. */
	recordUnmonitored(sensorId: string, attributeId: string, reason: string): void;
}

/** Signals whose sample interval is below this many ms are reported as per-second features instead of raw values. */
const FAST_MS = 500;

/** Maximum number of samples per attribute and read. Older ones are skipped. */
const MAX_SAMPLES_PER_READ = 16_384;

/** Number of samples required before an attribute's interval is reliable enough to detect silence. */
const INTERVAL_KNOWN = 20;

/** Samples are read in chunks of this size into the buffers below. Reads never overlap, so the buffers are shared. */
const CHUNK = 512;
const TIMES = new Float64Array(CHUNK);
let values = new Float64Array(CHUNK);

/**
 * Reads one attribute's ring with its own cursor and reports the values to a listener.
 *
 * Invariants:
 * 1. Each sample is reported once. Late and old samples are skipped.
 * 2. A waveform, or a signal while it exceeds two samples per second, is reported only as per-second features.
 * 3. A derived value that is repeated unchanged is reported once.
 */
export class FollowedAttribute {
	readonly attribute: Attribute;
	/** The attribute's unit when this reader was created. */
	readonly unit: string | null;
	readonly #sensorId: string;
	readonly #reading: Reading;
	readonly #value: NoveltyStream;
	readonly #ownRate: boolean;
	#window: SignalWindow | null = null;
	#listener: StreamListener | null = null;
	#cursor: number;
	#lastTime: number;
	#lastValue = Number.NaN;
	#expectedSince = 0;
	#windowMs = 0;
	#lastWindowMs = 0;

	/** @param fromStart Whether to report the samples that are already in the ring. */
	constructor(sensorId: string, attribute: Attribute, fromStart = false) {
		this.attribute = attribute;
		this.unit = attribute.meta.unit;
		this.#sensorId = sensorId;
		this.#reading = readingOf(attribute.type);
		this.#value = valueStream(sensorId, attribute);
		this.#ownRate = attribute.meta.provenance !== "derived";
		this.#cursor = fromStart ? 0 : attribute.ring.head;
		this.#lastTime = fromStart ? Number.NEGATIVE_INFINITY : attribute.ring.lastTime;
	}

	/** Whether samples have arrived since the last read. */
	get hasNewSamples(): boolean {
		return this.attribute.ring.head !== this.#cursor;
	}

	/** Server arrival time minus device time of the newest sample, in ms. */
	get lagMs(): number {
		return this.attribute.arrivedAt - this.attribute.ring.lastTime;
	}

	/**
	 * Reports the samples that arrived since the last read.
	 *
	 * @param notBefore Device time in ms. Older samples were delayed too long and are skipped.
	 */
	read(listener: StreamListener, notBefore: number): void {
		const { intervalMs } = this.attribute;
		const ring = this.attribute.ring as AttributeRing;
		const { head, stride } = ring;
		const from = Math.max(this.#cursor, ring.tail, head - MAX_SAMPLES_PER_READ);
		this.#cursor = head;
		// The device's clock was set back, and the samples in memory were shifted with it.
		if (ring.lastTime < this.#lastTime)
			this.#lastTime = from > ring.tail ? ring.timeAt(from - 1) : Number.NEGATIVE_INFINITY;
		// A slow signal has no features, so a signal that slows down after a burst returns to raw values.
		if (intervalMs >= FAST_MS && !this.attribute.type.waveform) this.#window = null;
		else if (this.#window === null) this.#useFeatures();
		if (values.length < CHUNK * stride) values = new Float64Array(CHUNK * stride);
		this.#listener = listener;
		for (let position = from; position < head; position += CHUNK) {
			const count = Math.min(CHUNK, head - position);
			ring.copy(position, position + count, TIMES, values, 0);
			if (stride > 1) this.#reduce(count, stride);
			this.#report(listener, count, notBefore, intervalMs);
		}
		this.#listener = null;
	}

	/** Resets the silence timer to `now` (server time in ms), because the device is offline or paused. */
	resetSilence(now: number): void {
		this.#expectedSince = now;
	}

	/**
	 * Records the device's batch window (how long it may buffer a sample, in ms) when samples arrive. A shorter window
	 * takes effect only at the next arrival.
	 */
	recordArrival(windowMs: number): void {
		this.#windowMs = Math.max(this.#lastWindowMs, windowMs);
		this.#lastWindowMs = windowMs;
	}

	/** Reports how long the attribute has been silent, unless it is derived. `windowMs` is as in {@link recordArrival}. */
	silent(listener: StreamListener, now: number, windowMs: number): void {
		const { arrivedAt, intervalMs, ring } = this.attribute;
		this.#lastWindowMs = windowMs;
		if (windowMs > this.#windowMs) this.#windowMs = windowMs;
		if (!this.#ownRate || ring.head < INTERVAL_KNOWN) return;
		const silentMs = now - Math.max(arrivedAt, this.#expectedSince);
		listener.silence(this.#value, silentMs, intervalMs, this.#windowMs);
	}

	/** Reports the samples of one chunk, which are in time order. */
	#report(listener: StreamListener, count: number, notBefore: number, intervalMs: number): void {
		let first = 0;
		while (first < count && (TIMES[first]! <= this.#lastTime || TIMES[first]! < notBefore)) first++;
		if (this.#window !== null) this.#window.take(TIMES, values, first, count);
		else this.#reportEach(listener, first, count, intervalMs);
		const newest = TIMES[count - 1]!;
		if (newest > this.#lastTime) this.#lastTime = newest;
	}

	#reportEach(listener: StreamListener, first: number, count: number, intervalMs: number): void {
		for (let k = first; k < count; k++) {
			const value = values[k]!;
			if (this.#ownRate || value !== this.#lastValue)
				listener.step(this.#value, TIMES[k]!, value, intervalMs);
			this.#lastValue = value;
		}
	}

	/** Reduces each sample's components to one number, in place. */
	#reduce(count: number, stride: number): void {
		for (let k = 0; k < count; k++) {
			const first = k * stride;
			if (this.#reading !== "magnitude") {
				values[k] = values[first]!;
				continue;
			}
			let squares = 0;
			for (let i = first; i < first + stride; i++) squares += values[i]! * values[i]!;
			values[k] = Math.sqrt(squares);
		}
	}

	#useFeatures(): void {
		const features = featureStreams(this.#sensorId, this.attribute);
		this.#window = new SignalWindow((time, rms, lineLength, peak) => {
			const listener = this.#listener!;
			listener.step(features.rms, time, rms, WINDOW_MS);
			listener.step(features.lineLength, time, lineLength, WINDOW_MS);
			if (features.peak !== null) listener.step(features.peak, time, peak, WINDOW_MS);
		});
	}
}
