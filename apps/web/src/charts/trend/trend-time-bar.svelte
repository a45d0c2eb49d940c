<script lang="ts">
import ChevronLeft from "@lucide/svelte/icons/chevron-left";
import ChevronRight from "@lucide/svelte/icons/chevron-right";
import ZoomIn from "@lucide/svelte/icons/zoom-in";
import ZoomOut from "@lucide/svelte/icons/zoom-out";
import { syncClockWithUrl } from "../../stores/clock/clock-url.svelte.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { duration } from "../../text/duration.ts";
import { word } from "../../text/word.ts";
import ReplayControl from "../replay-control.svelte";
import TimeRangeDialog from "./time-range-dialog.svelte";
import type { TrendAxis } from "./trend-axis.svelte.ts";
import { isTrendWindow, TREND_WINDOWS } from "./trend-window.ts";

interface Props {
	axis: TrendAxis;
	/** Default window length for the signals shown. */
	ownMs: number;
}

const { axis, ownMs }: Props = $props();

syncClockWithUrl({ isWindow: isTrendWindow, ownMs: () => ownMs });

const behind = $derived(pulse.poll(() => viewClock.behindMs()));
const step = $derived(axis.windowMs / 2);
const windowText = (ms: number): string => (duration(ms) === "1 d" ? "24 h" : duration(ms));
</script>

<div class="bar flex flex-wrap gap-y-2 gap-x-2.5 phone:w-full">
	<fieldset class="group phone:w-full">
		<legend class="hint">Time</legend>
		<button
			type="button"
			class="live"
			aria-pressed={axis.live}
			title="Follow the newest values (space)"
			data-testid="time-live"
			onclick={() => viewClock.goLive()}
		>
			<span aria-hidden="true">●</span>
			Live
		</button>
		<button
			type="button"
			aria-pressed={!axis.live}
			data-testid="time-freeze"
			onclick={() => (axis.live ? viewClock.freeze() : viewClock.goLive())}
		>
			{axis.live ? "Freeze" : "Frozen"}
		</button>
		<button type="button" aria-label="Scroll back {duration(step)}" onclick={() => axis.pan(-step)}>
			<ChevronLeft size={17} aria-hidden="true" />
		</button>
		<span
			class="behind self-center min-w-14.5 text-center text-muted"
			class:held={!axis.live}
			data-testid="time-behind"
			>{axis.live ? word("now") : `−${duration(behind)}`}</span
		>
		<button
			type="button"
			aria-label="Scroll forward {duration(step)}"
			disabled={axis.live}
			onclick={() => axis.pan(step)}
		>
			<ChevronRight size={17} aria-hidden="true" />
		</button>
		{#if !axis.live}
			<ReplayControl />
		{/if}
	</fieldset>
	<fieldset class="group phone:w-full">
		<legend class="hint">Window</legend>
		{#each TREND_WINDOWS as ms (ms)}
			<button
				type="button"
				aria-pressed={axis.windowMs === ms}
				data-testid="window-{ms}"
				onclick={() => viewClock.showWindow(ms)}
			>
				{windowText(ms)}
			</button>
		{/each}
		{#if !TREND_WINDOWS.includes(axis.windowMs)}
			<button type="button" aria-pressed="true">{windowText(axis.windowMs)}</button>
		{/if}
	</fieldset>
	<fieldset class="group phone:w-full">
		<legend class="hint">Time range</legend>
		<button
			type="button"
			aria-pressed={axis.isSelecting}
			aria-label="Drag to zoom"
			title="Drag to zoom (or Shift+drag; + and − on a plot)"
			data-testid="zoom-select"
			onclick={() => (axis.isSelecting = !axis.isSelecting)}
		>
			<ZoomIn size={17} aria-hidden="true" />
		</button>
		<button type="button" aria-label="Zoom out" data-testid="zoom-out" onclick={() => axis.zoom(3)}>
			<ZoomOut size={17} aria-hidden="true" />
		</button>
		<TimeRangeDialog {axis} />
	</fieldset>
</div>

<style>
.group {
	display: flex;
	background: var(--surface-1);
	border: 1px solid var(--line);
	border-radius: 11px;
	min-height: 36px;
	overflow: hidden;
}

.group > :global(button) {
	display: flex;
	align-items: center;
	gap: 6px;
	min-height: 36px;
	padding: 0 12px;
	color: var(--text-1);
	white-space: nowrap;
}

.group > :global(button:hover:not(:disabled)) {
	color: var(--text-0);
}

.group > :global(button:focus-visible) {
	outline-offset: -2px;
}

button[aria-pressed="true"] {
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

.held {
	color: var(--warn);
}

.group > :global(select) {
	min-height: 36px;
	padding: 0 8px;
	background: var(--surface-1);
	color: var(--text-1);
}

@media (max-width: 760px) {
	.group {
		flex-wrap: wrap;
		min-height: var(--touch);
	}

	.group > :global(button) {
		min-height: var(--touch);
	}

	.group > :global(button),
	.behind {
		flex: 1 0 auto;
		justify-content: center;
		min-width: var(--touch);
		padding: 0 4px;
	}
}
</style>
