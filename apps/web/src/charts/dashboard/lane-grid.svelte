<script lang="ts">
import type { Snippet } from "svelte";

interface Props {
	/** Whether the lanes are left as plain rows instead of cards. */
	isStacked?: boolean;
	/** Whether the rows share the height of a parent that is a flex column, as on a wall. */
	fillsHeight?: boolean;
	/** The factor by which the grid enlarges its text. A canvas in it needs the same. It is also the CSS variable `--scale`. */
	scale?: number;
	/** `LaneCard`s. */
	children: Snippet;
}

let { isStacked = false, fillsHeight = false, scale = $bindable(), children }: Props = $props();

/** A wider grid is on a large screen, which is read from further away. */
const LAPTOP_PX = 1_250;

/** A narrower grid has no room for four numbers in a row. */
const NARROW_PX = 620;

let width = $state(0);
const ownScale = $derived(isStacked ? 1 : Math.max(1, Math.floor((10 * width) / LAPTOP_PX) / 10));
$effect.pre(() => {
	scale = ownScale;
});
</script>

<div
	class:lane-grid={!isStacked}
	class:narrow={width > 0 && width < NARROW_PX}
	class:fills={fillsHeight}
	style:--scale={ownScale}
	bind:clientWidth={width}
	data-lanes
>
	{@render children()}
</div>

<style>
.lane-grid {
	--display-height: 8em;
	display: grid;
	grid-template-columns: repeat(4, minmax(0, 1fr));
	gap: 0.8em;
	font-size: calc(14px * var(--scale));
}

.lane-grid.fills:not(.narrow) {
	--display-height: 5.5em;
	flex: 1;
}

.lane-grid > :global(.lane-card) {
	--card-padding: calc(14px * var(--scale));
	position: relative;
	display: flex;
	flex-direction: column;
	grid-column: span var(--quarters);
	min-width: 0;
	padding: calc(0.8 * var(--card-padding)) var(--card-padding) var(--card-padding);
	overflow: hidden;
	border: 1px solid var(--line);
	border-radius: 1em;
	background-color: var(--surface-1);
}

.lane-grid > :global(.tall) {
	--display-height: 16em;
}

.lane-grid :global(.lane-heading) {
	flex: none;
	overflow: hidden;
	padding-right: var(--tools-width, 0);
	color: var(--text-1);
	font-size: 1em;
	font-weight: 600;
	white-space: nowrap;
	text-overflow: ellipsis;
}

/* A number without a neighbour takes the whole row. */
.lane-grid.narrow {
	--display-height: 7em;
	display: flex;
	flex-wrap: wrap;
	gap: 8px;
}

.lane-grid.narrow > :global(.lane-card) {
	--card-padding: 11px;
	flex: 1 1 100%;
}

.lane-grid.narrow > :global(.half) {
	flex-basis: 40%;
}
</style>
