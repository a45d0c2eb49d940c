import { type AttributeType, type JsonValue, ListenerSet } from "@sensocto/protocol";
import { ColumnParts } from "./column-parts.ts";
import { RATE_SPAN_MS, SampleRing } from "./sample-ring.ts";

/** Samples of one attribute from the viewer channel, in any encoding. */
export interface SampleColumns {
	/** Sequence number of the first sample. */
	readonly seq: number;
	/** Reference time on the device's clock, in ms. */
	readonly t0: number;
	/** Milliseconds since `t0`, one for each sample. */
	readonly dt: readonly number[] | Float64Array;
	/** Values flattened by stride. Null or NaN means unknown. */
	readonly v: readonly unknown[] | Float64Array;
	/** Set if samples before these were dropped. */
	readonly gap?: { readonly reason: string };
	/**
	 * If the samples are downsampled to one min/max pair per time column, the column width in ms; otherwise absent or 0.
	 */
	readonly columnMs?: number;
	/** Identifies the sequence that `seq` belongs to; absent or 0 for the full-resolution stream. */
	readonly numbering?: number;
}

/** A time range without samples, in server time (ms), and its reason. */
export interface Gap {
	from: number;
	to: number;
	reason: string;
}

/** Maximum number of gaps stored per buffer. The oldest is evicted first. */
const GAP_LIMIT = 64;

/** When the buffer switches to a stream of another resolution, this many columns without a sample count as a gap. */
const JOIN_COLUMNS = 4;

/** Lower bound of the gap threshold that JOIN_COLUMNS defines, in ms. */
const JOIN_MS = 500;

/** The server reorders samples that are at most this late, in ms. An earlier time means that the clock was set back. */
const LATE_MS = 2_000;

/** The longest time between two consecutive beats, in ms. */
const MAX_BEAT_MS = 2_000;

/** Maximum number of structured values per buffer. Only the newest few are ever shown. */
const STRUCTURED_LIMIT = 64;

/**
 * The client-side buffer of one attribute's samples, in server time. No other code adds a clock offset to live samples.
 *
 * 1. Samples are deduplicated by sequence number.
 * 2. A jump in the sequence is recorded as a gap with a reason and is never drawn as a line.
 * 3. A seed (past samples that the server sends on subscription) replaces the buffer if it starts earlier or has a
 *    finer resolution than the data it overlaps.
 * 4. A stream of the same signal with a different column width continues after the last buffered time.
 * 5. If the device's clock is set back, the buffered samples are shifted, so that the last one received stays the
 *    newest.
 */
export class StreamBuffer {
	readonly sensorId: string;
	readonly attributeId: string;
	readonly type: AttributeType;
	/** Values and times; empty for structured types. */
	readonly ring: SampleRing;
	/** Structured values with their server time, oldest first; empty for numeric types. */
	readonly structured: { t: number; value: JsonValue }[] = [];
	/** Increases with every change. */
	version = 0;
	/** Increases when earlier data changes: late samples were inserted, or a longer seed replaced the buffer. */
	epoch = 0;
	/** Increase it when the stored samples have changed, so that plots read them again. */
	historyVersion = 0;
	#offsetMs = 0;
	#setBackAtMs = Number.NEGATIVE_INFINITY;
	#seededUntilMs = Number.NEGATIVE_INFINITY;
	#gaps: Gap[] = [];
	readonly #columns = new ColumnParts();
	#numbering = 0;
	/** Time of the last sample buffered before the latest switch of streams. The new stream continues after it. */
	#joinTime = Number.NEGATIVE_INFINITY;
	#firstSeq = -1;
	#nextSeq = -1;
	readonly #listeners = new ListenerSet();

	/** @param spanMs the time span to hold, if it differs from the default of a few minutes */
	constructor(sensorId: string, attributeId: string, type: AttributeType, spanMs?: number) {
		this.sensorId = sensorId;
		this.attributeId = attributeId;
		this.type = type;
		this.ring = new SampleRing(
			type.shape === "structured" ? 1 : type.fields.length,
			type.precision === 64,
			spanMs,
		);
	}

	/** Number of samples. */
	get length(): number {
		return this.#isStructured ? this.structured.length : this.ring.length;
	}

	/** Server time of the newest sample; NaN when empty. */
	get lastTime(): number {
		return this.#isStructured ? (this.structured.at(-1)?.t ?? Number.NaN) : this.ring.lastTime;
	}

