import { type JsonValue, unitSymbol } from "@sensocto/protocol";
import type { ExportedSignal, SamplePage } from "../writing/exported-signals.ts";
import { typeOf } from "../writing/json-values.ts";

/** The rows of an aligned table. Step `n` starts at `n * everyMs` ms since 1970. */
export interface Steps {
	readonly everyMs: number;
	readonly first: number;
	readonly last: number;
	/** A sample before this time can only hold into a step, and does not count as one of its samples. */
	readonly fromMs: number;
}

/** Returns the time in ms from which a sample no longer fills the steps that have none. */
export type HoldsUntil = (sampleMs: number) => number;

const PAGE_STEPS = 2_048;

/** Whether a signal's values are states or texts, which have no mean. Some are stored as numbers. */
export function isState(signal: Omit<ExportedSignal, "read">): boolean {
	return signal.precision === "json" || ["event", "text"].includes(typeOf(signal).tile);
}

/** The samples of one step. */
interface Step<Value> {
	/** Adds a sample, and remembers it as the latest one. */
	add(page: SamplePage, index: number): void;
	/** Appends the result of the added samples. */
	result(out: Value[]): void;
	/** Appends the latest sample. */
	latest(out: Value[]): void;
	unknown(out: Value[]): void;
	clear(): void;
}

/** Half a turn, by the unit of an angle. */
const HALF_TURN = new Map([
	["°", 180],
	["rad", Math.PI],
]);

/** Returns how far a field's values may be apart to have a mean. The mean of 350° and 10° is not 180°. */
function maxSpreadOf(signal: ExportedSignal, field: number): number {
	if (isState(signal) || typeOf(signal).fields[field]?.states !== undefined) return 0;
	const unit = signal.fields[field]?.unit ?? signal.unit ?? "";
	return HALF_TURN.get(unitSymbol(unit)) ?? Number.POSITIVE_INFINITY;
}

/** The mean of each field's known values, or the last value if they have no mean. */
class Means implements Step<number> {
	readonly #sums: Float64Array;
	readonly #counts: Float64Array;
	readonly #latest: Float64Array;
	readonly #lowest: Float64Array;
	readonly #highest: Float64Array;
	readonly #maxSpreads: Float64Array;
	readonly #round: (value: number) => number;

	constructor(signal: ExportedSignal) {
		const { fields, precision } = signal;
		const stride = Math.max(1, fields.length);
		this.#sums = new Float64Array(stride);
		this.#counts = new Float64Array(stride);
		this.#latest = new Float64Array(stride);
		this.#lowest = new Float64Array(stride);
		this.#highest = new Float64Array(stride);
		this.#maxSpreads = this.#sums.map((_, field) => maxSpreadOf(signal, field));
		this.#round = precision === 32 ? Math.fround : Number;
		this.clear();
	}

	add({ values }: SamplePage, index: number): void {
		const stride = this.#sums.length;
		for (let field = 0; field < stride; field++) {
			const value = values[index * stride + field] as number;
			this.#latest[field] = value;
			if (Number.isNaN(value)) continue;
			this.#lowest[field] = Math.min(this.#lowest[field]!, value);
			this.#highest[field] = Math.max(this.#highest[field]!, value);
			this.#sums[field]! += value;
			this.#counts[field]!++;
		}
	}

	result(out: number[]): void {
		for (const [field, sum] of this.#sums.entries()) {
			const hasNoMean = this.#highest[field]! - this.#lowest[field]! > this.#maxSpreads[field]!;
			out.push(hasNoMean ? this.#latest[field]! : this.#round(sum / this.#counts[field]!));
		}
	}

	latest(out: number[]): void {
		out.push(...this.#latest);
	}

	unknown(out: number[]): void {
		for (let field = 0; field < this.#sums.length; field++) out.push(Number.NaN);
	}

	clear(): void {
		this.#sums.fill(0);
		this.#counts.fill(0);
		this.#lowest.fill(Number.POSITIVE_INFINITY);
		this.#highest.fill(Number.NEGATIVE_INFINITY);
	}
}

/** The last state or text. */
class LastValue implements Step<JsonValue> {
	#latest: JsonValue = null;

	add({ values }: SamplePage, index: number): void {
		this.#latest = values[index] as JsonValue;
	}

	result(out: JsonValue[]): void {
		out.push(this.#latest);
	}

	latest(out: JsonValue[]): void {
		out.push(this.#latest);
	}

	unknown(out: JsonValue[]): void {
		out.push(null);
	}

	clear(): void {}
}

/**
 * Resamples a signal to exactly one sample per step, at the step's start.
 *
 * A number is the mean of the step's known samples, and any other value is the last one. A step without samples has the
 * last earlier sample if that still holds, and is otherwise unknown.
 *
 * @param signal May start before the first step, and must end with the last.
 */
export function inSteps(signal: ExportedSignal, steps: Steps, holdsUntil: HoldsUntil): ExportedSignal {
	return { ...signal, rateHz: 1_000 / steps.everyMs, read: () => readSteps(signal, steps, holdsUntil) };
}

async function* readSteps(
	signal: ExportedSignal,
	{ everyMs, first, fromMs, last }: Steps,
	holdsUntil: HoldsUntil,
): AsyncGenerator<SamplePage> {
	const isJson = signal.precision === "json";
	const step: Step<JsonValue> = isJson ? new LastValue() : new Means(signal);
	let current = first;
	let hasSamples = false;
	let heldUntil = Number.NEGATIVE_INFINITY;
	let latestMs = Number.NEGATIVE_INFINITY;
	let times: number[] = [];
	let values: JsonValue[] = [];

	function takePage(): SamplePage {
		const page = {
			times: Float64Array.from(times),
			values: isJson ? values : Float64Array.from(values as number[]),
		};
		times = [];
		values = [];
		return page;
	}

	function* closeStepsBefore(end: number): Generator<SamplePage> {
		if (Number.isFinite(latestMs)) heldUntil = holdsUntil(latestMs);
		for (; current < end; current++) {
			const startMs = current * everyMs;
			times.push(startMs);
			if (hasSamples) step.result(values);
			else if (Math.max(startMs, fromMs) < heldUntil) step.latest(values);
			else step.unknown(values);
			step.clear();
			hasSamples = false;
			if (times.length === PAGE_STEPS) yield takePage();
		}
	}

	for await (const page of signal.read())
		for (let index = 0; index < page.times.length; index++) {
			const time = page.times[index]!;
			const own = Math.floor(time / everyMs);
			if (own > last) break;
			if (own > current) for (const full of closeStepsBefore(own)) yield full;
			step.add(page, index);
			latestMs = time;
			if (time >= fromMs) hasSamples = true;
			else step.clear();
		}
	yield* closeStepsBefore(last + 1);
	if (times.length > 0) yield takePage();
}
