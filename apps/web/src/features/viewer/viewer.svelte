<script lang="ts">
import {
	FULL_WIDTH,
	filterSignals,
	isViewWindow,
	plainKey,
	signalKey,
	writeViewQuery,
} from "@sensocto/protocol";
import { type Snippet, untrack } from "svelte";
import { innerHeight, innerWidth } from "svelte/reactivity/window";
import LaneGrid from "../../charts/dashboard/lane-grid.svelte";
import { isRecording } from "../../charts/trend/data/is-recording.ts";
import { VALUE_AXIS_PX } from "../../charts/trend/plot-canvas.ts";
import { changes } from "../../stores/changes.svelte.ts";
import { readClockQuery } from "../../stores/clock/clock-query.ts";
import { syncClockWithUrl } from "../../stores/clock/clock-url.svelte.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import EventList from "./events/event-list.svelte";
import EventRow from "./events/event-row.svelte";
import Lane from "./lanes/lane.svelte";
import { plotGestures } from "./lanes/plot-gestures.ts";
import SidePanel from "./side-panel.svelte";
import ClockOffer from "./time/clock-offer.svelte";
import TimeAxis from "./time/time-axis.svelte";
import TimeBar from "./time/time-bar.svelte";
import { isCard } from "./view/view.ts";
import type { ViewerSignal } from "./view/viewer-signals.ts";
import type { ViewerState } from "./viewer-state.svelte.ts";

interface Props {
	viewer: ViewerState;
	/** Controls at the end of the toolbar. */
	actions?: Snippet;
	/** The last part of the side panel. */
	about?: Snippet;
	/** The form for a signal's name, colour and usual range. */
	settings?: Snippet<[signal: ViewerSignal, close: () => void]>;
}

const { viewer, actions, about, settings }: Props = $props();

/** Number of lanes whose events stay listed while they are outside the screen. */
const KEPT_LANES = 4;

/** Number of cards that keep their number outside the screen. */
const KEPT_CARDS = 16;

/** Minimum height of a plot in a card, before the grid's scale. On a wall, the rows share the screen. */
const CARD_PLOT_PX = { page: 150, wall: 70 } as const;

const { axis, timeline, view } = untrack(() => viewer);

const bounds = $derived(timeline.isRecorded ? timeline.whole : undefined);
$effect.pre(() => {
	viewClock.recordedUntil = bounds?.toMs;
	viewClock.lagMs = timeline.lagMs;
	return () => {
		viewClock.recordedUntil = undefined;
		viewClock.lagMs = 0;
	};
});
syncClockWithUrl({
	isWindow: isViewWindow,
	ownMs: () => view.saved?.window_ms ?? (bounds ? bounds.toMs - bounds.fromMs : viewer.suitedMs),
});

// A saved view with a fixed range opens on it. A URL with a window but no time is live.
$effect(() => {
	router.arrivals;
	untrack(() => {
		const at = view.saved?.at;
		if (at !== undefined && !router.query.has("at") && !router.query.has("window")) viewClock.hold(at);
	});
});

// A recording is never live. It opens on the range in its URL, and otherwise on all of it.
$effect(() => {
	router.arrivals;
	axis.live;
	if (timeline.isRecorded) untrack(openRecording);
});

function openRecording(): void {
	if (bounds === undefined) return;
	const query = view.saved && !router.query.has("window") ? writeViewQuery(view.saved) : router.query;
	const { heldAt, windowMs } = readClockQuery(query, isViewWindow, Number.POSITIVE_INFINITY);
	if (heldAt !== undefined) viewClock.hold(heldAt);
	else if (windowMs !== undefined) axis.moveTo({ fromMs: bounds.fromMs, toMs: bounds.fromMs + windowMs });
	else axis.moveTo(bounds);
}

// An old link, a shift or the removal of a recording can leave the window beside all samples.
$effect(() => {
	const { fromMs, toMs } = axis.window;
	if (bounds && (toMs < bounds.fromMs || fromMs > bounds.toMs)) untrack(() => axis.moveTo(bounds));
});

$effect(() => {
	if (bounds === undefined || viewClock.replaySpeed === 0 || axis.window.toMs < bounds.toMs) return;
	viewClock.replay(0);
	viewClock.hold(bounds.toMs);
});