	/** The offset that was added to the device's times, in ms. A copy of the samples must follow its changes. */
	get offsetMs(): number {
		return this.#offsetMs;
	}

	/** Time of the first sample since the device's clock was set back. The earlier samples were shifted to precede it. */
	get setBackAtMs(): number {
		return this.#setBackAtMs;
	}

	/** Time of the newest sample that came with a seed. */
	get seededUntilMs(): number {
		return this.#seededUntilMs;
	}

	/** Gaps with a known reason, oldest first. */
	get gaps(): readonly Gap[] {
		return this.#gaps;
	}

	/** Samples per second over the last 5 s of server time; 0 if unknown, as it is for downsampled data. */
	get rateHz(): number {
		return this.columnMsSince(this.lastTime - RATE_SPAN_MS) > 0 ? 0 : this.ring.rateHz();
	}

	/** Column width of the newest samples, in ms; 0 at full resolution. */
	get columnMs(): number {
		return this.#columns.newest;
	}

	/** Returns the largest column width after a server time, in ms. */
	columnMsSince(timeMs: number): number {
		return this.#columns.longestSince(timeMs);
	}

	/** Returns the latest value of a field; NaN if the buffer is empty or the value is missing. */
	latest(field = 0): number {
		return this.ring.length === 0 ? Number.NaN : this.ring.value(this.ring.length - 1, field);
	}

	/** Returns a field of the last sample at or before a server time; NaN if there is none. */
	valueAt(timeMs: number, field = 0): number {
		const index = this.ring.indexAfter(timeMs) - 1;
		return index < 0 ? Number.NaN : this.ring.value(index, field);
	}

