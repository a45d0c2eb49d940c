<script lang="ts">
import "uplot/dist/uPlot.min.css";
import "./trend.css";
import { untrack } from "svelte";
import { color, theme } from "../../stores/account/theme.svelte.ts";
import { plotMarkers } from "../../stores/plot-markers.svelte.ts";
import { numberText } from "../../text/number-text.ts";
import { reader } from "../../text/reader.ts";
import { toShown } from "../../text/shown-unit.ts";
import MarkerLayer from "../marker-layer.svelte";
import type { TrendSegment } from "./data/trend-segment.ts";
import { nearestSample, stepSample } from "./nearest-sample.ts";
import { type PanelLine, panelData, sourcesOf } from "./panel-data.ts";
import { instantText } from "./time-text.ts";
import type { TrendAxis } from "./trend-axis.svelte.ts";
import { redrawEveryMs, trendLoop } from "./trend-loop.ts";
import { TIME_AXIS_PX, TrendPlot, VALUE_AXIS_PX } from "./trend-plot.ts";
import { trendProbe } from "./trend-probe.ts";

interface Props {
	/** Accessible name of the panel. */
	label: string;
	unit: string;
	digits: number;
	lines: readonly PanelLine[];
	/** The plotted sensors, whose annotations are drawn. */
	sensorIds: readonly string[];
	axis: TrendAxis;
	height?: number;
	/** Whether to draw one marker per sample instead of a line. Used for discrete events. */
	marks?: boolean;
	/** Fixed limits of the value axis. A null limit follows the data. */
	low?: number | null;
	high?: number | null;
	onwidth?: (widthPx: number) => void;
}

const {
	label,
	unit,
	digits,
	lines,
	sensorIds,
	axis,
	height = 168,
	marks = false,
	low = null,
	high = null,
	onwidth,
}: Props = $props();

const sources = $derived(sourcesOf(lines));

let host: HTMLElement;
let band: HTMLElement;
let layer: MarkerLayer;
let width = $state(0);
let plot: TrendPlot | undefined;
let drawn = "";

function placeSelection(xOf: (at: number) => number): void {
	const { selected } = axis;
	band.hidden = selected === undefined;
	if (selected === undefined) return;
	const left = Math.max(VALUE_AXIS_PX, xOf(selected.fromMs));
	band.style.transform = `translateX(${left}px)`;
	band.style.width = `${Math.max(0, Math.min(width, xOf(selected.toMs)) - left)}px`;
}

function draw(): void {
	if (!plot || width === 0) return;
	const { fromMs, toMs } = axis.span();
	const pixel = (toMs - fromMs) / Math.max(1, width - VALUE_AXIS_PX);
	layer.place((at) => VALUE_AXIS_PX + (at - fromMs) / pixel, VALUE_AXIS_PX, width);
	const key = `${fromMs} ${toMs} ${sources.map((source) => source.version())} ${width}`;
	placeSelection((at) => VALUE_AXIS_PX + (at - fromMs) / pixel);
	if (key === drawn) return plot.point(axis.cursorMs);
	drawn = key;
	const data = panelData(lines, { fromMs, toMs, pixelMs: pixel });
	plot.show(data, fromMs, toMs);
	plot.point(axis.cursorMs);
	trendProbe(label, { fromMs, toMs, data });
}

$effect(() => {
	const observer = new ResizeObserver(([entry]) => {
		width = Math.floor(entry?.contentRect.width ?? 0);
	});
	observer.observe(host);
	return () => observer.disconnect();
});

const sized = $derived(width > 0);
// The object that holds the limits is replaced several times per second. Recreate the plot only if a limit changes.
const lowEnd = $derived(low);
const highEnd = $derived(high);
$effect(() => {
	theme.resolved;
	reader().locale;
	if (!sized) return;
	const colors = {
		text: color("--text-2"),
		grid: color("--line"),
		stale: color("--stale"),
		cursor: color("--text-1"),
	};
	const made = new TrendPlot(
		host,
		untrack(() => width),
		{
			lines: lines.map((line) => ({ label: line.label, stroke: color(line.token), dash: line.dash })),
			colors,
			height,
			digits,
			minSpan: 4 * 10 ** -digits,
			low: lowEnd,
			high: highEnd,
			marks,
		},
	);
	plot = made;
	drawn = "";
	return () => {
		made.destroy();
		plot = undefined;
	};
});

$effect(() => {
	if (!sized) return;
	plot?.resize(width);
	onwidth?.(width - VALUE_AXIS_PX);
});

$effect(() => {
	if (!sized) return;
	// Rerun on freezing and scrolling, so that every panel redraws in the next frame regardless of its redraw rate.
	if (!axis.live) axis.span();
	return trendLoop.add(draw, redrawEveryMs(axis.windowMs, width));
});

