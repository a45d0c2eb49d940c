<script lang="ts">
import type { TimeTick } from "../trend/time-ticks.ts";

interface Props {
	ticks: readonly TimeTick[];
	fromMs: number;
	toMs: number;
	/** Width of the time axis, in CSS pixels before the grid's scale. */
	widthPx: number;
	/** The free space to the right of the axis. */
	marginPx?: number;
	cursor?: TimeTick | undefined;
}

/** The labels of a time axis. Its parent is positioned, and spans the axis. */
const { ticks, fromMs, toMs, widthPx, marginPx = 0, cursor }: Props = $props();

/** A label that is closer to the right edge would be cut off. */
const EDGE_PX = 24;

const xOf = (atMs: number): number => Math.round((widthPx * (atMs - fromMs)) / (toMs - fromMs));
</script>

{#each ticks.filter(({ atMs }) => widthPx - xOf(atMs) + marginPx > EDGE_PX) as { atMs, text }, index (index)}
	<span class="tick" style:--x="{xOf(atMs)}px" aria-hidden="true">{text}</span>
{/each}
{#if cursor}
	<span
		class="tick cursor"
		style:--x="{xOf(cursor.atMs)}px"
		style:--width="{widthPx}px"
		data-testid="cursor-time"
		>{cursor.text}</span
	>
{/if}

<style>
.tick {
	position: absolute;
	top: 3px;
	color: var(--text-2);
	font-size: calc(12px * var(--scale, 1));
	white-space: nowrap;
	translate: calc(var(--x) * var(--scale, 1) - 50%);
}

.cursor {
	padding-inline: 8px;
	border-radius: 5px;
	background: var(--text-0);
	color: var(--surface-0);
	font-weight: 600;
	translate: clamp(-40px, var(--x) * var(--scale, 1) - 50%, var(--width) * var(--scale, 1) - 100%);
}
</style>