	/** Returns the time of the last sample at or before a server time; NaN if there is none. */
	timeAt(timeMs: number): number {
		if (this.#isStructured) return this.structured.findLast((entry) => entry.t <= timeMs)?.t ?? Number.NaN;
		const index = this.ring.indexAfter(timeMs) - 1;
		return index < 0 ? Number.NaN : this.ring.time(index);
	}

	/** Calls back after every change. Returns a function that unsubscribes. */
	onChange(callback: () => void): () => void {
		return this.#listeners.add(callback);
	}

	/** Sets server time minus device time. The buffered samples move too, so that a new estimate distorts no interval. */
	setOffset(offsetMs: number): void {
		const byMs = offsetMs - this.#offsetMs;
		if (byMs === 0) return;
		this.#offsetMs = offsetMs;
		this.#setBackAtMs += byMs;
		this.#seededUntilMs += byMs;
		this.#joinTime += byMs;
		this.ring.move(byMs);
		this.#columns.move(byMs);
		for (const [index, { t, value }] of this.structured.entries())
			this.structured[index] = { t: t + byMs, value };
		this.#gaps = this.#gaps.map(({ from, reason, to }) => ({ from: from + byMs, to: to + byMs, reason }));
		this.version++;
		this.#listeners.emit();
	}

	/** Appends a frame. `seed` indicates samples from the server's buffer that precede the live ones. */
	append(received: SampleColumns, seed: boolean): void {
		const count = received.dt.length;
		if (count === 0) return;
		const frame = { ...received, t0: received.t0 + this.#offsetMs };
		if ((frame.numbering ?? 0) !== this.#numbering) this.#join(frame, seed);
		else if (this.#isOtherNumbering(frame)) this.#renumber(frame);
		else if (seed && frame.seq < this.#firstSeq) this.#clear();
		if (this.#nextSeq === -1) this.#number(frame.seq);
		const skip = this.#known(frame);
		if (skip >= count) return;
		if (!seed) this.#followClock(frame, skip);
		this.#noteGap(frame, skip);
		this.#columns.begin(frame.t0 + frame.dt[skip]!, frame.columnMs ?? 0);
		this.#store(frame, skip);
		if (seed) this.#seededUntilMs = this.lastTime;
		this.#nextSeq = frame.seq + count;
		this.#joinTime = Number.NEGATIVE_INFINITY;
		this.version++;
		this.#listeners.emit();
	}

	/** Removes all samples, after they were edited on the server. */
	discard(): void {
		this.#clear();
		this.#joinTime = Number.NEGATIVE_INFINITY;
		this.#seededUntilMs = Number.NEGATIVE_INFINITY;
		this.version++;
		this.#listeners.emit();
	}

	get #isStructured(): boolean {
		return this.type.shape === "structured";
	}

	#followClock({ dt, t0 }: SampleColumns, skip: number): void {
		const { lastTime } = this.ring;
		if (!(t0 + dt.at(-1)! < lastTime - LATE_MS)) return;
		this.#setBackAtMs = t0 + dt[skip]!;
		this.#seededUntilMs = Number.NEGATIVE_INFINITY;
		this.ring.move(this.#setBackAtMs - lastTime - 1);
		this.#gaps = [];
		const columnMs = this.#columns.newest;
		this.#columns.clear();
		this.#columns.begin(Number.NEGATIVE_INFINITY, columnMs);
		this.epoch++;
	}

	/**
	 * Switches to a stream of the same signal with another sample numbering. It either continues or replaces the buffer.
	 */
	#join(frame: SampleColumns, seed: boolean): void {
		const { columnMs = 0, numbering = 0 } = frame;
		this.#numbering = numbering;
		const first = frame.t0 + frame.dt[0]!;
		const overlaps = seed && first <= this.lastTime;
		if (overlaps && (first < this.ring.time(0) || columnMs < this.columnMs)) this.#clear();
		this.#number(frame.seq);
		this.#joinTime = this.length === 0 ? Number.NEGATIVE_INFINITY : this.lastTime;
	}

	/** Returns the number of samples at the start of the frame that are already buffered. */
	#known({ dt, seq, t0 }: SampleColumns): number {
		let known = Math.max(0, this.#nextSeq - seq);
		while (known < dt.length && t0 + dt[known]! <= this.#joinTime) known++;
		if (known === dt.length) this.#nextSeq = Math.max(this.#nextSeq, seq + known);
		return known;
	}

	/** Detects a server restart or a change of sharing, after which newer samples reuse earlier sequence numbers. */
	#isOtherNumbering(frame: SampleColumns): boolean {
		if (frame.seq < this.#nextSeq && frame.t0 + frame.dt[0]! > this.lastTime) return true;
		return frame.seq + frame.dt.length <= this.#nextSeq && frame.t0 + frame.dt.at(-1)! > this.lastTime;
	}

	#renumber(frame: SampleColumns): void {
		const first = frame.t0 + frame.dt[0]!;
		// A change of sharing renumbers beats without losing any.
		if (this.type.waveform || first - this.lastTime > MAX_BEAT_MS) this.#addGap(first, "server restarted");
		this.#number(frame.seq);
	}

	#number(seq: number): void {
		this.#firstSeq = seq;
		this.#nextSeq = seq;
	}

	#noteGap(frame: SampleColumns, skip: number): void {
		if (this.length === 0) return;
		const missing = frame.seq > this.#nextSeq || this.#isHole(frame, skip);
		if (!missing && frame.gap === undefined) return;
		this.#addGap(frame.t0 + frame.dt[skip]!, frame.gap?.reason ?? "samples lost in transit");
	}

	/** Whether there is a gap between the buffer and the start of another stream. */
	#isHole({ columnMs = 0, dt, t0 }: SampleColumns, skip: number): boolean {
		if (this.#joinTime === Number.NEGATIVE_INFINITY) return false;
		const maxGapMs = Math.max(JOIN_MS, JOIN_COLUMNS * Math.max(columnMs, this.columnMs));
		return t0 + dt[skip]! - this.#joinTime > maxGapMs;
	}

	#addGap(to: number, reason: string): void {
		this.#gaps.push({ from: this.lastTime, to, reason });
		if (this.#gaps.length > GAP_LIMIT) this.#gaps.shift();
	}

	#store(frame: SampleColumns, skip: number): void {
		if (!this.#isStructured) {
			if (this.ring.append(frame.t0, frame.dt, frame.v, skip)) this.epoch++;
			return;
		}
		for (let i = skip; i < frame.dt.length; i++) {
			this.structured.push({ t: frame.t0 + frame.dt[i]!, value: (frame.v[i] ?? null) as JsonValue });
		}
		const excess = this.structured.length - STRUCTURED_LIMIT;
		if (excess > 0) this.structured.splice(0, excess);
	}

	#clear(): void {
		this.epoch++;
		this.ring.clear();
		this.#columns.clear();
		this.structured.length = 0;
		this.#setBackAtMs = Number.NEGATIVE_INFINITY;
		this.#gaps = [];
		this.#number(-1);
	}
}
