<script lang="ts">
import TimeLabels from "../../../charts/dashboard/time-labels.svelte";
import { windowText } from "../../../charts/trend/time-text.ts";
import { addClockToHistory } from "../../../stores/clock/clock-url.svelte.ts";
import { router } from "../../../stores/navigation/router.svelte.ts";
import { dateText } from "../../../text/date-text.ts";
import { word } from "../../../text/word.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import Overview from "./overview.svelte";
import type { TimeMode } from "./timeline.svelte.ts";

const { viewer }: { viewer: ViewerState } = $props();

const MODE_LABELS: Record<TimeMode, string> = {
	elapsed: "Since the start",
	aligned: "Align the starts",
	clock: "Time of day",
};

const { axis, timeline } = $derived(viewer);

function choose(mode: TimeMode): void {
	const movesSamples = mode === "aligned" || timeline.mode === "aligned";
	addClockToHistory();
	router.setQuery({ time: mode });
	if (!movesSamples || timeline.whole === undefined) return;
	axis.clearSelection();
	axis.moveTo(timeline.whole);
}
</script>

<div
	class="foot viewer-row"
	class:wall={viewer.isWall}
	class:quiet={viewer.isDashboard && (axis.live || viewer.isWall)}
	style:--scale={viewer.scale}
	class:lifted={axis.selected}
	style:--panel-height="{viewer.panelPx}px"
>
	<p class="self-center pl-2.5 text-caption phone:hidden" class:invisible={viewer.isDashboard}>
		{timeline.mode === "clock" ? dateText(axis.window.fromMs) : ""}
	</p>
	<div class="relative h-[calc(24px*var(--scale))] overflow-hidden text-caption" data-testid="time-axis">
		<div class="time-area" bind:clientWidth={axis.widthPx}>
			{#if !viewer.isDashboard}
				<TimeLabels ticks={viewer.ticks} {...axis.window} widthPx={axis.widthPx} cursor={viewer.cursorTick} />
			{:else if axis.live}
				<span class="period">Last {windowText(axis.windowMs)}</span>
			{:else}
				<span class="period"
					>{timeline.text(axis.window.fromMs, 1_000)} – {timeline.text(axis.window.toMs, 1_000)}</span
				>
			{/if}
		</div>
	</div>
	{#if timeline.whole && !axis.live && !viewer.isWall}
		<div class={["contents", axis.selected ? "phone:hidden" : "phone:flex"]}>
			<div class="self-center">
				{#if timeline.modes.length > 1}
					<select
						class="select select-sm select-ghost pl-2.5 text-soft"
						aria-label="Time axis"
						bind:value={() => timeline.mode, choose}
					>
						{#each timeline.modes as mode (mode)}
							<option value={mode}>{word(MODE_LABELS[mode])}</option>
						{/each}
					</select>
				{/if}
			</div>
			<Overview {viewer} whole={timeline.whole} />
		</div>
	{/if}
</div>

<style>
.foot {
	position: sticky;
	bottom: 0;
	z-index: 2;
	padding-bottom: 4px;
	background: var(--surface-0);
}

.period {
	font-size: calc(12px * var(--scale));
	position: absolute;
	top: 5px;
	right: 4px;
	white-space: nowrap;
}

/* The cards have their own axes, so only the strip of all data needs to stay in view. */
.foot.quiet {
	position: static;
}

@media (max-width: 760px) {
	/* Above the bottom bar. */
	.foot:not(.wall) {
		bottom: calc(60px + env(safe-area-inset-bottom));
		box-shadow: 0 4px var(--surface-0);
	}
}

@media (max-width: 1000px) {
	/* Above the sheet with the selection's statistics. */
	.foot.lifted {
		bottom: var(--panel-height);
	}
}

@media (max-height: 400px) {
	.foot {
		position: static;
	}
}
</style>
