import type { SynchronyKind } from "@sensocto/protocol";
import { readHistory } from "../../api/history-api.ts";
import { TREND_MS, type TrendPoint } from "./index-trend.ts";

/** Under these names the index is kept in the history. */
const ATTRIBUTES: Readonly<Record<SynchronyKind, string>> = {
	respiration: "breathing_sync",
	"heart rate": "hrv_sync",
};

/** History is read anew whenever the instant has moved on by this much, ms. */
const STEP_MS = 10_000;

/** Where the history has a group's index. */
export interface IndexSeries {
	readonly sensorId: string;
	readonly attributeId: string;
}

/** The series of a room's index, or of the lobby's. */
export function indexSeries(kind: SynchronyKind, roomId: string | undefined): IndexSeries {
	return { sensorId: `sync:${roomId ?? "lobby"}`, attributeId: ATTRIBUTES[kind] };
}

/** A group's stored index around an instant of the past; to be made while a component is set up. */
export class StoredIndex {
	#points = $state.raw<readonly TrendPoint[]>([]);

	/** @param at server time in ms; undefined while nothing is wanted. */
	constructor(series: () => IndexSeries, at: () => number | undefined) {
		const step = $derived.by(() => {
			const ms = at();
			return ms === undefined ? undefined : Math.floor(ms / STEP_MS) * STEP_MS;
		});
		$effect(() => {
			if (step === undefined) {
				this.#points = [];
				return;
			}
			const reading = new AbortController();
			const { signal } = reading;
			readHistory({
				...series(),
				fromMs: step - TREND_MS,
				toMs: step + TREND_MS,
				maxPoints: 2_000,
				signal,
			}).then(
				({ dt, t0, v }) => {
					this.#points = dt.map((ms, n) => ({ at: t0 + ms, index: typeof v[n] === "number" ? v[n] : null }));
				},
				// A group that nobody compared has no series; a lost connection is reported by the page itself.
				() => {},
			);
			return () => reading.abort();
		});
	}

	/** Oldest first. */
	get points(): readonly TrendPoint[] {
		return this.#points;
	}
}
