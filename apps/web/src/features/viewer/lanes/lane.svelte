<script lang="ts">
import Ellipsis from "@lucide/svelte/icons/ellipsis";
import type { Lane } from "@sensocto/protocol";
import { type Snippet, untrack } from "svelte";
import { SvelteSet } from "svelte/reactivity";
import LaneCard from "../../../charts/dashboard/lane-card.svelte";
import { payloadNumber } from "../../../charts/readout/tile-facts.ts";
import { trendStats } from "../../../charts/trend/trend-stats.ts";
import { onVisibilityChange } from "../../../stores/attention/visibility.ts";
import { clockRevision } from "../../../stores/clock/sensor-clock.ts";
import { router } from "../../../stores/navigation/router.svelte.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
import CardContent from "../cards/card-content.svelte";
import { partsOf } from "../cards/card-reading.ts";
import ControlLane from "../controls/control-lane.svelte";
import EventRow from "../events/event-row.svelte";
import { eventAt } from "../events/event-search.ts";
import FilterTag from "../filter/filter-tag.svelte";
import LaneMenu from "../menu/lane-menu.svelte";
import LaneQuality from "../quality/lane-quality.svelte";
import { isCard, withFilter } from "../view/view.ts";
import { hasFigure, type ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import LaneHandle from "./lane-handle.svelte";
import { groupKey, lanePlots, type SignalGroup } from "./lane-plots.ts";
import LaneRow from "./lane-row.svelte";
import LineRow from "./line-row.svelte";
import LoadedSignal from "./loaded-signal.svelte";
import PlotSurface from "./plot-surface.svelte";
import SignalStatus from "./signal-status.svelte";
import StructureView from "./structure-view.svelte";

interface Props {
	viewer: ViewerState;
	lane: Lane;
	/** The lane's signals. There is at least one. */
	signals: readonly ViewerSignal[];
	/** Height of a plot that is not enlarged. */
	height: number;
	/** Whether the lane stays loaded outside the screen, because its events are listed or it shows one number. */
	isKept: boolean;
	settings: Snippet<[signal: ViewerSignal, close: () => void]> | undefined;
}

const { viewer, lane, signals, height, isKept, settings }: Props = $props();

let article: HTMLElement;
let isVisible = $state(false);
let isMenuOpen = $state(false);
let opensFilter = $state(false);
$effect(() => {
	if (!isMenuOpen) opensFilter = false;
});
const isDrawn = $derived(isVisible || viewer.drawsAll);

const first = $derived(signals[0]!);
const reader = $derived(viewer.readers.get(first.key));
const isMeasured = $derived(signals.some(({ key }) => key === viewer.measured?.key));
const isLoaded = $derived([isDrawn, isKept, isMeasured, isMenuOpen].includes(true));

// The kind outlasts the reader, so that the lane keeps its height outside the screen.
let kind = $state<"states" | "events" | "structure">();
$effect(() => {
	if (reader?.labels) kind = reader.labels.kind;
});

/** The groups that have had a number. Unused components of a vector get no plot. */
const used = new SvelteSet<string>();
const parts = $derived(signals.flatMap((signal) => signal.groups.map((group) => ({ signal, group }))));
const isPlotted = (part: SignalGroup): boolean => part.signal.groups.length === 1 || used.has(groupKey(part));
$effect(() => {
	for (const part of parts) if (!isPlotted(part) && hasNumber(part)) used.add(groupKey(part));
});

function hasNumber({ group, signal }: SignalGroup): boolean {
	const source = viewer.readers.get(signal.key);
	source?.version;
	const segments = untrack(() => source?.segments() ?? []);
	return group.components.some(({ index }) => {
		const latest = payloadNumber(signal.type, signal.attribute.last_value?.payload, index);
		return Number.isFinite(latest) || trendStats(segments, index, 0, Number.POSITIVE_INFINITY).n > 0;
	});
}

/** A control is its signal's own kind. */
const control = $derived(
	lane.kind === null && signals.length === 1 && first.filter === null ? first.attribute.control : undefined,
);
const isControlCard = $derived(control !== undefined && viewer.isDashboard);

/** The heading of a lane without a time axis. The others have one for each plot. */
const heading = $derived.by(() => {
	if (isControlCard) return lane.title ?? first.name;
	if (!isCard(first.kind)) return undefined;
	const part = first.kind === "xy" ? undefined : partsOf(first)[0]?.label;
	return lane.title ?? [...signals.map(({ name }) => name), part].filter(Boolean).join(", ");
});
const name = $derived(heading ?? lane.title ?? first.name);

const isFigure = $derived(hasFigure(first.type));
const filteredSignal = $derived(signals.find(({ filter }) => filter !== null));
const plots = $derived(lanePlots(parts.some(isPlotted) ? parts.filter(isPlotted) : parts.slice(0, 1)));
/** A card shows a map or a figure without the plots of its numbers, which would make its whole row taller. */
const hasPlots = $derived(!isCard(first.kind) && !(isFigure && viewer.isDashboard && signals.length === 1));
const figurePx = $derived(viewer.isDashboard ? 310 : 260);
const structureHeight = $derived((isFigure ? figurePx : 130) * (lane.isTall ? 2 : 1));
const { arranging } = $derived(viewer);

const latest = $derived.by(() => {
	if (!reader?.labels || first.attribute.control?.kind === "button") return undefined;
	if (reader.labels.hasTooManyChanges) return "Too many changes. Zoom in.";
	if (viewer.axis.live) return reader.events.at(-1)?.text ?? reader.facts?.value.text;
	return eventAt(reader.events, reader.timeMs - reader.shiftMs, 0)?.text;
});

/** Whether the URL targets this lane. */
const isTargeted = $derived(signals.some(({ attributeId }) => attributeId === router.query.get("signal")));

function touch(): void {
	if (!isMeasured && first.groups.length > 0) viewer.touchedKey = first.key;
}

function editFilter(): void {
	opensFilter = true;
	isMenuOpen = true;
}

/** The button disappears with the filter, so the focus moves to the lane's menu. */
function removeFilter(): void {
	article.querySelector<HTMLElement>(".lane-menu")?.focus();
	viewer.view.change((all) => withFilter(all, [first.key], null));
}

function observe(element: HTMLElement): () => void {
	article = element;
	return onVisibilityChange(element, (visible) => (isVisible = visible));
}

function reveal(element: HTMLElement): void {
	element.scrollIntoView({ block: "center" });
	untrack(touch);
}
</script>

{#if isLoaded}
	{#each signals as signal (`${signal.key}/${signal.type.type}/${signal.filter}/${signal.kind}/${clockRevision(signal.sensor)}`)}
		<LoadedSignal {viewer} {signal} {isVisible} />
	{/each}
{/if}

<LaneCard
	{heading}
	width={lane.width}
	isCompact={isControlCard
		? control?.kind === "switch" || control?.kind === "button"
		: isCard(first.kind) && first.kind !== "xy"}
	isTall={lane.isTall}
	class={{
		"lane relative": true,
		"border-b border-line": !viewer.isDashboard,
		"bg-plot": isMeasured && !viewer.isWall && !viewer.isDashboard,
		meant: isTargeted,
		dragged: arranging.dragged === first.key,
		target: arranging.target === first.key,
	}}
	aria-label={name}
	data-lane={first.key}
	aria-busy={isDrawn && signals.some(({ key }) => viewer.readers.get(key)?.isBusy !== false)}
	data-testid="attribute-{first.attributeId}"
	onpointerdown={touch}
	onfocusin={touch}
	{@attach observe}
	{@attach isTargeted && reveal}
>
	{#if !viewer.isWall}
		<LaneHandle
			{arranging}
			laneKey={first.key}
			{name}
			isOnCard={viewer.isDashboard}
			openMenu={() => (isMenuOpen = true)}
		/>
		<DialogButton
			label="Actions for {name}"
			icon={Ellipsis}
			testid="lane-menu"
			buttonClass="lane-menu"
			bind:isOpen={isMenuOpen}
		>
			{#snippet children(close)}
				<LaneMenu {viewer} {lane} {signals} {plots} {settings} {opensFilter} {close} />
			{/snippet}
		</DialogButton>
	{/if}
	{#if isCard(first.kind)}
		<CardContent {viewer} {lane} {signals} />
		{#if isDrawn}
			<LaneQuality {viewer} {signals} hasPlot={false} />
		{/if}
	{:else if isControlCard}
		<!-- The control follows below. -->
	{:else if signals.length === 1 && (isFigure || kind === "structure")}
		<LaneRow {viewer} height={structureHeight} legend={[]}>
			{#snippet header()}
				<h2>{first.name}</h2>
				{#if plots.length === 0 || !hasPlots}
					<SignalStatus {viewer} signal={first} />
				{/if}
			{/snippet}
			<div class="time-area flex flex-col pt-1 phone:left-0!" style:left={viewer.isDashboard ? 0 : undefined}>
				{#if reader && isVisible}
					<StructureView {viewer} signal={first} {reader} height={structureHeight - 8} />
				{/if}
			</div>
		</LaneRow>
		{#if plots.length === 0 && !viewer.isWall}
			<!-- The figure has no time axis, so this strip takes the cursor. -->
			<div class="relative h-8 ml-(--head-width) phone:ml-0">
				<PlotSurface
					{viewer}
					label={first.name}
					reading=""
					step={(timeMs, direction) => timeMs + direction * first.attribute.interval_ms}
					testid="events"
				>
					<div class="time-area my-1 rounded-md bg-surface-2"></div>
				</PlotSurface>
			</div>
		{/if}
	{:else if plots.length === 0}
		<EventRow
			{viewer}
			name={first.name}
			token={first.token}
			events={kind === "events" ? viewer.matching(reader?.events ?? []) : (reader?.events ?? [])}
			{latest}
			isTall={lane.isTall}
		>
			<SignalStatus {viewer} signal={first} />
		</EventRow>
	{/if}
	{#each hasPlots && !isControlCard ? plots : [] as plot, index (plot.key)}
		<LineRow
			{viewer}
			{plot}
			{isDrawn}
			lane={index === 0 ? lane : undefined}
			height={lane.isTall ? height + 200 : height}
		>
			{#if filteredSignal}
				<FilterTag signal={filteredSignal} isWall={viewer.isWall} edit={editFilter} remove={removeFilter} />
			{/if}
		</LineRow>
	{/each}
	{#if control}
		<ControlLane {viewer} {control} {name} signal={first} />
	{/if}
</LaneCard>

<style>
:global(.lane.meant) {
	outline: 1px solid var(--accent);
}

:global(.lane.dragged) {
	opacity: 0.5;
}

:global(.lane.target:not(.dragged)) {
	outline: 2px dashed var(--accent);
	outline-offset: -2px;
}

:global(.lane > .lane-menu) {
	position: absolute;
	top: 2px;
	left: calc(var(--head-width) - 26px);
	z-index: 1;
	display: flex;
	align-items: center;
	justify-content: center;
	width: 26px;
	height: 26px;
	border-radius: 6px;
	color: var(--text-2);
	scroll-margin-block: 130px 160px;
}

:global(.lane > .lane-menu:hover) {
	color: var(--text-0);
}

:global(.lane-grid > .lane > .lane-menu) {
	inset: 0 0 auto auto;
	width: var(--touch);
	height: var(--touch);
	outline-offset: -4px;
}

@media (max-width: 760px) {
	:global(.lane > .lane-menu) {
		inset: -9px -8px auto auto;
		width: var(--touch);
		height: var(--touch);
	}
}
</style>
