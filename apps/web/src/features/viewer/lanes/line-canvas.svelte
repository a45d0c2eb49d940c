<script lang="ts">
import "uplot/dist/uPlot.min.css";
import type { Lane } from "@sensocto/protocol";
import { untrack } from "svelte";
import { settledRange, type ValueRange, withLimits } from "../../../charts/trend/data/settled-range.ts";
import { type PanelData, panelData } from "../../../charts/trend/panel-data.ts";
import { VALUE_AXIS_PX } from "../../../charts/trend/plot-canvas.ts";
import { type TrendLine, TrendPlot } from "../../../charts/trend/trend-plot.ts";
import { trendProbe } from "../../../charts/trend/trend-probe.ts";
import {
	centredRange,
	decimalsInView,
	extentInView,
	logarithmsOf,
} from "../../../charts/trend/value-scale.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { groupKey, type LaneLine, type LanePlot, readingDecimals, usualDecimals } from "./lane-plots.ts";

interface Props {
	viewer: ViewerState;
	plot: LanePlot;
	label: string;
	/** Fixed limits of the left axis, in its unit. A null limit follows the data. */
	low: number | null;
	high: number | null;
	/** The lane, if its scale applies to this plot. */
	lane: Lane | undefined;
	/** The factor by which an unfinished gesture has changed the span. */
	gripFactor: number;
	/** In the unit of the left axis. */
	alarmLimits: readonly number[];
}

const { viewer, plot, label, low, high, lane, gripFactor, alarmLimits }: Props = $props();

const NO_SAMPLES = { segments: () => [] };

/** Minimum height of a logarithmic axis. */
const MIN_DECADES = 0.01;

let host: HTMLElement;
let width = $state(0);
let height = $state(0);
let canvas = $state.raw<TrendPlot>();
let isEmpty = $state(false);
const ranges: (ValueRange | undefined)[] = [];
let logRange: ValueRange | undefined;

const readers = $derived(plot.lines.map(({ signal }) => viewer.readers.get(signal.key)));
const isBusy = $derived(readers.some((reader) => reader?.isBusy !== false));
const rejection = $derived(readers.find((reader) => reader?.samples?.isRejected)?.samples?.error);

function styleOf({ axis, dash, token }: LaneLine, index: number): TrendLine {
	return {
		axis,
		dash,
		stroke: viewer.palette(token),
		isStepped: readers[index]?.samples?.isStepped === true,
	};
}

// The lines are replaced with each update of a sensor. As strings, they change only if the drawing does.
const styles = $derived(JSON.stringify(plot.lines.map(styleOf)));
const contents = $derived(
	JSON.stringify([
		plot.units,
		plot.lines.map(({ signal }) => signal.filter),
		low,
		high,
		[lane?.span, lane?.isLog, gripFactor, alarmLimits],
		readers.map((reader) => [reader?.version, reader?.shiftMs]),
	]),
);

$effect(() => {
	if (width <= VALUE_AXIS_PX * viewer.scale || height === 0) return;
	const created = new TrendPlot(host, width, height, JSON.parse(styles), viewer.scale);
	canvas = created;
	return () => {
		created.destroy();
		canvas = undefined;
	};
});

$effect(() => {
	void contents;
	viewer.backdrop;
	if (canvas) untrack(draw);
});

/** Returns the range of a value axis, and sets the decimals of its lines. */
function scale(data: PanelData, axis: number): ValueRange | undefined {
	const lines = plot.lines.filter((line) => line.axis === axis);
	const rows = data.ys.filter((_, index) => plot.lines[index]?.axis === axis);
	const extent = extentInView(data.x, rows, viewer.axis.window);
	if (extent === undefined) return undefined;
	const { scale: shownPerStored } = plot.lines[0]!.group.shown;
	const span = axis === 0 && lane?.span ? lane.span * shownPerStored : undefined;
	const limited = (range: ValueRange): ValueRange => (axis === 0 ? withLimits(range, low, high) : range);
	const [min, max] = extent;
	const [from, to] = limited(extent);
	const isDecimated = readers.some((reader) => reader?.samples?.isDecimated);
	const decimals = decimalsInView(rows, extent, to - from, isDecimated);
	for (const line of lines) viewer.decimals.set(groupKey(line), readingDecimals(line, decimals));
	const finest = Math.max(...lines.map((line) => usualDecimals(line) ?? decimals));
	const minSpan = Math.max(4 * 10 ** -finest, Math.abs(max) * 1e-12);
	// A still view must look the same to everyone who opens its URL.
	const previous = viewer.axis.isMoving ? ranges[axis] : undefined;
	const range =
		span === undefined ? settledRange(previous, min, max, minSpan) : centredRange(previous, rows, span);
	ranges[axis] = range;
	const [bottom, top] = span === undefined ? limited(range) : range;
	if (axis > 0 || lane === undefined) return [bottom, top];
	viewer.scales.drawn.set(lane.signals[0]!, (top - bottom) / shownPerStored);
	const marginOfGrip = ((gripFactor - 1) * (top - bottom)) / 2;
	return [bottom - marginOfGrip, top + marginOfGrip];
}

/** Replaces the values of the left axis with their logarithms, and returns the range of those. */
function scaleLogarithmically(data: PanelData): ValueRange | undefined {
	for (const [index, { axis }] of plot.lines.entries())
		if (axis === 0) data.ys[index] = logarithmsOf(data.ys[index]!);
	const rows = data.ys.filter((_, index) => plot.lines[index]?.axis === 0);
	const extent = extentInView(data.x, rows, viewer.axis.window);
	const [lowest, highest] = logarithmsOf([low, high]);
	logRange = extent && settledRange(viewer.axis.isMoving ? logRange : undefined, ...extent, MIN_DECADES);
	return logRange && withLimits(logRange, lowest ?? null, highest ?? null);
}

function draw(): void {
	const backdrop = viewer.backdropOf(width);
	const lines = plot.lines.map(({ component, group }, index) => ({
		component,
		shown: group.shown,
		source: readers[index] ?? NO_SAMPLES,
	}));
	const data = panelData(lines, {
		...backdrop.window,
		pixelMs: viewer.axis.windowMs / (width - VALUE_AXIS_PX * viewer.scale),
	});
	const axes = plot.units.map((unit, axis) => ({ unit, range: scale(data, axis), isLog: false }));
	isEmpty = data.gaps.length === 0 && axes.every(({ range }) => range === undefined);
	if (lane?.isLog) axes[0] = { unit: axes[0]!.unit, range: scaleLogarithmically(data), isLog: true };
	canvas?.show({ axes, backdrop, data, alarmLimits, isBold: viewer.isDashboard });
	trendProbe(label, { ...backdrop.window, data, alarmLimits, range: axes[0]?.range });
}
</script>

<div
	class="absolute inset-0 overflow-hidden"
	bind:this={host}
	bind:clientWidth={width}
	bind:clientHeight={height}
></div>
{#if rejection}
	<p
		class="time-area grid place-items-center overflow-hidden text-center text-xs pointer-events-none"
		role="status"
	>
		<span class="px-2 rounded-md bg-surface-1 text-warn">
			{rejection.code === "too_many_samples" ? "Too many samples to filter. Zoom in." : rejection.message}
		</span>
	</p>
{:else if isEmpty}
	<p class="time-area grid place-items-center text-caption pointer-events-none">
		{isBusy ? "Loading history …" : "no value in this window"}
	</p>
{/if}