const lanes = $derived(view.lanes.map((lane) => ({ lane, signals: viewer.signalsOf(lane.signals) })));
const labelled = $derived(lanes.filter(({ signals }) => signals[0]?.groups.length === 0));
const kept = $derived([
	...labelled.slice(0, KEPT_LANES),
	...lanes.filter(({ signals }) => isCard(signals[0]!.kind)).slice(0, KEPT_CARDS),
]);
const notes = $derived(viewer.matching(viewer.noteEvents).toSorted((a, b) => a.atMs - b.atMs));

/** One or two waveforms among slow values get more height, because their shape matters. */
const hasFewWaves = $derived(viewer.plotted.filter(({ type }) => type.waveform).length <= 2);
const weightOf = ([first]: readonly ViewerSignal[]): number =>
	hasFewWaves && !viewer.isDashboard && first?.type.waveform ? 1.5 : 1;

/** The plots share the screen's height, down to a minimum at which eight fit a laptop and four a phone. */
const height = $derived.by(() => {
	if (viewer.isDashboard) return viewer.scale * CARD_PLOT_PX[viewer.isWall ? "wall" : "page"];
	const plots = lanes.reduce(
		(sum, { signals }) => sum + weightOf(signals) * (signals[0]?.groups.length ?? 0),
		0,
	);
	const maps = lanes.filter(({ signals }) => signals[0]?.type.tile === "map").length;
	const isPhone = (innerWidth.current ?? 0) <= 760;
	const controlsPx = isPhone ? 250 : 200;
	const otherPx =
		(viewer.isWall ? 100 : controlsPx) +
		40 * (labelled.length + Math.sign(viewer.noteEvents.length)) +
		200 * maps;
	const share = ((innerHeight.current ?? 0) - otherPx) / Math.max(1, plots) - (isPhone ? 26 : 1);
	return Math.floor(
		Math.max(isPhone || viewer.isWall ? 54 : 64, isPhone && !viewer.isWall ? Math.min(340, share) : share),
	);
});

/** Whether the side panel is below the lanes. */
const isNarrow = $derived(viewer.isDashboard || (innerWidth.current ?? 0) <= 1_000);

const tracks = $derived([...viewer.readers.values()].map(({ track }) => track));
/** A lane shows the error of its filter itself. */
const error = $derived(
	[...viewer.readers.values()].find(({ samples, track }) => track.error && !samples?.isRejected)?.track.error,
);
</script>

{#each viewer.isWall
	? []
	: view.sensors.filter((each) => !each.formula_id && !isRecording(each)) as sensor (sensor.sensor_id)}
	<ClockOffer {sensor} showsName={view.sensors.length > 1} />
{/each}

<div
	class="viewer"
	class:wall={viewer.isWall}
	class:dashboard={viewer.isDashboard}
	style:--lane-height="{height}px"
	style:--plain-axis-width="{VALUE_AXIS_PX}px"
