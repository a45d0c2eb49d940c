import type { Evaluation } from "./evaluation.ts";
import type { Formula } from "./formula.ts";
import type { Block, Samples, TimeRange } from "./samples.ts";

/** The stored samples of an input. */
export interface InputSource {
	/** Pages in ascending time. */
	readonly pages: AsyncIterable<Samples> | Iterable<Samples>;
	/** The times that the reader may not read. */
	readonly hidden?: Iterable<TimeRange>;
}

interface Reader {
	readonly name: string;
	readonly pages: AsyncIterator<Samples> | Iterator<Samples>;
	/** The time up to which all samples are pushed. */
	completeMs: number;
}

/**
 * Yields a formula's results in a range. It reads the next page of the input that is furthest behind, so it holds about
 * one page of each. It closes all sources when it ends, fails or is stopped. No block is empty, and the next one
 * overwrites its arrays.
 *
 * @param open opens an input for a range, which includes the look-back
 * @param pause is awaited with the steps of each computed block, also in the look-back. It can let other work run, or throw to stop.
 * @param evaluation a new evaluation of the formula, with which the caller can continue after the range
 * @throws FormulaError if the samples are so dense that a window exceeds its limit
 * @example
 * const open = (name, range) => ({ pages: signals.get(name).pages(range) });
 * for await (const { times, values } of readFormula(formula, { from, until }, open)) write(times, values);
 */
export async function* readFormula(
	formula: Formula,
	{ from, until }: TimeRange,
	open: (name: string, range: TimeRange) => InputSource | Promise<InputSource>,
	pause?: (steps: number) => Promise<void> | void,
	evaluation: Evaluation = formula.start(from),
): AsyncGenerator<Block, void, void> {
	const readers: Reader[] = [];
	try {
		for (const { name } of formula.inputs) {
			const { hidden = [], pages } = await open(name, { from: from - formula.lookBackMs(name), until });
			readers.push({ name, pages: iteratorOf(pages), completeMs: Number.NEGATIVE_INFINITY });
			for (const range of hidden) evaluation.hide(name, range);
		}
		for (let behind = furthestBehind(readers); behind.completeMs < until;) {
			const page = await behind.pages.next();
			if (!page.done) evaluation.push(behind.name, page.value);
			behind.completeMs = page.done ? until : Math.max(behind.completeMs, lastTimeOf(page.value));
			behind = furthestBehind(readers);
			for (const block of evaluation.advance(Math.min(behind.completeMs, until))) {
				const count = block.times.at(-1) === until ? block.times.length - 1 : block.times.length;
				if (count > 0)
					yield { times: block.times.subarray(0, count), values: block.values.subarray(0, count) };
				await pause?.(evaluation.blockSteps);
			}
		}
	} finally {
		await Promise.all(readers.map(async ({ pages }) => pages.return?.()));
	}
}

const iteratorOf = (pages: InputSource["pages"]): Reader["pages"] =>
	Symbol.asyncIterator in pages ? pages[Symbol.asyncIterator]() : pages[Symbol.iterator]();

const lastTimeOf = ({ times }: Samples): number => times[times.length - 1] ?? Number.NEGATIVE_INFINITY;

const furthestBehind = (readers: readonly Reader[]): Reader =>
	readers.reduce((behind, reader) => (reader.completeMs < behind.completeMs ? reader : behind));
