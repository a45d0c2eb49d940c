<script lang="ts">
import TriangleAlert from "@lucide/svelte/icons/triangle-alert";
import { FAULT_CODES } from "@sensocto/formulas";
import { untrack } from "svelte";
import { AttributeTrack } from "../../../charts/trend/data/attribute-track.svelte.ts";
import { isRecording } from "../../../charts/trend/data/is-recording.ts";
import { pulse } from "../../../stores/pulse.svelte.ts";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { faultMarks, removedCodes } from "./fault-marks.ts";

/** Names the faults of one raw channel, and shades their times on the plot that contains it. */
interface Props {
	viewer: ViewerState;
	signal: ViewerSignal;
	/** Whether the lane has a time axis. Otherwise, only the end of the window is judged. */
	hasPlot: boolean;
	/** Whether the lane has other signals. */
	isNamed: boolean;
}

const { viewer, signal, hasPlot, isNamed }: Props = $props();

/** The server reads every sample that it judges, whereas it draws a longer window from summaries. */
const MAX_SAMPLES = 500_000;

/** The part at the end of a window that is judged if the whole is not, in ms. */
const END_MS = 5_000;

/** A decimated response has one maximum in about this many pixels, at worst. */
const JOIN_PX = 4;

const { axis, timeline } = untrack(() => viewer);
const track = untrack(
	() => new AttributeTrack(signal.sensor, signal.attribute, END_MS, /* @wc-ignore */ "fault(x)"),
);

const isWhole = $derived(hasPlot && axis.windowMs <= MAX_SAMPLES * signal.attribute.interval_ms);

/** The judged range, in the sensor's time. */
const range = $derived.by(() => {
	const { fromMs, toMs } = timeline.rangeOf(signal.sensorId, axis.window);
	return { fromMs: isWhole ? fromMs : Math.max(fromMs, toMs - END_MS), toMs };
});

$effect(() => () => track.close());
$effect(() => {
	const { attribute, sensor } = signal;
	untrack(() => track.update(sensor, attribute));
});
$effect(() => {
	pulse.tick;
	const { fromMs, toMs } = range;
	const { aheadMs, widthPx } = axis;
	untrack(() => track.ensure(fromMs, toMs + aheadMs, widthPx));
});

const filter = $derived(signal.filter);
const rateHz = $derived(track.filterRateHz);
const removed = $derived(removedCodes(filter, rateHz));

// A moving window changes with every frame, but a verdict only four times a second.
const { codes, ranges } = $derived.by(() => {
	if (axis.isMoving || !isRecording(signal.sensor)) pulse.tick;
	if (!axis.isMoving) range;
	track.version();
	removed;
	return untrack(() =>
		faultMarks(track.segments(), range, (JOIN_PX * axis.windowMs) / axis.widthPx, removed),
	);
});
const has = (code: number): boolean => codes.has(code) && !removed.includes(code);

/** Returns the position of a sensor's time, in percent of the time axis. */
const percent = (timeMs: number): number => 100 * axis.shareOf(timeMs - timeline.shiftOf(signal.sensorId));
</script>

{#if hasPlot}
	{#each ranges as { fromMs, toMs }, index (index)}
		<div
			class="band"
			style:right="{100 - percent(toMs)}%"
			style:width="{percent(toMs) - percent(fromMs)}%"
			data-testid="fault-band"
		></div>
	{/each}
{/if}
{#if ranges.length > 0}
	<span class="label text-warn" data-testid="channel-fault">
		<TriangleAlert size={12} aria-hidden="true" />
		{#if isNamed}
			<span>{signal.name}:</span>
		{/if}
		<!-- A constant value does not show whether it is the amplifier's limit. -->
		{#if has(FAULT_CODES.flat)}
			<span class="fault">Flat or railed</span>
		{:else if has(FAULT_CODES.railed)}
			<span class="fault">Railed</span>
		{/if}
		{#if has(FAULT_CODES.hum50) || has(FAULT_CODES.hum60)}
			<span class="fault">Mains hum</span>
		{/if}
	</span>
{:else if codes.size > 0}
	<span class="label text-soft" data-testid="channel-hint">
		{#if isNamed}
			<span>{signal.name}:</span>
		{/if}
		<span>Mains hum filtered out</span>
	</span>
{:else if !isNamed && !viewer.isDashboard && !viewer.isWall}
	{#if !isWhole}
		<span class="label text-soft" data-testid="channel-hint">Zoom in to check the quality</span>
	{:else if track.error}
		<span class="label text-soft" data-testid="channel-hint">Quality not checked</span>
	{/if}
{/if}

<style>
.band {
	position: absolute;
	inset-block: 0;
	min-width: 2px;
	border-bottom: 2px solid var(--warn);
	background: color-mix(in srgb, var(--warn) 14%, transparent);
}

.label {
	z-index: 1;
	display: inline-flex;
	align-items: center;
	gap: 0.3em;
	padding-inline: 0.4em;
	border-radius: 4px;
	background: var(--surface-1);
	font-size: calc(12px * var(--scale, 1));
}

.fault + .fault::before {
	content: "· ";
}
</style>
