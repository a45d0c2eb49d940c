<script lang="ts">
import ChevronLeft from "@lucide/svelte/icons/chevron-left";
import ChevronRight from "@lucide/svelte/icons/chevron-right";
import Ruler from "@lucide/svelte/icons/ruler";
import ZoomIn from "@lucide/svelte/icons/zoom-in";
import ZoomOut from "@lucide/svelte/icons/zoom-out";
import ReplayControl from "../../../charts/replay-control.svelte";
import TimeRangeDialog from "../../../charts/trend/time-range-dialog.svelte";
import { windowText } from "../../../charts/trend/time-text.ts";
import { TREND_WINDOWS } from "../../../charts/trend/trend-window.ts";
import { addClockToHistory } from "../../../stores/clock/clock-url.svelte.ts";
import { viewClock } from "../../../stores/clock/view-clock.svelte.ts";
import { duration } from "../../../text/duration.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";

const { viewer }: { viewer: ViewerState } = $props();

const { axis, timeline } = $derived(viewer);
const { isRecorded, whole } = $derived(timeline);
const step = $derived(axis.windowMs / 2);
const showsAll = $derived(isRecorded && whole !== undefined && axis.covers(whole));
const presets = $derived(
	TREND_WINDOWS.filter((ms) => !isRecorded || !whole || ms < whole.toMs - whole.fromMs),
);

/** A recording keeps its marked time or its left edge, and a live sensor its right edge. */
function setWindow(ms: number): void {
	const fromMs = axis.cursorMs === undefined ? axis.window.fromMs : axis.cursorMs - ms / 2;
	addClockToHistory();
	if (isRecorded) axis.moveTo({ fromMs, toMs: fromMs + ms });
	else viewClock.showWindow(ms);
}

/** A tap leaves the cursor behind, and the lanes would go on showing its time. */
function goLive(): void {
	axis.point(undefined);
	viewClock.goLive();
}

function showAll(): void {
	addClockToHistory();
	viewClock.replay(0);
	if (timeline.whole) axis.moveTo(timeline.whole);
}

/** At its end, a recording plays from its start. */
function rewind(): void {
	if (!isRecorded || !whole || axis.window.toMs < whole.toMs) return;
	const windowMs = showsAll ? Math.min(viewer.suitedMs, (whole.toMs - whole.fromMs) / 4) : axis.windowMs;
	axis.show({ fromMs: whole.fromMs, toMs: whole.fromMs + windowMs });
}
</script>

<fieldset class="group">
	<legend class="hint">Time</legend>
	{#if !isRecorded}
		<button
			type="button"
			class="live"
			aria-pressed={axis.live}
			title="Follow the newest values (space)"
			data-testid="time-live"
			onclick={goLive}
		>
			<span aria-hidden="true">●</span>
			Live
		</button>
		<button
			type="button"
			class:wide={!axis.live}
			aria-pressed={!axis.live}
			data-testid="time-freeze"
			onclick={() => (axis.live ? viewClock.freeze() : viewClock.goLive())}
		>
			{axis.live ? "Freeze" : "Frozen"}
		</button>
	{/if}
	<button
		type="button"
		class="wide"
		aria-label="Scroll back {duration(step)}"
		disabled={showsAll}
		onclick={() => axis.pan(-step)}
	>
		<ChevronLeft size={17} aria-hidden="true" />
	</button>
	<button
		type="button"
		class="wide"
		aria-label="Scroll forward {duration(step)}"
		disabled={axis.live || showsAll}
		onclick={() => axis.pan(step)}
	>
		<ChevronRight size={17} aria-hidden="true" />
	</button>
	{#if !axis.live}
		<ReplayControl onplay={rewind} />
	{/if}
</fieldset>
<fieldset class="group">
	<legend class="hint">Window</legend>
	{#each presets as ms (ms)}
		<button
			type="button"
			class="wide"
			aria-pressed={axis.windowMs === ms}
			data-testid="window-{ms}"
			onclick={() => setWindow(ms)}
		>
			{windowText(ms)}
		</button>
	{/each}
	<select class="hidden phone:block" aria-label="Window" bind:value={() => axis.windowMs, setWindow}>
		{#each [...new Set([...presets, axis.windowMs])].sort((a, b) => a - b) as ms (ms)}
			<option value={ms}>{windowText(ms)}</option>
		{/each}
	</select>
	<button type="button" aria-pressed={showsAll} disabled={!whole} data-testid="window-all" onclick={showAll}>
		All
	</button>
</fieldset>
<fieldset class="group">
	<legend class="hint">Time range</legend>
	<button
		type="button"
		class="wide"
		aria-label="Zoom in"
		title="Zoom in (Ctrl+wheel, or + on a plot)"
		data-testid="zoom-in"
		onclick={() => axis.zoom(1 / 3)}
	>
		<ZoomIn size={17} aria-hidden="true" />
	</button>
	<button
		type="button"
		class="wide"
		aria-label="Zoom out"
		data-testid="zoom-out"
		disabled={showsAll}
		onclick={() => axis.zoom(3)}
	>
		<ZoomOut size={17} aria-hidden="true" />
	</button>
	<button
		type="button"
		aria-pressed={axis.isSelecting}
		aria-label="Drag to measure"
		title="Drag to measure (or Shift+drag)"
		data-testid="zoom-select"
		onclick={() => (axis.isSelecting = !axis.isSelecting)}
	>
		<Ruler size={17} aria-hidden="true" />
	</button>
	<TimeRangeDialog {axis} originMs={timeline.originMs} />
</fieldset>

<style>
.group {
	display: flex;
	background: var(--surface-1);
	border: 1px solid var(--line);
	border-radius: 11px;
	overflow: hidden;
	font-size: 13px;
}

.group > :global(:is(button, select)) {
	min-height: 32px;
	padding: 0 8px;
	background: var(--surface-1);
	color: var(--text-1);
	white-space: nowrap;
	outline-offset: -2px;
}

.group > :global(button) {
	display: flex;
	align-items: center;
	justify-content: center;
	gap: 5px;
}

.group > :global(button:hover:not(:disabled)) {
	color: var(--text-0);
}

.group > button[aria-pressed="true"] {
	background: var(--surface-3);
	color: var(--text-0);
}

button:disabled {
	opacity: 0.4;
	cursor: default;
}

.live[aria-pressed="true"] span {
	color: var(--ok);
}

@media (max-width: 760px) {
	.group > :global(:is(button, select)) {
		min-width: var(--touch);
		min-height: var(--touch);
		padding: 0 4px;
	}

	/* Without arrows, all controls fit in one row, so that freezing does not move the lanes. */
	.group > :global(select) {
		appearance: none;
		padding: 0;
		text-align: center;
	}

	.group > .wide {
		display: none;
	}
}
</style>
