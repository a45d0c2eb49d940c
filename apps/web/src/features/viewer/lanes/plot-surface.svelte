<script lang="ts">
import type { Snippet } from "svelte";
import type { ViewerState } from "../viewer-state.svelte.ts";

interface Props {
	viewer: ViewerState;
	/** Accessible name of the plot. */
	label: string;
	/** The values at the cursor, for screen readers. */
	reading: string;
	/** Returns the time of the next or previous sample. */
	step: (timeMs: number, direction: 1 | -1) => number | undefined;
	/** Multiplies the span of the value axis, if the plot has one. */
	scale?: ((factor: number) => void) | undefined;
	testid: string;
	children: Snippet;
}

const { viewer, label, reading, step, scale, testid, children }: Props = $props();

const axis = $derived(viewer.axis);
const percent = (timeMs: number): number => 100 * Math.min(1.01, Math.max(-0.01, axis.shareOf(timeMs)));

function onkeydown(event: KeyboardEvent): void {
	if (event.ctrlKey || event.metaKey || event.altKey) return;
	const { fromMs, toMs } = axis.window;
	const at = axis.cursorMs ?? toMs;
	const moveCursor = (direction: 1 | -1): void => {
		const target = event.shiftKey ? at + (direction * axis.windowMs) / 20 : step(at, direction);
		axis.point(Math.min(toMs, Math.max(fromMs, target ?? at)));
	};
	if (event.key === "ArrowLeft") moveCursor(-1);
	else if (event.key === "ArrowRight") moveCursor(1);
	else if (event.key === "Home") axis.point(fromMs);
	else if (event.key === "End") axis.point(toMs);
	else if (event.key === "PageUp") axis.pan(-axis.windowMs);
	else if (event.key === "PageDown") axis.pan(axis.windowMs);
	else if (event.key === "ArrowUp" && scale) scale(0.5);
	else if (event.key === "ArrowDown" && scale) scale(2);
	else if (event.key === "+" || event.key === "=") axis.zoom(0.5);
	else if (event.key === "-") axis.zoom(2);
	else if (event.key === "Enter") axis.select(axis.markedMs ?? at, at);
	else if (event.key === "Escape") {
		axis.point(undefined);
		axis.clearSelection();
	} else return;
	event.preventDefault();
}
</script>

{#if viewer.isWall}
	<div class="absolute inset-0" role="img" aria-label={label} data-testid={testid}>{@render children()}</div>
{:else}
	<div
		class="surface absolute inset-0"
		class:selecting={axis.isSelecting}
		role="slider"
		tabindex="0"
		aria-label={label}
		aria-valuemin="0"
		aria-valuemax={axis.windowMs}
		aria-valuenow={axis.cursorMs === undefined
			? axis.windowMs
			: Math.round(axis.cursorMs - axis.span().fromMs)}
		aria-valuetext={axis.cursorMs === undefined
			? "arrow keys step through the samples, page up and down scroll, plus and minus zoom, enter selects"
			: `${viewer.timeline.text(axis.cursorMs)}, ${reading}`}
		data-plot
		data-testid={testid}
		{onkeydown}
	>
		{@render children()}
		<div class="time-area overflow-hidden pointer-events-none" data-time-area>
			{#if axis.selected}
				<div
					class="band"
					style:left="{percent(axis.selected.fromMs)}%"
					style:right="{100 - percent(axis.selected.toMs)}%"
					data-testid="selected"
				></div>
			{/if}
			{#if axis.cursorMs !== undefined}
				<div class="absolute inset-0 border-l border-soft" style:translate="{percent(axis.cursorMs)}%"></div>
			{/if}
		</div>
	</div>
{/if}

<style>
.surface {
	touch-action: pan-y;
	cursor: crosshair;
	outline-offset: -2px;
	scroll-margin-block: 130px 160px;
	-webkit-user-select: none;
	user-select: none;
}

.selecting {
	cursor: ew-resize;
}

.band {
	position: absolute;
	inset-block: 0;
	border-inline: 1px solid var(--accent);
	background: color-mix(in srgb, var(--accent) 14%, transparent);
}
</style>
