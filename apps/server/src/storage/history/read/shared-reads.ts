import type { HistoryQuery, HistoryResponse } from "./history-reader.ts";

interface Reading {
	readonly query: HistoryQuery;
	readonly answer: Promise<HistoryResponse | undefined>;
}

/**
 * Coalesces concurrent history queries into one read.
 *
 * 1. Queries for the same range get the same response.
 * 2. When a hundred users open a signal, their ranges end moments apart. If the ranges differ by less than the width of
 *    one point, they share a decimated response. An undecimated response is not shared, but it is cheap to read.
 */
export class SharedReads {
	readonly #read: (query: HistoryQuery) => Promise<HistoryResponse | undefined>;
	readonly #inFlight = new Map<string, Reading[]>();

	/** @param read performs a read when no read in progress can be shared */
	constructor(read: (query: HistoryQuery) => Promise<HistoryResponse | undefined>) {
		this.#read = read;
	}

	async read(query: HistoryQuery): Promise<HistoryResponse | undefined> {
		const key = JSON.stringify([query.sensorId, query.attributeId, query.maxPoints, query.keepsExtremes]);
		const readings = this.#inFlight.get(key) ?? [];
		const same = readings.find((reading) => isSame(reading.query, query));
		if (same) return same.answer;
		const near = readings.find((reading) => isNear(reading.query, query));
		if (near) {
			const answer = await near.answer;
			if (answer?.decimated) return within(answer, query);
		}
		return this.#begin(key, query);
	}

	#begin(key: string, query: HistoryQuery): Promise<HistoryResponse | undefined> {
		const answer = this.#read(query).finally(() => {
			const others = this.#inFlight.get(key)?.filter((reading) => reading.answer !== answer) ?? [];
			if (others.length > 0) this.#inFlight.set(key, others);
			else this.#inFlight.delete(key);
		});
		this.#inFlight.set(key, [...(this.#inFlight.get(key) ?? []), { query, answer }]);
		return answer;
	}
}

function isSame(one: HistoryQuery, other: HistoryQuery): boolean {
	return one.fromMs === other.fromMs && one.toMs === other.toMs;
}

function isNear(one: HistoryQuery, other: HistoryQuery): boolean {
	const pointMs = (other.toMs - other.fromMs) / other.maxPoints;
	return Math.abs(one.fromMs - other.fromMs) < pointMs && Math.abs(one.toMs - other.toMs) < pointMs;
}

/** Crops a response to the range of another query. */
function within(answer: HistoryResponse, { fromMs, toMs }: HistoryQuery): HistoryResponse {
	const { dt, fields, t0, v } = answer;
	const width = Math.max(1, fields.length);
	const first = dt.findIndex((ms) => t0 + ms >= fromMs);
	const last = dt.findLastIndex((ms) => t0 + ms <= toMs);
	if (first === -1 || last < first) return { ...answer, from: fromMs, to: toMs, dt: [], v: [] };
	return {
		...answer,
		from: fromMs,
		to: toMs,
		dt: dt.slice(first, last + 1),
		v: v.slice(first * width, (last + 1) * width),
	};
}
