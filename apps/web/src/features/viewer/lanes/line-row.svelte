<script lang="ts">
import type { Lane } from "@sensocto/protocol";
import type { Snippet } from "svelte";
import { stepSample } from "../../../charts/trend/nearest-sample.ts";
import { decimalsInView, readingText } from "../../../charts/trend/value-scale.ts";
import { toShown } from "../../../text/shown-unit.ts";
import { word } from "../../../text/word.ts";
import OnDemand from "../../../ui/on-demand.svelte";
import { alarmLines } from "../cards/card-reading.ts";
import LaneQuality from "../quality/lane-quality.svelte";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { groupKey, type LaneLine, type LanePlot, readingDecimals } from "./lane-plots.ts";
import LaneRow from "./lane-row.svelte";
import LineCanvas from "./line-canvas.svelte";
import PlotSurface from "./plot-surface.svelte";
import SignalStatus from "./signal-status.svelte";
import ValueAxisGrip from "./value-axis-grip.svelte";

interface Props {
	viewer: ViewerState;
	plot: LanePlot;
	/** The lane, if its limits apply to this plot. */
	lane: Lane | undefined;
	height: number;
	isDrawn: boolean;
	/** The end of the header. */
	children: Snippet;
}

const { viewer, plot, lane, height, isDrawn, children }: Props = $props();

let gripFactor = $state(1);

const { group, signal } = $derived(plot.lines[0]!);
const label = $derived.by(() => {
	if (plot.title === "") return plot.lines.map(({ name }) => name).join(", ");
	const own = group.title ? `${signal.label}, ${group.title}` : signal.label;
	return `${own} of ${signal.sensor.sensor_name}`;
});

/** Returns the lane's limit, or else the owner's, which would cut off the other signals of an overlay, or filtered values. */
function limit(ofLane: number | null | undefined, ofSignal: number | null | undefined): number | null {
	const stored = ofLane ?? (plot.title === "" || signal.filter !== null ? null : ofSignal);
	return typeof stored === "number" ? toShown(group.shown, stored) : null;
}

const isScalable = $derived(lane !== undefined && !lane.isLog && signal.kind === null && !viewer.isWall);
const scale = (factor: number): void => viewer.scales.scale(signal.key, factor);

/** An overlay could not show whose alarms the lines are. */
const alarmLimits = $derived(
	plot.title === "" ? [] : alarmLines(viewer, { group, signal }).map(({ value }) => value),
);

const isOverdue = ({ signal: { key } }: LaneLine): boolean =>
	viewer.isDashboard && viewer.readers.get(key)?.lastKnown?.isOverdue === true;

function valueText(line: LaneLine): string {
	const reader = viewer.readers.get(line.signal.key);
	// On a dashboard, an overdue value keeps its place.
	const kept = isOverdue(line) ? { values: reader!.lastKnown!.values, isExact: true } : undefined;
	const reading = reader?.reading ?? kept;
	const value = toShown(line.group.shown, reading?.values[line.component] ?? Number.NaN);
	if (!reading || Number.isNaN(value)) return "—";
	// The last value of a slow signal can be older than the window.
	const decimals =
		viewer.decimals.get(groupKey(line)) ??
		readingDecimals(line, decimalsInView([[value]], [value, value], 0));
	return (reading.isExact ? "" : "≈") + readingText(value, decimals);
}

const values = $derived(plot.lines.map(valueText));
const reading = $derived.by(() => {
	if (values.every((text) => text === "—")) return "no sample";
	return plot.lines
		.map(({ axis, name }, index) => `${name} ${values[index]} ${plot.units[axis]}`.trim())
		.join(", ");
});
const legend = $derived(
	plot.lines.map(({ axis, dash, name, signal: { filter }, token }) => {
		const unit = plot.units[axis] ? `(${plot.units[axis]})` : "";
		const note = filter === null ? "" : `· ${word("Filtered:")} ${filter}`;
		return { dash, token, name: [plot.title, name, unit, note].filter(Boolean).join(" ") };
	}),
);

