import type { SamplePage } from "@sensocto/formats";
import type { Scope } from "@sensocto/supervision";

/** A page of samples with its loop round, counted from 0. */
export interface TapePage extends SamplePage {
	readonly round: number;
}

/** Yields a signal's pages for every round. A recording that fits on one page is read only once. */
export async function* roundsOf(
	read: () => AsyncGenerator<SamplePage>,
	isLoop: boolean,
): AsyncGenerator<TapePage> {
	for (let round = 0; ; round++) {
		let count = 0;
		let last: SamplePage | undefined;
		for await (const page of read()) {
			yield { ...page, round };
			count++;
			last = page;
		}
		if (!isLoop || last === undefined) return;
		while (count === 1) yield { ...last, round: ++round };
	}
}

/**
 * Delivers stored samples when they are due.
 *
 * Invariant: at most two pages are in memory, the current one and the next one, which is prefetched.
 */
export class SampleTape {
	readonly #pages: AsyncGenerator<TapePage>;
	readonly #run: Scope["run"];
	#page: TapePage | null = null;
	#at = 0;
	#next: TapePage | null = null;
	#isRead = false;

	constructor(pages: AsyncGenerator<TapePage>, run: Scope["run"]) {
		this.#pages = pages;
		this.#run = run;
		this.#readOn();
	}

	/** Whether all samples have been delivered. */
	get isOver(): boolean {
		return this.#isRead && this.#page === null && this.#next === null;
	}

	/**
	 * Delivers the samples that are due by `now`, in order. Samples that are not read yet are delivered later, with
	 * their original due time.
	 *
	 * @param timeOf Returns the live time of a recorded instant, in ms.
	 * @param visit Receives a sample. Returns false to stop for now.
	 */
	take(
		now: number,
		timeOf: (round: number, recorded: number) => number,
		visit: (time: number, page: TapePage, index: number) => boolean,
	): void {
		for (let page = this.#page ?? this.#nextPage(); page !== null; page = this.#nextPage()) {
			const { round, times } = page;
			while (this.#at < times.length) {
				const time = timeOf(round, times[this.#at]!);
				if (time > now || !visit(time, page, this.#at++)) return;
			}
		}
	}

	/** Stops reading. */
	close(): void {
		this.#run(this.#pages.return(undefined));
	}

	#nextPage(): TapePage | null {
		this.#page = this.#next;
		this.#next = null;
		this.#at = 0;
		if (this.#page !== null) this.#readOn();
		return this.#page;
	}

	#readOn(): void {
		this.#run(
			this.#pages.next().then(({ done, value }) => {
				if (done === true) this.#isRead = true;
				else this.#next = value;
			}),
		);
	}
}
