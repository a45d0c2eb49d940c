import type { BinaryBatch } from "@sensocto/client";
import { type AttributeType, type Subscription, screenColumn, typeOfAttribute } from "@sensocto/protocol";
import { StreamBuffer } from "./stream-buffer.ts";

/**
 * Time that a released stream stays subscribed, in ms, so that scrolling back or navigating does not interrupt it.
 *
 * A subscription counts as a view, so the device's attention level drops only after this time.
 */
const LINGER_MS = 500;

/** Signals with a lower declared rate are treated as event-based, like heartbeats, not as evenly sampled. */
const EVEN_HZ = 5;

/** A panel's claim on (reference to) a shared stream. Release it when the panel is unmounted. */
export interface StreamHandle {
	readonly buffer: StreamBuffer;
	/** Releases the claim. After the last release, the stream is unsubscribed with a short delay. Safe to call twice. */
	release(): void;
}

/** The session methods that {@link Streams} uses. */
export interface StreamSource {
	subscribe(subscriptions: readonly Subscription[], options: { seedMs?: number }): Promise<void>;
	unsubscribe(subscriptions: readonly Subscription[]): Promise<void>;
}

/** Attribute metadata from the directory. */
export interface StreamMetadata {
	attributeType: string;
	/** Declared samples per second. */
	samplingRateHz: number;
	/** Samples per second as measured by the server; 0 if unknown. */
	rateHz: number;
	/**
	 * The device's batch window in ms, excluding battery throttling; 0 while the sensor's attention level indicates no
	 * viewer.
	 */
	windowMs: number;
	/** Server clock minus device clock, milliseconds. */
	clockOffsetMs: number;
}

/** Injected dependencies, including timers and error reporting. */
export interface StreamsOptions {
	source: StreamSource;
	facts(sensorId: string, attributeId: string): StreamMetadata | undefined;
	setTimeout(callback: () => void, ms: number): unknown;
	clearTimeout(timer: unknown): void;
	onError(error: unknown): void;
}

/** A panel's requirements for a stream. */
export interface StreamRequest {
	/** Amount of history to load, in ms; 10 s by default. */
	seedMs?: number;
	/** The displayed time span in ms and its width in device pixels. If omitted, every sample is sent. */
	screen?: { spanMs: number; widthPx: number } | undefined;
}

/** The resolution that a claim needs. */
interface Resolution {
	/** Column width in ms; 0 for every sample. */
	columnMs: number;
	screen: StreamRequest["screen"];
}

interface Entry {
	buffer: StreamBuffer;
	claims: Set<Resolution>;
	seedMs: number;
	/** The resolution requested from the server. */
	resolution: Resolution;
	subscribed: boolean;
	linger: unknown;
}

const EVERY_SAMPLE: Resolution = { columnMs: 0, screen: undefined };

/**
 * The tab's live streams, with one subscription per attribute that any panel shows.
 *
 * 1. The first claim subscribes. The last release unsubscribes after a short delay.
 * 2. A claim that needs more history or detail resubscribes with a longer seed.
 * 3. The requested resolution is that of the most detailed claim.
 * 4. Requests within one event loop tick are batched.
 */
export class Streams {
	readonly #options: StreamsOptions;
	readonly #entries = new Map<string, Entry>();
	/** Pending requests per stream: how much history to request, in ms, and whether to resubscribe. */
	readonly #wanted = new Map<string, { seedMs: number; resubscribe: boolean }>();
	#flushing = false;

	constructor(options: StreamsOptions) {
		this.#options = options;
	}

	/** Number of attributes subscribed now. */
	get size(): number {
		return this.#entries.size;
	}

	/** Claims an attribute's stream with at least `seedMs` of history. */
	acquire(
		sensorId: string,
		attributeId: string,
		{ screen, seedMs = 10_000 }: StreamRequest = {},
	): StreamHandle {
		const key = streamKey(sensorId, attributeId);
		const entry = this.#entries.get(key) ?? this.#create(sensorId, attributeId);
		this.#entries.set(key, entry);
		this.#options.clearTimeout(entry.linger);
		const claim = screen ? { columnMs: screenColumn(screen.spanMs, screen.widthPx), screen } : EVERY_SAMPLE;
		const own = { ...claim }; // Each claim is a distinct object.
		entry.claims.add(own);
		this.#require(key, entry, seedMs);
		let released = false;
		return {
			buffer: entry.buffer,
			release: () => {
				if (released) return;
				released = true;
				this.#release(key, entry, own);
			},
		};
	}

	/** Discards a sensor's samples, and requests them again. */
	discard(sensorId: string): void {
		for (const [key, { buffer, seedMs }] of this.#entries) {
			if (buffer.sensorId !== sensorId) continue;
			buffer.discard();
			this.#ask(key, { seedMs, resubscribe: true });
		}
	}

	/** The longest batch window among the devices of these streams, in ms. */
	get longestWindowMs(): number {
		let longest = 0;
		for (const { buffer, claims } of this.#entries.values()) {
			const facts = claims.size > 0 && this.#options.facts(buffer.sensorId, buffer.attributeId);
			if (facts) longest = Math.max(longest, facts.windowMs);
		}
		return longest;
	}

