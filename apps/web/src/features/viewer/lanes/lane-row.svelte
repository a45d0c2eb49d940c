<script lang="ts">
import type { Snippet } from "svelte";
import { type LegendEntry, pictured } from "../picture.ts";

interface Props {
	/** Minimum height of the plot, in CSS pixels. */
	height: number;
	/** The names and styles for a picture of the view. */
	legend: readonly LegendEntry[];
	header: Snippet;
	children: Snippet;
}

const { height, legend, header, children }: Props = $props();
</script>

<div class="viewer-row" {@attach pictured(() => legend)}>
	<div class="head" style:--ink={legend.length === 1 ? `var(${legend[0]?.token})` : undefined}>
		{@render header()}
	</div>
	<div class="relative min-w-0" style:min-height="{height}px">{@render children()}</div>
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
