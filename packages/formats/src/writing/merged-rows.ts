import type { ExportedSignal, SamplePage } from "./exported-signals.ts";
import { type NumberPage, TextBytes } from "./text-bytes.ts";

/** A read position in a signal's samples. */
export interface Cursor {
	readonly signal: ExportedSignal;
	readonly page: SamplePage;
	/** Index of the sample in the page. */
	readonly index: number;
}

/**
 * Appends the row of one timestamp. The cursors are those at that time, in the order of the signals. For a single
 * scalar signal, {@link TextBytes.repeatRow} derives further rows from this one.
 */
export type WriteRow = (out: TextBytes, time: number, cursors: readonly Cursor[]) => void;

/** Steps through a signal's pages. Its time is infinite after the last sample. */
export class Position implements Cursor {
	readonly signal: ExportedSignal;
	readonly #pages: AsyncIterator<SamplePage>;
	page: SamplePage = { times: new Float64Array(0), values: [] };
	index = 0;
	time = Number.POSITIVE_INFINITY;
	#hasEnded = false;

	constructor(signal: ExportedSignal) {
		this.signal = signal;
		this.#pages = signal.read()[Symbol.asyncIterator]();
	}

	/** Whether the page has no further sample. Call {@link turn} then. */
	get needsPage(): boolean {
		return this.index >= this.page.times.length && !this.#hasEnded;
	}

	moveTo(index: number): void {
		this.index = index;
		if (!this.needsPage) this.time = this.page.times[this.index]!;
	}

	/** Loads the next non-empty page, if there is one. */
	async turn(): Promise<void> {
		do {
			const next = await this.#pages.next();
			if (next.done === true) {
				this.time = Number.POSITIVE_INFINITY;
				this.#hasEnded = true;
				return;
			}
			this.page = next.value;
		} while (this.page.times.length === 0);
		this.index = 0;
		this.time = this.page.times[0]!;
	}

	async close(): Promise<void> {
		await this.#pages.return?.();
	}
}

/** Merges the samples of several signals in time order. Yields `head` and the rows in chunks of UTF-8. */
export async function* mergeRows(
	head: string,
	signals: readonly ExportedSignal[],
	writeRow: WriteRow,
): AsyncGenerator<Uint8Array> {
	const all = signals.map((signal) => new Position(signal));
	const out = new TextBytes();
	out.text(head);
	try {
		for (let hasMore = true; hasMore;) {
			for (const position of all) if (position.needsPage) await position.turn();
			hasMore = writeRows(out, all, writeRow);
			const chunk = out.take();
			if (chunk.length > 0) yield chunk;
		}
	} finally {
		for (const position of all) await position.close();
	}
}

/** Appends rows until a chunk is full or a page has ended. Returns false after the last row. */
function writeRows(out: TextBytes, all: readonly Position[], writeRow: WriteRow): boolean {
	const isRepeatable = all.length === 1 && isScalar(all[0]!.signal);
	for (let needsPage = false; !needsPage && !out.isFull;) {
		let time = Number.POSITIVE_INFINITY;
		for (const position of all) if (position.time < time) time = position.time;
		if (time === Number.POSITIVE_INFINITY) return false;
		const same = all.length === 1 ? all : positionsAt(all, time);
		out.startRow();
		writeRow(out, time, same);
		for (const position of same) {
			const { index, page, signal } = position;
			position.moveTo(
				isRepeatable ? out.repeatRow(page as NumberPage, index + 1, signal.precision) : index + 1,
			);
			needsPage ||= position.needsPage;
		}
	}
	return true;
}

function positionsAt(all: readonly Position[], time: number): Position[] {
	return all.filter((position) => position.time === time);
}

function isScalar({ fields, precision }: ExportedSignal): boolean {
	return precision !== "json" && fields.length === 0;
}
