<script lang="ts">
import { untrack } from "svelte";
import type { PlotMarker } from "../stores/plot-markers.svelte.ts";
import { type LabelSpan, labelRows } from "./label-rows.ts";

const { markers }: { markers: readonly PlotMarker[] } = $props();

/** Height of a row of labels, and the distance of a label from its line, in CSS pixels. */
const ROW_PX = 19;
const GAP_PX = 4;
/** More rows would hide the signal. */
const MAX_ROWS = 3;

/** The visible markers. Only these get a DOM element. */
let shown = $state.raw<readonly PlotMarker[]>([]);
const elements: (HTMLElement | null)[] = $state([]);
/** Widths of the labels. They are observed, because measuring them on every frame would force a layout. */
const widths: number[] = $state([]);
let move = (): void => {};

// Position new elements now, because a frozen plot has no next frame that would do it.
$effect(() => {
	shown;
	[...widths];
	untrack(move);
});

/**
 * Positions the markers. The plot calls this on every frame.
 *
 * @param xOf converts server time to a distance from the left edge, in CSS pixels
 */
export function place(xOf: (at: number) => number, left: number, right: number): void {
	const inView = markers.filter(({ at, until }) => xOf(until ?? at) >= left && xOf(at) <= right);
	move = () => moveElements(xOf, left, right);
	untrack(() => {
		if (inView.length === shown.length && inView.every((marker, index) => marker === shown[index])) move();
		else shown = inView;
	});
}

function moveElements(xOf: (at: number) => number, left: number, right: number): void {
	const labels: (LabelSpan & { readonly element: HTMLElement })[] = [];
	for (const [index, { at, text, until }] of shown.entries()) {
		const element = elements[index];
		if (!element) continue;
		const to = xOf(until ?? at);
		const x = Math.max(left, xOf(at));
		element.style.transform = `translateX(${Math.round(x)}px)`;
		element.style.width = `${Math.max(0, Math.min(right, to) - x)}px`;
		const isLeft = x > (left + right) / 2;
		element.classList.toggle("left", isLeft);
		const width = (widths[index] ?? 0) + 2 * GAP_PX;
		if (text) labels.push({ element, left: isLeft ? x - width : x, right: isLeft ? x : x + width });
	}
	for (const [index, row] of labelRows(labels, MAX_ROWS).entries()) {
		const { classList, style } = labels[index]!.element;
		classList.toggle("crowded", row === undefined);
		style.setProperty("--raised", `${(row ?? 0) * ROW_PX}px`);
	}
}
</script>

{#each shown as { text, token, until, isCursor }, index (index)}
	<div
		class="marker"
		class:stretch={until !== null}
		class:cursor={isCursor}
		style:--ink="var({token})"
		bind:this={elements[index]}
		aria-hidden="true"
		data-testid="plot-mark"
	>
		{#if text}
			<span class="truncate" bind:offsetWidth={widths[index]}>{text}</span>
		{/if}
	</div>
{/each}

<style>
.marker {
	position: absolute;
	inset: 0 auto 0 0;
	/* Above the canvas, which is added to the plot later. */
	z-index: 1;
	border-left: 2px solid var(--ink);
	pointer-events: none;
}

.stretch {
	background: color-mix(in srgb, var(--ink) 16%, transparent);
}

.cursor {
	border-left: 1px dashed var(--ink);
}

span {
	position: absolute;
	bottom: calc(var(--raised, 0px) + 2px);
	left: 4px;
	max-width: 140px;
	padding: 0 5px;
	border-radius: 6px;
	background: var(--surface-2);
	color: var(--text-0);
	font-size: 12px;
	line-height: 18px;
}

.marker:global(.crowded) span {
	visibility: hidden;
}

.marker:global(.left) span {
	left: auto;
	right: calc(100% + 4px);
}
</style>
