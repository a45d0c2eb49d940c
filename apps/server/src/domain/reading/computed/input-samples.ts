import type { SamplePage } from "@sensocto/formats";
import { partitionPoint } from "@sensocto/protocol";
import { ALL_TIME, type PageSize, type Signal, type TimeRange } from "../signal.ts";
import { lastSampleTime } from "./last-sample.ts";

/**
 * Reads the samples of a formula's input. It can hold one page, from which a short plot and its two neighbours are then
 * computed. Each of them needs nearly the same look-back.
 */
export class InputSamples {
	readonly #signal: Signal;
	/** The page has every readable sample of the range. */
	#held: (TimeRange & { readonly page: SamplePage }) | undefined;

	constructor(signal: Signal) {
		this.#signal = signal;
	}

	/** The end of the range that is held, in ms. */
	get heldUntil(): number {
		return this.#held?.to ?? Number.NEGATIVE_INFINITY;
	}

	/** Holds the samples of a range, if they form one page. */
	async hold(range: TimeRange, samples: number): Promise<void> {
		const pages = this.#signal.pages(range, { samples });
		const { value: page } = await pages.next();
		if (page !== undefined && (await pages.next()).done) this.#held = { ...range, page };
		await pages.return(undefined);
	}

	/** Like {@link Signal.pages}. */
	async *pages({ from, to }: TimeRange, size: PageSize): AsyncGenerator<SamplePage> {
		const held = this.#held;
		if (held === undefined || from < held.from || to > held.to)
			return yield* this.#signal.pages({ from, to }, size);
		const { times, values } = held.page;
		const stride = values.length / times.length;
		const [start, end] = [indexAt(times, from), indexAt(times, to + 1)];
		if (end > start)
			yield { times: times.slice(start, end), values: values.slice(start * stride, end * stride) };
	}

	/** Returns the time of the last sample up to a time, to within a millisecond. */
	async lastTime(to: number): Promise<number | undefined> {
		const times = this.#held?.page.times ?? new Float64Array();
		const next = indexAt(times, to + 1);
		if (next > 0 && next < times.length) return Math.floor(times[next - 1]!);
		return lastSampleTime(this.#signal, { from: ALL_TIME.from, to });
	}
}

const indexAt = (times: Float64Array, ms: number): number =>
	partitionPoint(times.length, (index) => times[index]! < ms);
