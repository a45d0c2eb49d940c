import type { UnitRelation } from "@sensocto/protocol";
import { toShown } from "../../text/shown-unit.ts";
import { type TrendData, type TrendView, trendData } from "./data/trend-data.ts";
import type { TrendSegment } from "./data/trend-segment.ts";

/** The source of a line's samples. */
export interface PanelSource {
	/** Returns the current samples in time order. Called on every redraw. */
	readonly segments: () => readonly TrendSegment[];
}

/** One line of a panel: a component of a source. */
export interface PanelLine {
	readonly source: PanelSource;
	readonly component: number;

	/** Conversion from the samples' unit to the panel's unit. */
	readonly shown: UnitRelation;
}

/** Points of several lines on a shared time axis. A value is undefined where only another line has a point. */
export interface PanelData extends Omit<TrendData, "ys"> {
	readonly ys: (number | null | undefined)[][];
}

/** Returns the distinct sources of the lines. */
function sourcesOf(lines: readonly PanelLine[]): readonly PanelSource[] {
	return [...new Set(lines.map(({ source }) => source))];
}

/**
 * Returns the points that a panel draws, one row per line.
 *
 * Gaps are returned only if all lines share one source. With several sources, a gap could not be attributed to a line,
 * so the lines just break.
 */
export function panelData(lines: readonly PanelLine[], view: Omit<TrendView, "stride">): PanelData {
	const stride = 1 + Math.max(...lines.map(({ component }) => component));
	const parts = sourcesOf(lines).map((source) => ({
		source,
		...trendData(source.segments(), { ...view, stride }),
	}));
	const rowOf = ({ source, component, shown }: PanelLine): (number | null)[] => {
		const row = parts.find((part) => part.source === source)?.ys[component] ?? [];
		const isSame = shown.scale === 1 && shown.offset === 0;
		return isSame ? row : row.map((value) => (value === null ? null : toShown(shown, value)));
	};
	const [first] = parts;
	if (parts.length <= 1 || first === undefined)
		return { x: first?.x ?? [], ys: lines.map(rowOf), gaps: first?.gaps ?? [] };
	const rows = lines.map((line) => ({
		of: parts.findIndex(({ source }) => source === line.source),
		row: rowOf(line),
	}));
	const data: PanelData = { x: [], ys: lines.map(() => []), gaps: [] };
	const next = parts.map(() => 0);
	for (;;) {
		const at = earliest(parts, next);
		if (at === -1) return data;
		const index = next[at]!;
		next[at] = index + 1;
		data.x.push(parts[at]!.x[index]!);
		for (const [line, { of, row }] of rows.entries()) data.ys[line]!.push(of === at ? row[index] : undefined);
	}
}

/** Returns the index of the series whose next point is earliest, or -1 if all series are exhausted. */
function earliest(parts: readonly { readonly x: readonly number[] }[], next: readonly number[]): number {
	let best = -1;
	let time = Number.POSITIVE_INFINITY;
	parts.forEach(({ x }, part) => {
		const at = x[next[part]!];
		if (at === undefined || (best !== -1 && at >= time)) return;
		best = part;
		time = at;
	});
	return best;
}
