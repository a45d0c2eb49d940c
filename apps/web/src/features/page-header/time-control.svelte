<script lang="ts">
import ChevronLeft from "@lucide/svelte/icons/chevron-left";
import ChevronRight from "@lucide/svelte/icons/chevron-right";
import ReplayControl from "../../charts/replay-control.svelte";
import { syncClockWithUrl } from "../../stores/clock/clock-url.svelte.ts";
import { viewClock, WINDOWS } from "../../stores/clock/view-clock.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { duration } from "../../text/duration.ts";

syncClockWithUrl({ isWindow: (ms) => WINDOWS.includes(ms) });

const live = $derived(viewClock.mode === "live");
const behind = $derived(pulse.poll(() => viewClock.behindMs()));
const step = $derived(viewClock.windowMs / 2);
</script>

<fieldset class="time hstack min-h-9 bg-surface-1 border border-line rounded-field" aria-label="Time">
	<button
		type="button"
		class="live"
		aria-pressed={live}
		title="Follow the newest values (space)"
		data-testid="time-live"
		onclick={() => viewClock.goLive()}
	>
		<span aria-hidden="true">●</span>
		Live
	</button>
	<button
		type="button"
		aria-pressed={!live}
		title={live ? "Freeze all plots" : "Frozen; press Live or Space to resume"}
		data-testid="time-freeze"
		onclick={() => (live ? viewClock.freeze() : viewClock.goLive())}
	>
		{live ? "Freeze" : "Frozen"}
	</button>
	{#if !live}
		<button type="button" aria-label="Scroll back {duration(step)}" onclick={() => viewClock.scroll(-step)}>
			<ChevronLeft size={16} aria-hidden="true" />
		</button>
		<span class="behind self-center min-w-13 text-center text-warn" role="status" data-testid="time-behind"
			>−{duration(behind)}</span
		>
		<button type="button" aria-label="Scroll forward {duration(step)}" onclick={() => viewClock.scroll(step)}>
			<ChevronRight size={16} aria-hidden="true" />
		</button>
		<ReplayControl />
	{/if}
	<select
		aria-label="Window"
		data-testid="time-window"
		value={viewClock.windowMs}
		onchange={(event) => viewClock.chooseWindow(Number(event.currentTarget.value))}
	>
		{#each WINDOWS as ms (ms)}
			<option value={ms}>{duration(ms)}</option>
		{/each}
		{#if !WINDOWS.includes(viewClock.windowMs)}
			<option value={viewClock.windowMs}>{duration(viewClock.windowMs)}</option>
		{/if}
	</select>
</fieldset>

<style>
.time > :global(button) {
	display: flex;
	align-items: center;
	gap: 6px;
	min-height: 34px;
	padding: 0 12px;
	color: var(--text-1);
}

.time > button:first-child {
	border-radius: 10px 0 0 10px;
}

.time > :global(button:hover) {
	color: var(--text-0);
}

button[aria-pressed="true"] {
	background: var(--surface-3);
	color: var(--text-0);
}

.live[aria-pressed="true"] span {
	color: var(--ok);
}

.time > :global(select) {
	min-height: 34px;
	padding: 0 8px;
	background: var(--surface-1);
	color: var(--text-1);
}

.time > select {
	border-radius: 0 10px 10px 0;
}

@media (max-width: 760px) {
	.time {
		flex-wrap: wrap;
	}

	/* Narrow enough for three buttons beside it, in German too. */
	.time > :global(button) {
		min-height: var(--touch);
		padding: 0 9px;
	}

	.time > :global(select) {
		min-height: var(--touch);
		padding: 0 4px;
	}
}
</style>
