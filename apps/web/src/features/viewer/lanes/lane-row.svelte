<script lang="ts">
import type { Snippet } from "svelte";
import TimeLabels from "../../../charts/dashboard/time-labels.svelte";
import { VALUE_AXIS_PX } from "../../../charts/trend/plot-canvas.ts";
import { type LegendEntry, pictured } from "../picture.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";

interface Props {
	viewer: ViewerState;
	/** Minimum height of the plot, in CSS pixels. */
	height: number;
	/** The names and styles for a picture of the view. */
	legend: readonly LegendEntry[];
	header: Snippet;
	children: Snippet;
}

const { viewer, height, legend, header, children }: Props = $props();

let widthPx = $state(0);
</script>

<div class="viewer-row" class:on-card={viewer.isDashboard} {@attach pictured(() => legend)}>
	<div class="head" style:--ink={legend.length === 1 ? `var(${legend[0]?.token})` : undefined}>
		{@render header()}
	</div>
	<div class="relative min-w-0 grow" style:min-height="{height}px">{@render children()}</div>
	{#if viewer.isDashboard && legend.length > 0}
		<div class="labels" bind:clientWidth={widthPx} data-testid="card-axis">
			<div class="time-area">
				<TimeLabels
					ticks={viewer.backdropOf(widthPx).ticks}
					{...viewer.axis.window}
					widthPx={widthPx / viewer.scale - VALUE_AXIS_PX}
					marginPx={12}
					cursor={viewer.cursorTick}
				/>
			</div>
		</div>
	{/if}
</div>

<style>
.head {
	display: grid;
	grid-template-columns: minmax(0, 1fr);
	align-content: center;
	min-width: 0;
	margin-block: 3px;
	padding-left: 8px;
	border-left: 3px solid var(--ink, transparent);
	line-height: 1.25;
}

.head :global(h2) {
	display: -webkit-box;
	-webkit-box-orient: vertical;
	-webkit-line-clamp: 2;
	line-clamp: 2;
	overflow: hidden;
	padding-right: 22px;
	color: var(--text-1);
	font-size: var(--name-size);
	font-weight: 600;
	overflow-wrap: anywhere;
	hyphens: auto;
}

.head :global(b) {
	min-height: 1.25em;
	font-size: var(--value-size);
	font-weight: 500;
}

.head :global(:is(li b, b.state)) {
	font-size: var(--name-size);
}

.on-card .head {
	display: flex;
	flex-wrap: wrap;
	align-items: baseline;
	column-gap: 0.7em;
	margin: 0 0 0.5em;
	padding: 0 var(--tools-width) 0 0;
	border: none;
	line-height: 1.45;
}

.on-card .head :global(h2) {
	padding-right: 0;
}

.on-card .head :global(b) {
	min-height: 0;
	font-weight: 600;
	line-height: 1;
}

.on-card .head :global(b.state) {
	flex: 1 1 3em;
	line-height: 1.45;
}

.labels {
	position: relative;
	height: 1.4em;
	margin-bottom: -0.4em;
}

@media (max-width: 760px) {
	.head {
		display: flex;
		flex-wrap: wrap;
		align-items: baseline;
		column-gap: 8px;
		margin-bottom: 0;
		padding-right: 36px;
	}

	.head :global(h2) {
		padding-right: 0;
	}

	.head :global(b.state) {
		flex: 1 1 0;
	}
}
</style>
