import { LIMITS } from "@sensocto/protocol";

/** The time range of history that is already loaded (epoch ms), and the resolution it was requested at. */
export interface LoadedHistory {
	readonly fromMs: number;
	readonly toMs: number;
	readonly pointMs: number;
}

/** Parameters of the next history request. */
export interface HistoryPlan {
	readonly fromMs: number;
	readonly toMs: number;
	readonly maxPoints: number;
}

/** A panel's visible window and the part of it that the live buffer covers. */
export interface HistoryNeed {
	readonly fromMs: number;
	readonly toMs: number;
	/** Current server time. No later samples are stored. */
	readonly nowMs: number;
	/** Whether further samples may arrive. */
	readonly isLive: boolean;
	/** Time of the first sample in the live buffer, or `undefined` if it is empty. */
	readonly liveFromMs: number | undefined;
	/** Expected sample interval. */
	readonly intervalMs: number;
	/** Number of components per sample. */
	readonly stride: number;
	/** Width of the plot in CSS pixels. */
	readonly widthPx: number;
}

/** Maximum number of points that a panel requests. Equals the server's limit per response. */
export const MAX_HISTORY_POINTS = LIMITS.historyPoints;

/**
 * Returns the history request that a panel needs, if any.
 *
 * No request is needed if the live buffer covers the window, or if the loaded range covers it at a sufficient
 * resolution. The requested range extends up to half a window to each side, so that not every scroll step causes a
 * request. It is not extended past the current time, because later samples come from the live buffer.
 */
export function planHistory(need: HistoryNeed, held: LoadedHistory | undefined): HistoryPlan | undefined {
	const windowMs = need.toMs - need.fromMs;
	if (windowMs <= 0 || need.widthPx <= 0) return undefined;
	const liveFrom = need.liveFromMs ?? Number.POSITIVE_INFINITY;
	if (liveFrom <= need.fromMs) return undefined;
	const neededTo = Math.min(need.toMs, liveFrom);
	const pixelMs = windowMs / need.widthPx;
	if (held) {
		const covers = held.fromMs <= need.fromMs && held.toMs >= neededTo;
		const fine = held.pointMs <= 2 * pixelMs;
		if (covers && fine) return undefined;
	}
	// Prefer raw samples to a wide prefetch margin: shrink the margin until the raw samples fit into one response.
	// The expected interval is an estimate, so a little room stays free.
	const exact = Math.floor(MAX_HISTORY_POINTS / need.stride);
	const room = 0.98 * exact * need.intervalMs - windowMs;
	const after = Math.max(
		0,
		Math.min(windowMs / 2, need.nowMs - need.toMs, room > 0 ? room / 2 : windowMs / 2),
	);
	const reserve = room > 0 ? Math.min(windowMs / 2, room - after) : windowMs / 2;
	const fromMs = Math.floor(need.fromMs - reserve);
	const toMs = Math.ceil(need.toMs + after);
	const drawn = Math.ceil(((toMs - fromMs) / pixelMs) * 2);
	// If all values fit into one response, request every sample, so that statistics and readouts are exact.
	const all = Math.ceil((toMs - fromMs) / need.intervalMs) + 1;
	const points = all <= exact ? Math.max(exact, drawn) : drawn;
	return { fromMs, toMs, maxPoints: Math.min(MAX_HISTORY_POINTS, Math.max(200, points)) };
}