/** The current drag. `anchorMs` is set if it selects a range instead of scrolling. */
let drag: { x: number; moved: boolean; anchorMs?: number } | undefined;

function onpointerdown(event: PointerEvent): void {
	if (event.button !== 0 || !plot) return;
	drag = { x: event.clientX, moved: false };
	if (event.shiftKey || axis.isSelecting) drag.anchorMs = plot.timeAt(event.clientX);
	host.setPointerCapture(event.pointerId);
}

function onpointermove(event: PointerEvent): void {
	if (!plot) return;
	const isDragged = drag !== undefined && (drag.moved || Math.abs(event.clientX - drag.x) > 4);
	if (isDragged && drag?.anchorMs !== undefined) {
		drag.moved = true;
		axis.select(drag.anchorMs, plot.timeAt(event.clientX));
	} else if (isDragged && drag) {
		axis.pan((drag.x - event.clientX) * plot.pixelMs);
		drag = { x: event.clientX, moved: true };
		axis.point(undefined);
	} else axis.point(plot.timeAt(event.clientX));
}

function onpointerup(event: PointerEvent): void {
	drag = undefined;
	axis.endSelection(event.type === "pointerup");
}

function onpointerleave(event: PointerEvent): void {
	if (event.pointerType === "mouse" && !drag) axis.point(undefined);
}

function onkeydown(event: KeyboardEvent): void {
	const { fromMs, toMs } = axis.span();
	const at = axis.cursorMs ?? toMs;
	const segments = (): TrendSegment[] => sources.flatMap((source) => source.segments());
	const jump = axis.windowMs / 20;
	const inside = (time: number | undefined): number => Math.min(toMs, Math.max(fromMs, time ?? at));
	if (event.key === "ArrowLeft")
		axis.point(inside(event.shiftKey ? at - jump : stepSample(segments(), at, -1)));
	else if (event.key === "ArrowRight")
		axis.point(inside(event.shiftKey ? at + jump : stepSample(segments(), at, 1)));
	else if (event.key === "Home") axis.point(fromMs);
	else if (event.key === "End") axis.point(toMs);
	else if (event.key === "PageUp") axis.pan(-axis.windowMs / 2);
	else if (event.key === "PageDown") axis.pan(axis.windowMs / 2);
	else if (event.key === "+" || event.key === "=") axis.zoom(0.5);
	else if (event.key === "-") axis.zoom(2);
	else if (event.key === "Escape") axis.point(undefined);
	else return;
	event.preventDefault();
}

const pointed = $derived.by(() => {
	const at = axis.cursorMs;
	if (at === undefined)
		return "arrow keys step through the samples, page up and down scroll, plus and minus zoom";
	const found = new Map(sources.map((source) => [source, nearestSample(source.segments(), at)]));
	const first = [...found.values()].find((sample) => sample !== undefined);
	if (!first) return `${instantText(at, at)}, no sample`;
	const values = lines.map(({ component, label, shown, source }) => {
		const value = found.get(source)?.values[component] ?? Number.NaN;
		const text = `${numberText(toShown(shown, value), digits)} ${unit}`;
		return lines.length > 1 ? `${label} ${text}` : text;
	});
	return `${instantText(first.timeMs, at)}, ${values.join(", ")}`;
});
</script>

<div
	class="trend"
	class:selecting={axis.isSelecting}
	style:--time-axis="{TIME_AXIS_PX}px"
	bind:this={host}
	role="slider"
	tabindex="0"
	aria-label={label}
	aria-valuemin="0"
	aria-valuemax={axis.windowMs}
	aria-valuenow={axis.cursorMs === undefined ? axis.windowMs : Math.round(axis.cursorMs - axis.span().fromMs)}
	aria-valuetext={pointed}
	data-testid="trend"
	{onpointerdown}
	{onpointermove}
	{onpointerup}
	onpointercancel={onpointerup}
	{onpointerleave}
	{onkeydown}
>
	<MarkerLayer markers={plotMarkers.of(sensorIds)} bind:this={layer} />
	<div class="band" bind:this={band} hidden data-testid="selected"></div>
</div>

<style>
.trend {
	position: relative;
	isolation: isolate;
	min-width: 0;
	width: 100%;
	background: var(--plot);
	border-radius: 10px;
	touch-action: pan-y;
	cursor: crosshair;
}

.trend:active {
	cursor: grabbing;
}

.selecting,
.selecting:active {
	cursor: ew-resize;
}

.band {
	position: absolute;
	inset: 0 auto 0 0;
	border-inline: 1px solid var(--accent);
	background: color-mix(in srgb, var(--accent) 18%, transparent);
	pointer-events: none;
}
</style>
