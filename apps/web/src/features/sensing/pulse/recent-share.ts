/** Adds up periods, such as beats or gaps, to the share of the recent time that they cover. All times are in ms. */
export class RecentShare {
	readonly #spanMs: number;
	#periods: { readonly from: number; readonly to: number }[] = [];
	#since = 0;

	constructor(spanMs: number) {
		this.#spanMs = spanMs;
	}

	/** Ignores the time before `since`. */
	restart(since: number): void {
		this.#since = since;
	}

	add(from: number, to: number): void {
		this.#periods = [...this.#periods.filter((each) => each.to > to - this.#spanMs), { from, to }];
	}

	/** Returns the covered share of the span that ends at `end`, from 0 to 1. */
	at(end: number): number {
		const start = Math.max(this.#since, end - this.#spanMs);
		let coveredMs = 0;
		for (const { from, to } of this.#periods)
			coveredMs += Math.max(0, Math.min(to, end) - Math.max(from, start));
		return end > start ? coveredMs / (end - start) : 0;
	}
}