>
	{#if !viewer.isWall}
		<div class="bar cluster gap-2 phone:gap-1 col-span-full">
			<TimeBar {viewer} />
			{#if actions}
				<div class="hstack gap-1.5 ml-auto">{@render actions()}</div>
			{/if}
		</div>
	{/if}
	<div class="lanes min-w-0" {@attach plotGestures(axis)}>
		{#each view.missing as id (signalKey(id))}
			<p class="py-1 text-soft wrap-anywhere" role="status">
				{id.attributeId}
				of {id.sensorId} is unavailable: it was deleted, or you don't have access.
				<button
					type="button"
					class={["btn btn-sm", viewer.isWall && "hidden"]}
					onclick={() => view.change((all) => filterSignals(all, (key) => plainKey(key) !== signalKey(id)))}
				>
					Remove
				</button>
			</p>
		{/each}
		{#if error}
			<p class="py-1 text-warn text-sm" role="alert">▲ Could not load history: {error.message}</p>
		{/if}
		{#if tracks.some(({ isPartial }) => isPartial)}
			<p class="py-1 text-soft text-sm" role="status">
				This time range has too many samples, so only a selection is shown. Choose a shorter range to see all
				of them.
			</p>
		{/if}
		{#if isNarrow && !viewer.isWall && !viewer.isDashboard}
			<EventList {viewer} isFolded />
		{/if}
		{#key changes.sensors.of(view.sensorIds)}
			<LaneGrid isStacked={!viewer.isDashboard} fillsHeight={viewer.isWall} bind:scale={viewer.scale}>
				{#if viewer.noteEvents.length > 0}
					<div class="lane-card border-b border-line" style:--quarters={FULL_WIDTH} data-testid="notes-lane">
						<EventRow {viewer} name="Notes" token="--accent" events={notes} />
					</div>
				{/if}
				{#each lanes as entry (entry.lane.signals[0])}
					<Lane
						{viewer}
						{...entry}
						height={Math.floor(height * weightOf(entry.signals))}
						{settings}
						isKept={kept.includes(entry)}
					/>
				{/each}
			</LaneGrid>
			<TimeAxis {viewer} />
		{/key}
	</div>
	<div class="side relative vstack content-start gap-4">
		{#if !viewer.isWall}
			{#if axis.selected || !viewer.isDashboard}
				<SidePanel {viewer} isBelow={isNarrow} />
			{/if}
			{#if !isNarrow || viewer.isDashboard}
				<EventList {viewer} isFolded={isNarrow} />
			{/if}
			{@render about?.()}
		{/if}
		{#if [...view.signals.values()].some(({ type }) => type.medical)}
			<p class="text-caption">Not a medical device</p>
		{/if}
		<p class="hint" aria-live="polite">{viewer.arranging.announcement}</p>
	</div>
</div>

<style>
.viewer {
	--head-width: 142px;
	--name-size: 13px;
	--value-size: 17px;
	--axis-width: var(--plain-axis-width);
	display: grid;
	grid-template-columns: minmax(0, 1fr);
	column-gap: 10px;
}

.viewer :global(.viewer-row) {
	display: grid;
	grid-template-columns: var(--head-width) minmax(0, 1fr);
}

/* The part of a row that the time axis spans. */
.viewer :global(.time-area) {
	position: absolute;
	inset: 0 0 0 var(--axis-width);
}

.dashboard :global(.lane-grid) {
	--head-width: 0px;
	--tools-width: 26px;
	--name-size: 1em;
	--value-size: 1.3em;
	--axis-width: calc(var(--plain-axis-width) * var(--scale));
	margin-top: 12px;
}

.dashboard :global(.lane-grid .viewer-row) {
	display: flex;
	flex: auto;
	flex-direction: column;
}

.dashboard :global(.lane-grid :is(.head .text-caption, .head .text-xs)) {
	font-size: 0.9em;
}

.wall.dashboard :global(.lane-grid) {
	--tools-width: 0px;
	margin-top: 8px;
}

/* The cards fill the screen below the title. */
.wall.dashboard {
	min-height: calc(100dvh - max(44px, 3.6vw));
	grid-template-rows: 1fr auto;
}

.wall.dashboard .lanes {
	display: flex;
	flex-direction: column;
}

.bar {
	padding-block: 7px;
	border-bottom: 1px solid var(--line);
	background: var(--surface-0);
}

@media (min-width: 1001px) {
	.viewer:not(.wall, .dashboard) {
		grid-template-columns: minmax(0, 1fr) 224px;
	}

	.viewer:not(.wall, .dashboard) .side {
		position: sticky;
		top: 113px;
		max-height: calc(100dvh - 121px);
		overflow-y: auto;
		padding: 4px 4px 4px 12px;
		border-left: 1px solid var(--line);
	}

	.wall:not(.dashboard) {
		--head-width: 230px;
		--name-size: clamp(13px, var(--lane-height) / 6, 20px);
		--value-size: clamp(20px, var(--lane-height) / 3, 44px);
	}

	.wall:not(.dashboard) :global(.signal-status) {
		font-size: var(--name-size);
	}
}

@media (min-width: 1001px) and (min-height: 601px) {
	.bar {
		position: sticky;
		top: 64px;
		z-index: 5;
	}
}

@media (max-width: 760px) {
	.viewer {
		--value-size: 15px;
	}

	.viewer :global(.viewer-row) {
		grid-template-columns: minmax(0, 1fr);
	}
}
</style>
