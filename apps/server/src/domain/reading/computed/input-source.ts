import type { SamplePage } from "@sensocto/formats";
import type { Block, TimeRange as HalfOpenRange, InputSource } from "@sensocto/formulas";
import { readNumber, readSwitch } from "@sensocto/protocol";
import { subtractRanges } from "../../../policy/grants.ts";
import { fieldIndex, type Signal, type SignalDescription, type TimeRange, typeOfSignal } from "../signal.ts";

/** Each page costs four queries. */
export const INPUT_PAGE_SAMPLES = 200_000;

const EVER: TimeRange = { from: Number.NEGATIVE_INFINITY, to: Number.POSITIVE_INFINITY };

/** An opened signal as an input of a formula. All inputs and the results have the same clock. */
export interface ComputedInput {
	readonly signal: Signal;
	/** A field of a vector. Default: the first. */
	readonly field?: string | null | undefined;
	/** Set if the maximum gap, or the rate, is only a proposal. Each run of samples then gets its own. */
	readonly followsGap?: boolean | undefined;
	readonly followsRate?: boolean | undefined;
}

/** The samples of one field as numbers. */
export interface FieldSource extends InputSource {
	readonly pages: AsyncIterable<Block>;
	readonly hidden: readonly HalfOpenRange[];
}

/** Opens an input for the engine. */
export function inputSource(input: ComputedInput, range: HalfOpenRange): FieldSource {
	return fieldSources(input, [input.field ?? undefined], range, INPUT_PAGE_SAMPLES)[0]!;
}

/** Opens several fields of an input, which share each page. They must be read at the same pace. A page is valid until the next. */
export function fieldSources(
	input: ComputedInput,
	fields: readonly (string | undefined)[],
	{ from, until }: HalfOpenRange,
	pageSamples: number,
	samples: Pick<Signal, "pages"> = input.signal,
): FieldSource[] {
	const { signal } = input;
	const range = { from: Math.floor(from), to: Math.ceil(until) - 1 };
	const hidden = subtractRanges([EVER], signal.readable)
		.filter((each) => Number.isFinite(each.from) || Number.isFinite(each.to))
		.map((each) => ({ from: each.from, until: each.to + 1 }));
	const pages = samples.pages(range, { samples: pageSamples, isBorrowed: fields.length === 1 });
	const queues = fields.map((): Promise<IteratorResult<SamplePage>>[] => []);
	const nextPage = async (queue: (typeof queues)[number]): Promise<SamplePage | undefined> => {
		if (queue.length === 0) {
			const page = pages.next();
			for (const each of queues) each.push(page);
		}
		return (await queue.shift()!).value;
	};
	async function* read(column: number): AsyncGenerator<Block> {
		const index = fieldIndex(fieldNamesOf(await signal.describe()), fields[column]);
		const queue = queues[column]!;
		for (let page = await nextPage(queue); page !== undefined; page = await nextPage(queue))
			yield { times: page.times, values: numbersOf(page, index) };
	}
	return fields.map((_, column) => ({ hidden, pages: read(column) }));
}

/** Returns the names of the numbers in each sample. A signal that is no vector has one. */
export function fieldNamesOf(description: SignalDescription): string[] {
	if (description.fields.length > 0) return description.fields.map(({ name }) => name);
	return [typeOfSignal(description).fields[0]?.name ?? "value"];
}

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
