import { BoundedMap } from "@sensocto/protocol";
import type { HistoryReader } from "./history-reader.ts";
import { readRevisions } from "./revisions.ts";
import type { StoredSignal } from "./stored-signals.ts";

const MAX_ENTRIES = 2_000;

/** A result that depends only on the samples from a time on. */
export interface TailResult<Result> {
	/** In ms. */
	readonly from: number;
	readonly result: Result;
}

/**
 * Caches results that are computed from the latest samples of a series. Each use compares the revisions of their hours in
 * the database, so an edit or a new sample on any node invalidates them without a message.
 */
export class TailCache {
	readonly #reader: Pick<HistoryReader, "query">;
	readonly #entries = new BoundedMap<string, TailResult<unknown> & { revision?: string }>(MAX_ENTRIES);

	constructor(reader: Pick<HistoryReader, "query">) {
		this.#reader = reader;
	}

	/**
	 * @param key Identifies the computation, and everything but the samples on which it depends.
	 * @param to The time in ms after which it reads no samples.
	 */
	async get<Result>(
		{ sensor_id, series_id: seriesId }: StoredSignal,
		key: string,
		to: number,
		compute: () => Promise<TailResult<Result>>,
	): Promise<Result> {
		const id = `${seriesId} ${key}`;
		const known = this.#entries.get(id);
		const ranges = known && [{ seriesId, to, from: known.from }];
		const revision =
			ranges &&
			JSON.stringify(await this.#reader.query(sensor_id, (client) => readRevisions(client, ranges)));
		if (known && revision === known.revision) return known.result as Result;
		const found = await compute();
		// A revision must be read before the samples, so the first computation only finds out which hours matter.
		this.#entries.set(id, revision && found.from === known?.from ? { ...found, revision } : found);
		return found.result;
	}
}
