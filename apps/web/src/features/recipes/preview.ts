import type { Finding, PreviewedSignal, SourceTable } from "@sensocto/formats";

/** The source of a file or a device, and the result of reading it with a recipe. */
export interface Preview {
	readonly table: SourceTable;
	readonly signals: readonly PreviewedSignal[];
	readonly findings: readonly Finding[];
	/** Guesses and skipped values, in the user's language. */
	readonly notes: readonly string[];
	/** The dates, time zones and names that are not stored. Skipping a field dismisses its warning. */
	readonly dropped?: readonly { readonly field: string; readonly text: string }[];
}

/** Size of a small plot, in the units of its path. */
export const PLOT = { width: 200, height: 40 };

/** Returns the lowest and the highest finite number, or undefined if there is none. */
export function extentOf(values: readonly unknown[]): [min: number, max: number] | undefined {
	let min = Number.POSITIVE_INFINITY;
	let max = Number.NEGATIVE_INFINITY;
	for (const value of values) {
		if (typeof value !== "number" || !Number.isFinite(value)) continue;
		min = Math.min(min, value);
		max = Math.max(max, value);
	}
	return min <= max ? [min, max] : undefined;
}

/** Returns an SVG path through the extremes of each column, so that a single outlier stays visible. */
export function plotPath(times: readonly number[], values: readonly unknown[]): string {
	const share = (value: number, [min, max] = [0, 0]): number =>
		max > min ? (value - min) / (max - min) : 0.5;
	const span = extentOf(times);
	const range = extentOf(values);
	const columns = Array.from({ length: PLOT.width + 1 }, (): unknown[] => []);
	for (const [at, time] of times.entries())
		columns[Math.round(share(time, span) * PLOT.width)]?.push(values[at]);
	const points = columns.flatMap(
		(column, x) =>
			extentOf(column)?.map((value) => [x, ((1 - share(value, range)) * PLOT.height).toFixed(1)]) ?? [],
	);
	return points.length === 0 ? "" : `M${points.join("L")}`;
}
