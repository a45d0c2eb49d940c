import type { HistoryResponse } from "../../../api/history-api.ts";

/** The line breaks where points are further apart than this share of the range, in per cent. */
const BREAK_PERCENT = 5;

/** Returns an SVG path of one component of a history, in a square of 100 units; "" if it has no numbers. */
export function outlinePath({ dt, fields, from, t0, to, v }: HistoryResponse, component: number): string {
	const points = dt.flatMap((offsetMs, index) => {
		const value = v[index * fields.length + component];
		return typeof value === "number" ? { x: (100 * (t0 + offsetMs - from)) / (to - from), value } : [];
	});
	const values = points.map(({ value }) => value);
	const high = Math.max(...values);
	const span = high - Math.min(...values);
	const steps = points.map(({ value, x }, index) => {
		const y = span === 0 ? 50 : Math.round((100 * (high - value)) / span);
		const isJoined = x - (points[index - 1]?.x ?? Number.NEGATIVE_INFINITY) < BREAK_PERCENT;
		return isJoined ? `L${x.toFixed(2)},${y}` : `M${x.toFixed(2)},${y}h0`;
	});
	return steps.join("");
}
