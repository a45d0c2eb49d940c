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
}

/** The labels of a time axis. Its parent is positioned, and spans the axis. */
const { ticks, fromMs, toMs, widthPx, marginPx = 0 }: Props = $props();

/** A label that is closer to the right edge would be cut off. */
const EDGE_PX = 24;

const shares = $derived(ticks.map(({ atMs, text }) => ({ text, share: (atMs - fromMs) / (toMs - fromMs) })));
</script>

{#each shares.filter(({ share }) => (1 - share) * widthPx + marginPx > EDGE_PX) as {
	share,
	text,
}, index (index)}
	<span
		class="tick"
		style:translate="calc({Math.round(share * widthPx)}px * var(--scale, 1) - 50%)"
		aria-hidden="true"
		>{text}</span
	>
{/each}

<style>
.tick {
	position: absolute;
	top: 3px;
	color: var(--text-2);
	font-size: calc(12px * var(--scale, 1));
	white-space: nowrap;
}
</style>
