<script lang="ts">
import type { Snippet } from "svelte";
import type { SignalEvent } from "../../../charts/trend/data/signal-event.ts";
import { REACH_PX } from "../../../charts/trend/plot-canvas.ts";
import LaneRow from "../lanes/lane-row.svelte";
import PlotSurface from "../lanes/plot-surface.svelte";
import type { ViewerState } from "../viewer-state.svelte.ts";
import EventCanvas from "./event-canvas.svelte";
import { eventAt } from "./event-search.ts";

interface Props {
	viewer: ViewerState;
	name: string;
	token: string;
	/** The events or the periods of states, sorted, in the time of the axis. */
	events: readonly SignalEvent[];
	/** The text to show while there is no cursor. */
	latest?: string | undefined;
	isTall?: boolean;
	children?: Snippet;
}

const { viewer, name, token, events, latest = "", isTall = false, children }: Props = $props();

const axis = $derived(viewer.axis);
const reading = $derived.by(() => {
	if (axis.cursorMs === undefined) return latest;
	return eventAt(events, axis.cursorMs, (REACH_PX * axis.windowMs) / axis.widthPx)?.text ?? "—";
});

function step(timeMs: number, direction: 1 | -1): number | undefined {
	if (direction === 1) return events.find(({ atMs }) => atMs > timeMs)?.atMs;
	return events.findLast(({ atMs }) => atMs < timeMs)?.atMs;
}
</script>

<LaneRow {viewer} height={isTall ? 120 : 38} legend={[{ name, token, dash: [] }]}>
	{#snippet header()}
		<h2 title={name}>{name}</h2>
		<b class="state truncate" title={reading} data-testid="panel-value">{reading}</b>
		{@render children?.()}
	{/snippet}
	<PlotSurface {viewer} label={name} {reading} {step} testid="events">
		{#if events.length > 0}
			<EventCanvas {viewer} {events} {token} />
		{/if}
	</PlotSurface>
</LaneRow>
