import type { SampleRing } from "./sample-ring.ts";

/** Part of the beat that is compared, in seconds around the R wave. */
const BEFORE_S = 0.1;
const AFTER_S = 0.15;
/** Points per template: one every 7 ms, which is finer than the resolution of the smoothed trace. */
const POINTS = 36;
/** Maximum number of templates: normal beats, two kinds of ectopic beats, fusion beats, and one slot for learning. */
const MAX_SHAPES = 5;
/** Cap on a template's beat count when choosing which template to evict. */
const COUNT_CAP = 20;
/**
 * When choosing a template to evict, its beat count is reduced by one for every STALE_BEATS beats since its last match.
 */
const STALE_BEATS = 4;
/** Minimum correlation for a beat to be merged into a template. */
const SAME_SHAPE = 0.85;
/** Number of beats after which a template is established, which means that it is used for matching. */
const ESTABLISHED = 2;
/** Number of beats after which a template can be used to reject a beat that does not match. */
const MATURE = 6;
/** Minimum weight of a new beat in its template. */
const LEARNING_GAIN = 0.12;
/** Weight of a beat in the templates' shares. After a change of posture, the new shape leads within 25 beats. */
const SHARE_GAIN = 0.03;
/** Offsets, in points, at which a template is compared, to allow for R waves displaced by noise. */
const SHIFTS = [0, -1, 1, -2, 2] as const;
const MAX_SHIFT = 2;
/** Largest offset at which a beat is aligned, in points: almost the width of a complex. */
const ALIGN_SHIFT = 11;
/** The centre of a template in points, and the sum of the squared distances from it. */
const MIDDLE = (POINTS - 1) / 2;
const SPREAD = (POINTS * (POINTS ** 2 - 1)) / 12;
/** A detrended beat with less than this fraction of its power is a straight line with rounding errors. */
const ROUNDING = 1e-12;

interface Shape {
	readonly points: Float64Array;
	count: number;
	lastBeat: number;
	/** Share of the recent beats that were merged into this template. */
	share: number;
	/** The highest correlation with the beat that was compared last, and the offset at which it occurred. */
	correlation: number;
	shift: number;
}

/**
 * Learns templates (shapes) of recent heartbeats and measures how well a beat matches them.
 *
 * Invariants:
 * 1. There are at most `MAX_SHAPES` templates.
 * 2. A template has mean 0 and unit length, so a dot product is a correlation and is independent of amplitude and
 *    electrode offset.
 * 3. When the set is full, the template with the fewest and oldest matches is evicted.
 */
export class BeatTemplates {
	readonly #before: number;
	readonly #step: number;
	readonly #shapes: Shape[] = [];
	readonly #beat = new Float64Array(POINTS);
	/** The points of the beat that was compared last, at all offsets. */
	readonly #window = new Float64Array(POINTS + 2 * MAX_SHIFT);
	readonly #wideWindow = new Float64Array(POINTS + 2 * ALIGN_SHIFT);
	readonly #fits = new Float64Array(2 * ALIGN_SHIFT + 1);
	#beats = 0;

	constructor(samplingRateHz: number) {
		this.#before = BEFORE_S * samplingRateHz;
		this.#step = ((BEFORE_S + AFTER_S) * samplingRateHz) / (POINTS - 1);
	}

	/** Whether no beat has been learned yet. */
	get empty(): boolean {
		return this.#shapes.length === 0;
	}

	/** Whether any template is based on enough beats to reject beats that do not match. */
	get mature(): boolean {
		return this.#shapes.some((shape) => shape.count >= MATURE);
	}

