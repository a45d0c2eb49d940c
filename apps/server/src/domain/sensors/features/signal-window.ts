/** Interval between feature values, in ms of signal time. */
export const WINDOW_MS = 1_000;

/** Length of the buckets in which features are accumulated, in ms. */
const BUCKET_MS = 100;

/** Number of buckets per window. */
const BUCKETS = 40;

const BUCKETS_PER_SECOND = WINDOW_MS / BUCKET_MS;

/**
 * Weight of each bucket of a window, oldest first: a raised cosine.
 *
 * With a rectangular window, the strength jumps when a beat enters or leaves, because a second contains either one
 * heartbeat or two. Tapered weights smooth out rhythms of 1 Hz and faster.
 */
const WEIGHTS = Float64Array.from(
	{ length: BUCKETS },
	(_, i) => (1 - Math.cos((2 * Math.PI * (i + 0.5)) / BUCKETS)) / BUCKETS,
);

/** Weighted fraction of a window that samples must cover for its features to be emitted. */
const COVERED = 0.75;

/** Consecutive samples further apart than this have a gap between them, in ms. */
const MAX_STEP_MS = 500;

/** Offsets of the accumulators within a bucket. */
const COUNT = 0;
const SQUARES = 1;
const LENGTH = 2;
const COVERED_MS = 3;
const BUCKET_STRIDE = 4;

/** Indexes in `#state` of the current second's peak, and of the newest sample's value and time. */
const PEAK = 0;
const PREVIOUS = 1;
const LAST_TIME = 2;

/** Called with the features at the end of a second, `time` in ms. */
export type WindowSink = (time: number, rms: number, lineLength: number, peak: number) => void;

/**
 * Computes features of a fast signal over the last four seconds, at the end of each second of signal time.
 *
 * `rms` is the root mean square. `lineLength` is the sum of absolute differences of consecutive samples per second
 * (Esteller et al. 2001, "Line length: an efficient feature for seizure onset detection", Proc. 23rd IEEE EMBS). Both
 * are weighted by a raised cosine. `peak` is the value furthest from zero in the last second only. Nothing is emitted
 * if samples cover less than three quarters of the window.
 */
export class SignalWindow {
	readonly #sink: WindowSink;
	/** Circular buffer of buckets, indexed by bucket number modulo the bucket count. */
	readonly #buckets = new Float64Array(BUCKETS * BUCKET_STRIDE);
	/** Number of the current bucket, counted from 1970. */
	#bucket = Number.NaN;
	#at = 0;
	/** Values that change with every sample. A typed array avoids allocations when they are updated. */
	readonly #state = Float64Array.of(0, 0, Number.NEGATIVE_INFINITY);

	constructor(sink: WindowSink) {
		this.#sink = sink;
	}

	/**
	 * Adds the samples from index `from` up to, but excluding, `to`. Hot path.
	 *
	 * @param times Ascending times in ms.
	 * @param values A non-finite value counts as a gap.
	 */
	take(times: Float64Array, values: Float64Array, from: number, to: number): void {
		for (let k = from; k < to;) {
			const bucket = Math.floor(times[k]! / BUCKET_MS);
			if (bucket !== this.#bucket) this.#goTo(bucket);
			const end = (bucket + 1) * BUCKET_MS;
			let past = k + 1;
			while (past < to && times[past]! < end) past++;
			this.#add(times, values, k, past);
			k = past;
		}
	}

	/** Adds samples that belong to the current bucket, accumulating in local variables. */
	#add(times: Float64Array, values: Float64Array, from: number, to: number): void {
		let length = 0;
		let coveredMs = 0;
		let squares = 0;
		let holes = 0;
		let lastTime = this.#state[LAST_TIME]!;
		let previous = this.#state[PREVIOUS]!;
		let peak = this.#state[PEAK]!;
		for (let k = from; k < to; k++) {
			const x = values[k]!;
			if (!Number.isFinite(x)) {
				lastTime = Number.NEGATIVE_INFINITY;
				holes++;
				continue;
			}
			const time = times[k]!;
			const elapsed = time - lastTime;
			if (elapsed <= MAX_STEP_MS) {
				coveredMs += elapsed;
				length += Math.abs(x - previous);
			}
			squares += x * x;
			if (Math.abs(x) > Math.abs(peak)) peak = x;
			previous = x;
			lastTime = time;
		}
		const buckets = this.#buckets;
		const at = this.#at;
		buckets[at + COUNT]! += to - from - holes;
		buckets[at + SQUARES]! += squares;
		buckets[at + LENGTH]! += length;
		buckets[at + COVERED_MS]! += coveredMs;
		this.#state[PEAK] = peak;
		this.#state[LAST_TIME] = lastTime;
		this.#state[PREVIOUS] = previous;
	}

	/** Advances to a later bucket, and emits the features if a second has ended. */
	#goTo(bucket: number): void {
		const before = this.#bucket;
		const second = Math.floor(bucket / BUCKETS_PER_SECOND);
		if (second > Math.floor(before / BUCKETS_PER_SECOND)) {
			const end = (Math.floor(before / BUCKETS_PER_SECOND) + 1) * BUCKETS_PER_SECOND;
			this.#empty(before + 1, Math.min(end, before + BUCKETS));
			this.#emit(end);
			this.#empty(end, Math.min(bucket + 1, end + BUCKETS));
			this.#state[PEAK] = 0;
		} else this.#empty(Number.isNaN(before) ? bucket : before + 1, bucket + 1);
		this.#bucket = bucket;
		this.#at = (bucket % BUCKETS) * BUCKET_STRIDE;
	}

	/** Clears a range of buckets. */
	#empty(from: number, to: number): void {
		for (let bucket = from; bucket < to; bucket++) {
			const at = (bucket % BUCKETS) * BUCKET_STRIDE;
			this.#buckets.fill(0, at, at + BUCKET_STRIDE);
		}
	}

	/** Emits the features of the window that ends before bucket `end`. */
	#emit(end: number): void {
		const buckets = this.#buckets;
		let count = 0;
		let squares = 0;
		let length = 0;
		let coveredMs = 0;
		for (let i = 0; i < BUCKETS; i++) {
			const at = ((end + i) % BUCKETS) * BUCKET_STRIDE;
			const weight = WEIGHTS[i]!;
			count += weight * buckets[at + COUNT]!;
			squares += weight * buckets[at + SQUARES]!;
			length += weight * buckets[at + LENGTH]!;
			coveredMs += weight * buckets[at + COVERED_MS]!;
		}
		if (coveredMs < COVERED * BUCKET_MS) return;
		this.#sink(
			end * BUCKET_MS,
			Math.sqrt(squares / count),
			(length * WINDOW_MS) / coveredMs,
			this.#state[PEAK]!,
		);
	}
}
