import { extentOf, type Values } from "./reading.ts";

/** The points of a small trend, at times in ms, and the time range that it spans. */
export interface Trend {
	readonly x: readonly number[];
	readonly y: Values;
	readonly fromMs: number;
	readonly toMs: number;
}

/** The line uses this part of the height, so that its lowest point still has an area below it. */
const TOP = 6;
const BOTTOM = 80;

/** The height stands for at least this many steps of the last digit, so that noise does not look like a change. */
const MIN_STEPS = 4;

/** Returns the line and the area below it, in a box of 1000 by 100. `step` is the smallest difference that the number shows. */
export function trendPaths({ fromMs, toMs, x, y }: Trend, step: number): { line: string; area: string } {
	const [low, high] = extentOf(y) ?? [0, 0];
	const perUnit = (BOTTOM - TOP) / Math.max(high - low, MIN_STEPS * step);
	const runs: [x: string, y: string][][] = [[]];
	for (const [index, value] of y.entries()) {
		if (value === undefined) continue;
		if (value === null || !Number.isFinite(value)) runs.push([]);
		else {
			const left = (1_000 * (x[index]! - fromMs)) / (toMs - fromMs);
			const top = (TOP + BOTTOM) / 2 - (value - (low + high) / 2) * perUnit;
			runs.at(-1)!.push([left.toFixed(1), top.toFixed(1)]);
		}
	}
	const drawn = runs.filter((run) => run.length > 0).map((run) => ({ run, line: `M${run.join("L")}h0` }));
	return {
		line: drawn.map(({ line }) => line).join(""),
		area: drawn.map(({ line, run }) => `${line}V100H${run[0]![0]}Z`).join(""),
	};
}