	/** Number of samples after the R wave that a comparison needs. */
	get reach(): number {
		return Math.ceil((POINTS + 1) * this.#step - this.#before) + 1;
	}

	/** Compares all templates with the beat whose R wave is at `index`, for {@link match}. Hot path. */
	compare(trace: SampleRing, index: number): void {
		const window = this.#sample(trace, index, this.#window);
		const lengths = detrendedLengths(window);
		for (const shape of this.#shapes) shape.correlation = 0;
		for (const shift of SHIFTS) {
			const from = MAX_SHIFT + shift;
			const length = lengths[from]!;
			if (length === 0) continue;
			for (const shape of this.#shapes) {
				const correlation = product(window, from, shape.points) / length;
				if (correlation <= shape.correlation) continue;
				shape.correlation = correlation;
				shape.shift = shift;
			}
		}
	}

	/**
	 * Returns the highest correlation (0..1) between an established template and the compared beat, or 0 if no template
	 * is established. Skips templates with fewer than `share` times the beats of the most frequent one.
	 */
	match(share = 0): number {
		let best = 0;
		let least = ESTABLISHED;
		for (const shape of this.#shapes) least = Math.max(least, share * shape.count);
		for (const shape of this.#shapes) if (shape.count >= least) best = Math.max(best, shape.correlation);
		return best;
	}

	/**
	 * Aligns a beat with the most frequent template of the recent beats. The R wave alone is not a steady reference: in a
	 * complex with two similar peaks, either can be the sharper one.
	 *
	 * @returns The highest correlation, and the distance of its position from `index` in fractional samples. The distance
	 * is 0 for a beat with another shape.
	 */
	align(trace: SampleRing, index: number): { typicality: number; offset: number } {
		let commonest: Shape | undefined;
		for (const shape of this.#shapes) if (shape.share > (commonest?.share ?? 0)) commonest = shape;
		if (commonest === undefined) return { typicality: 1, offset: 0 };
		const [window, fits] = [this.#sample(trace, index, this.#wideWindow), this.#fits];
		const lengths = detrendedLengths(window);
		let best = ALIGN_SHIFT;
		for (let from = 0; from < fits.length; from++)
			fits[from] = product(window, from, commonest.points) / (lengths[from] || Number.POSITIVE_INFINITY);
		for (let from = 1; from < fits.length - 1; from++) if (fits[from]! > fits[best]!) best = from;
		const [before, typicality, after] = [fits[best - 1]!, fits[best]!, fits[best + 1]!];
		if (typicality < SAME_SHAPE || typicality <= Math.max(before, after)) return { typicality, offset: 0 };
		// The vertex of the parabola through the three correlations.
		const fraction = (before - after) / (2 * (before - 2 * typicality + after));
		return { typicality, offset: (best - ALIGN_SHIFT + fraction) * this.#step };
	}

	/** Learns the beat whose R wave is at `index`. Returns its highest correlation with the previous templates. */
	learn(trace: SampleRing, index: number): number {
		this.#beats++;
		this.compare(trace, index);
		let nearest: Shape | undefined;
		for (const shape of this.#shapes) if (shape.correlation > (nearest?.correlation ?? 0)) nearest = shape;
		const best = nearest?.correlation ?? 0;
		for (const shape of this.#shapes) shape.share *= 1 - SHARE_GAIN;
		if (nearest && best >= SAME_SHAPE) this.#blend(nearest);
		else this.#add();
		return best;
	}

	reset(): void {
		this.#shapes.length = 0;
		this.#beats = 0;
	}

	/** Fills `window` with the points of the beat at `index`, and equal margins on both sides. */
	#sample(trace: SampleRing, index: number, window: Float64Array): Float64Array {
		const step = this.#step;
		const first = index - this.#before - ((window.length - POINTS) / 2) * step;
		const low = trace.oldest;
		const high = trace.next - 2;
		for (let k = 0; k < window.length; k++) {
			const wanted = first + k * step;
			const at = wanted < low ? low : wanted > high ? high : wanted;
			const i = Math.floor(at);
			window[k] = trace.at(i) + (trace.at(i + 1) - trace.at(i)) * (at - i);
		}
		return window;
	}

	#blend(shape: Shape): void {
		this.#copyBeat(shape.shift, this.#beat);
		shape.count++;
		shape.share += SHARE_GAIN;
		shape.lastBeat = this.#beats;
		const gain = Math.max(LEARNING_GAIN, 1 / shape.count);
		for (let i = 0; i < POINTS; i++) shape.points[i]! += gain * (this.#beat[i]! - shape.points[i]!);
		normalise(shape.points);
	}

	#add(): void {
		const points = new Float64Array(POINTS);
		this.#copyBeat(0, points);
		if (this.#shapes.length === MAX_SHAPES) this.#evict();
		this.#shapes.push({
			points,
			count: 1,
			lastBeat: this.#beats,
			share: SHARE_GAIN,
			correlation: 0,
			shift: 0,
		});
	}

	#evict(): void {
		const worth = (shape: Shape): number =>
			Math.min(shape.count, COUNT_CAP) - (this.#beats - shape.lastBeat) / STALE_BEATS;
		let least = 0;
		for (let i = 1; i < this.#shapes.length; i++) {
			if (worth(this.#shapes[i]!) < worth(this.#shapes[least]!)) least = i;
		}
		this.#shapes.splice(least, 1);
	}

	#copyBeat(shift: number, out: Float64Array): void {
		for (let k = 0; k < POINTS; k++) out[k] = this.#window[MAX_SHIFT + shift + k]!;
		normalise(out);
	}
}

/** Returns the product of a template and the points starting at `from`. A template has neither mean nor slope, so theirs do not affect it. */
function product(x: Float64Array, from: number, template: Float64Array): number {
	let sum = 0;
	// Adding three products at a time lets the CPU compute them in parallel. POINTS is a multiple of three.
	for (let k = 0, at = from; k < POINTS; k += 3, at += 3)
		sum += x[at]! * template[k]! + x[at + 1]! * template[k + 1]! + x[at + 2]! * template[k + 2]!;
	return sum;
}

const scratchLengths = new Float64Array(2 * ALIGN_SHIFT + 1);

/** Returns the length of the points at each offset, without their mean and slope. The next call overwrites the result. */
function detrendedLengths(x: Float64Array): Float64Array {
	// Subtracting one point keeps a large offset from causing rounding errors.
	const level = x[x.length >> 1]!;
	let sum = 0;
	let moment = 0;
	let added = 0;
	let removed = 0;
	for (let i = 0, from = 1 - POINTS; i < x.length; i++, from++) {
		const value = x[i]! - level;
		const old = from > 0 ? x[from - 1]! - level : 0;
		moment += MIDDLE * (value + old) + old - sum;
		sum += value - old;
		added += value * value;
		removed += old * old;
		if (from < 0) continue;
		const rest = added - removed - (sum * sum) / POINTS - (moment * moment) / SPREAD;
		scratchLengths[from] = rest > ROUNDING * added ? Math.sqrt(rest) : 0;
	}
	return scratchLengths;
}

/** Removes the mean and the slope (baseline drift), then scales to unit length. */
function normalise(x: Float64Array): void {
	const length = detrendedLengths(x)[0]!;
	const scale = length > 0 ? 1 / length : 0;
	let mean = 0;
	let slope = 0;
	for (let i = 0; i < POINTS; i++) {
		mean += x[i]!;
		slope += x[i]! * (i - MIDDLE);
	}
	mean /= POINTS;
	slope /= SPREAD;
	for (let i = 0; i < POINTS; i++) x[i] = (x[i]! - mean - slope * (i - MIDDLE)) * scale;
}
