import type { SamplePage } from "@sensocto/formats";
import type { TimeRange as HalfOpenRange, InputSource, Samples } from "@sensocto/formulas";
import { readNumber, readSwitch } from "@sensocto/protocol";
import { subtractRanges } from "../../../policy/grants.ts";
import { fieldIndex, type Signal, type SignalDescription, type TimeRange, typeOfSignal } from "../signal.ts";

/** Each page costs five queries, and also reads the preceding minute. */
export const INPUT_PAGE_SAMPLES = 200_000;

const EVER: TimeRange = { from: Number.NEGATIVE_INFINITY, to: Number.POSITIVE_INFINITY };

/** An opened signal as an input of a formula. */
export interface ComputedInput {
	readonly signal: Signal;
	/** A field of a vector. Default: the first. */
	readonly field?: string | null | undefined;
	/** Time of the result's clock minus time of the signal's clock, in ms. It is rounded to whole ms. Default: 0. */
	readonly offsetMs?: number | null | undefined;
}

/** The samples of one field as numbers, on the clock of the results. */
export interface FieldSource extends InputSource {
	readonly pages: AsyncIterable<Samples>;
	readonly hidden: readonly HalfOpenRange[];
}

/** Opens an input for the engine, for a range on the clock of the results. */
export function inputSource(input: ComputedInput, range: HalfOpenRange): FieldSource {
	return fieldSources(input, [input.field ?? undefined], range, INPUT_PAGE_SAMPLES)[0]!;
}

/** Opens several fields of an input, which share each page. They must be read at the same pace. */
export function fieldSources(
	input: ComputedInput,
	fields: readonly (string | undefined)[],
	{ from, until }: HalfOpenRange,
	pageSamples: number,
): FieldSource[] {
	const { signal } = input;
	const offsetMs = offsetOf(input);
	const range = onInputClock(input, { from: Math.floor(from), to: Math.ceil(until) - 1 });
	const hidden = subtractRanges([EVER], readableOf(input))
		.filter((each) => Number.isFinite(each.from) || Number.isFinite(each.to))
		.map((each) => ({ from: each.from, until: each.to + 1 }));
	const pages = signal.pages(range, { samples: pageSamples });
	const queues = fields.map((): Promise<IteratorResult<SamplePage>>[] => []);
	const nextPage = async (queue: (typeof queues)[number]): Promise<SamplePage | undefined> => {
		if (queue.length === 0) {
			const page = pages.next();
			for (const each of queues) each.push(page);
		}
		return (await queue.shift()!).value;
	};
	async function* read(column: number): AsyncGenerator<Samples> {
		const index = fieldIndex(fieldNamesOf(await signal.describe()), fields[column]);
		const queue = queues[column]!;
		for (let page = await nextPage(queue); page !== undefined; page = await nextPage(queue)) {
			const times = offsetMs === 0 ? page.times : page.times.map((time) => time + offsetMs);
			yield { times, values: numbersOf(page, index) };
		}
	}
	return fields.map((_, column) => ({ hidden, pages: read(column) }));
}

/** Returns the names of the numbers in each sample. A signal that is no vector has one. */
export function fieldNamesOf(description: SignalDescription): string[] {
	if (description.fields.length > 0) return description.fields.map(({ name }) => name);
	return [typeOfSignal(description).fields[0]?.name ?? "value"];
}

export const offsetOf = ({ offsetMs }: ComputedInput): number => Math.round(offsetMs ?? 0);

/** Converts a range from the clock of the results to that of an input. */
export const onInputClock = (input: ComputedInput, range: TimeRange): TimeRange =>
	shifted(range, -offsetOf(input));

/** Converts a range from the clock of an input to that of the results. */
export const onResultClock = (input: ComputedInput, range: TimeRange): TimeRange =>
	shifted(range, offsetOf(input));

/** Returns the readable times of an input on the clock of the results. */
export const readableOf = (input: ComputedInput): TimeRange[] =>
	input.signal.readable.map((range) => onResultClock(input, range));

const shifted = ({ from, to }: TimeRange, ms: number): TimeRange => ({ from: from + ms, to: to + ms });

function numbersOf({ times, values }: SamplePage, index: number): Float64Array {
	if (!(values instanceof Float64Array)) return Float64Array.from(values, numberOf);
	const stride = values.length / times.length;
	if (stride === 1) return values;
	const numbers = new Float64Array(times.length);
	for (let row = 0; row < numbers.length; row++) numbers[row] = values[row * stride + index]!;
	return numbers;
}

/** On and open count as 1, and off and closed as 0. Any other text is unknown. */
export function numberOf(value: unknown): number {
	const state = readSwitch(value);
	if (state === undefined) return readNumber(value) ?? Number.NaN;
	return state === "on" || state === "open" ? 1 : 0;
}