	/**
	 * Returns the received and declared samples per second of the evenly sampled streams in which every sample matters.
	 */
	delivered(): { measured: number; declared: number } {
		let measured = 0;
		let declared = 0;
		for (const { buffer, claims } of this.#entries.values()) {
			const facts = this.#options.facts(buffer.sensorId, buffer.attributeId);
			const rate = facts?.samplingRateHz ?? 0;
			const isEven = buffer.type.delivery === "every" && rate >= EVEN_HZ;
			if (claims.size === 0 || !isEven || buffer.length < 2) continue;
			// Downsampled data does not reveal the original sample count, so use the server's measurement.
			measured += Math.min(rate, buffer.rateHz || facts?.rateHz || rate);
			declared += rate;
		}
		return { measured, declared };
	}

	/** Applies the current clock offsets. Call it when the metadata has changed. */
	followClocks(): void {
		for (const { buffer } of this.#entries.values()) {
			const facts = this.#options.facts(buffer.sensorId, buffer.attributeId);
			if (facts !== undefined) buffer.setOffset(facts.clockOffsetMs);
		}
	}

	/** Processes a batch from the viewer channel. */
	receive({ blocks, gap, seed }: BinaryBatch): void {
		for (const { attributeId, columnMs, numbering, sensorId, seq, times, values } of blocks) {
			const entry = this.#entries.get(streamKey(sensorId, attributeId));
			if (entry === undefined) continue;
			const frame = { seq, t0: 0, dt: times, v: values, columnMs, numbering };
			entry.buffer.append(gap ? { ...frame, gap } : frame, seed);
		}
	}

	#create(sensorId: string, attributeId: string): Entry {
		const facts = this.#options.facts(sensorId, attributeId);
		const buffer = new StreamBuffer(sensorId, attributeId, attributeTypeOf(attributeId, facts));
		buffer.setOffset(facts?.clockOffsetMs ?? 0);
		return {
			buffer,
			claims: new Set<Resolution>(),
			seedMs: -1,
			resolution: EVERY_SAMPLE,
			subscribed: false,
			linger: undefined,
		};
	}

	/** Requests more history or detail if the claims need it. */
	#require(key: string, entry: Entry, seedMs: number): void {
		const finest = Array.from(entry.claims).reduce((a, b) => (b.columnMs < a.columnMs ? b : a));
		const longer = seedMs > entry.seedMs;
		const { columnMs } = entry.resolution;
		if (!longer && finest.columnMs === columnMs) return;
		entry.resolution = finest;
		const resubscribe = longer || finest.columnMs < columnMs;
		if (resubscribe) entry.seedMs = seedMs;
		this.#ask(key, { seedMs: entry.seedMs, resubscribe });
	}

	#release(key: string, entry: Entry, claim: Resolution): void {
		entry.claims.delete(claim);
		if (entry.claims.size > 0) return;
		entry.linger = this.#options.setTimeout(() => {
			if (entry.claims.size > 0) return;
			this.#entries.delete(key);
			this.#wanted.delete(key);
			this.#options.source.unsubscribe([subscription(entry)]).catch(this.#options.onError);
		}, LINGER_MS);
	}

	#ask(key: string, wanted: { seedMs: number; resubscribe: boolean }): void {
		const resubscribe = wanted.resubscribe || (this.#wanted.get(key)?.resubscribe ?? false);
		this.#wanted.set(key, { ...wanted, resubscribe });
		if (this.#flushing) return;
		this.#flushing = true;
		queueMicrotask(() => this.#flush());
	}

	#flush(): void {
		this.#flushing = false;
		const bySeed = Map.groupBy(this.#wanted, ([, { seedMs }]) => seedMs);
		this.#wanted.clear();
		for (const [seedMs, group] of bySeed) {
			const batch = group.map(([key, { resubscribe }]) => ({ entry: this.#entries.get(key)!, resubscribe }));
			const again = batch.filter(({ resubscribe, entry }) => resubscribe && entry.subscribed);
			const ended = again.map(({ entry }) => subscription(entry));
			if (ended.length > 0) this.#options.source.unsubscribe(ended).catch(this.#options.onError);
			for (const { entry } of batch) entry.subscribed = true;
			const all = batch.map(({ entry }) => subscription(entry));
			this.#options.source.subscribe(all, { seedMs }).catch(this.#options.onError);
		}
	}
}

function attributeTypeOf(attributeId: string, facts: StreamMetadata | undefined): AttributeType {
	return typeOfAttribute({ attribute_id: attributeId, attribute_type: facts?.attributeType ?? attributeId });
}

function streamKey(sensorId: string, attributeId: string): string {
	return `${sensorId}\u0000${attributeId}`;
}

function subscription({ buffer, resolution: { screen } }: Entry): Subscription {
	const { attributeId, sensorId } = buffer;
	const shown = screen && { span_ms: screen.spanMs, width_px: screen.widthPx };
	return { sensor_id: sensorId, attribute_id: attributeId, ...shown };
}