function step(timeMs: number, direction: 1 | -1): number | undefined {
	const segments = plot.lines.flatMap((line) => viewer.readers.get(line.signal.key)?.segments() ?? []);
	return stepSample(segments, timeMs, direction);
}
</script>

<LaneRow {viewer} {height} {legend}>
	{#snippet header()}
		{#if plot.title}
			<h2 title={plot.title}>{plot.title}</h2>
		{:else if lane?.title}
			<h2 title={lane.title}>{lane.title}</h2>
		{/if}
		{#if plot.title && plot.lines.length === 1}
			<p class="truncate" class:text-stale={isOverdue(plot.lines[0]!)} data-testid="panel-value">
				<b>{values[0]}</b> <small class="text-caption">{plot.units[0]}</small>
			</p>
		{:else}
			<ul
				class="grid gap-x-3 min-w-0 flex-wrap phone:flex"
				class:on-card={viewer.isDashboard}
				class:overlay={plot.title === "" && !viewer.isDashboard}
			>
				{#each plot.lines as line, index (index)}
					<li data-testid="compared">
						<svg viewBox="0 0 20 4" aria-hidden="true">
							<path d="M0 2H20" stroke="var({line.token})" stroke-dasharray={line.dash.join(" ")} />
						</svg>
						<span class="text-soft wrap-anywhere overflow-hidden text-ellipsis">{line.name}</span>
						<span class="value" class:text-stale={isOverdue(line)} data-testid="panel-value"
							><b>{values[index]}</b> <small class="text-caption">{plot.units[line.axis]}</small></span
						>
						{#if plot.title === "" && line.signal !== plot.lines[index + 1]?.signal}
							<SignalStatus {viewer} signal={line.signal} />
						{/if}
					</li>
				{/each}
			</ul>
		{/if}
		{#if lane?.isLog && signal.kind === null}
			<small class="text-caption">Logarithmic, above 0 only</small>
		{/if}
		{@render children()}
		{#if plot.title && lane}
			<SignalStatus {viewer} {signal} />
		{/if}
	{/snippet}
	<PlotSurface {viewer} {label} {reading} {step} scale={isScalable ? scale : undefined} testid="trend">
		{#if isDrawn && signal.kind === "spectrogram"}
			<OnDemand load={() => import("./spectrogram-canvas.svelte")}>
				{#snippet pending()}
					<div aria-busy="true"></div>
				{/snippet}
				{#snippet children(SpectrogramCanvas)}
					<SpectrogramCanvas {viewer} line={plot.lines[0]!} {lane} />
				{/snippet}
			</OnDemand>
		{:else if isDrawn}
			<LineCanvas
				{viewer}
				{plot}
				{label}
				low={limit(lane?.low, signal.attribute.min)}
				high={limit(lane?.high, signal.attribute.max)}
				{lane}
				{gripFactor}
				{alarmLimits}
			/>
		{/if}
	</PlotSurface>
	{#if isDrawn}
		<LaneQuality {viewer} signals={[...new Set(plot.lines.map((line) => line.signal))]} hasPlot />
	{/if}
	{#if isScalable}
		<ValueAxisGrip bind:factor={gripFactor} commit={scale} />
	{/if}
</LaneRow>

<style>
li {
	display: flex;
	align-items: center;
	gap: 4px;
	min-width: 0;
	overflow: hidden;
	white-space: nowrap;
	font-size: var(--name-size);
}

ul.on-card {
	display: flex;
	column-gap: 1em;
}

.on-card li {
	align-items: baseline;
	gap: 0.3em;
}

.overlay li {
	display: block;
	white-space: normal;
}

svg {
	flex: none;
	align-self: center;
	display: inline;
	width: 20px;
	height: 4px;
	stroke-width: 2.5;
}

/* A reading must not move the lanes when its length changes. */
.value {
	display: inline-block;
	flex: none;
	min-width: 5.5em;
	white-space: nowrap;
}

@media (min-width: 761px) {
	.value {
		min-width: 0;
	}

	.overlay {
		row-gap: 6px;
		padding-top: 20px;
	}

	.overlay .value {
		display: block;
		padding-left: 24px;
	}
}
</style>
