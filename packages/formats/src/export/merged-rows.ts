import type { ExportedSignal, SamplePage } from "./exported-signals.ts";

/** A read position in a signal's samples. */
export interface Cursor {
	readonly signal: ExportedSignal;
	readonly page: SamplePage;
	/** Index of the sample in the page. */
	readonly index: number;
}

/** Number of characters between flushes. A row can hold one value or hundreds. */
const FLUSH_LENGTH = 65_536;

class Position implements Cursor {
	readonly signal: ExportedSignal;
	readonly #pages: AsyncIterator<SamplePage>;
	page: SamplePage = { times: new Float64Array(0), values: [] };
	index = 0;
	time = Number.POSITIVE_INFINITY;

	constructor(signal: ExportedSignal) {
		this.signal = signal;
		this.#pages = signal.read()[Symbol.asyncIterator]();
	}

	/** Loads the next non-empty page. Returns false if there is none. */
	async turn(): Promise<boolean> {
		do {
			const next = await this.#pages.next();
			if (next.done === true) {
				this.time = Number.POSITIVE_INFINITY;
				return false;
			}
			this.page = next.value;
		} while (this.page.times.length === 0);
		this.index = 0;
		this.time = this.page.times[0]!;
		return true;
	}

	async close(): Promise<void> {
		await this.#pages.return?.();
	}
}

/**
 * Merges the samples of several signals in time order.
 *
 * Calls `row` once per timestamp with the cursors at that time, in the order of the signals. Yields the returned
 * text every FLUSH_LENGTH characters, before reading another page, and at the end.
 */
export async function* mergeRows(
	signals: readonly ExportedSignal[],
	row: (time: number, cursors: readonly Cursor[]) => string,
): AsyncGenerator<string> {
	const all = signals.map((signal) => new Position(signal));
	try {
		for (const position of all) await position.turn();
		let text = "";
		const flush = (): string => {
			const rows = text;
			text = "";
			return rows;
		};
		for (;;) {
			let time = Number.POSITIVE_INFINITY;
			for (const position of all) if (position.time < time) time = position.time;
			if (time === Number.POSITIVE_INFINITY) break;
			const same = all.length === 1 ? all : all.filter((position) => position.time === time);
			text += row(time, same);
			if (text.length >= FLUSH_LENGTH) yield flush();
			for (const position of same) {
				position.index++;
				if (position.index < position.page.times.length) position.time = position.page.times[position.index]!;
				else {
					yield flush();
					await position.turn();
				}
			}
		}
		yield flush();
	} finally {
		for (const position of all) await position.close();
	}
}
