<script lang="ts">
import Bell from "@lucide/svelte/icons/bell";
import X from "@lucide/svelte/icons/x";
import ZoomIn from "@lucide/svelte/icons/zoom-in";
import { lengthText } from "../../charts/trend/time-text.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { duration } from "../../text/duration.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import AlarmDialog from "../alerts/thresholds/alarm-dialog.svelte";
import FilterNote from "./filter/filter-note.svelte";
import { groupKey, readingDecimals, type SignalGroup } from "./lanes/lane-plots.ts";
import RangeStatistics from "./measure/range-statistics.svelte";
import SpectrumDialog from "./measure/spectrum-dialog.svelte";
import NoteDialog from "./notes/note-dialog.svelte";
import ViewerExport from "./viewer-export.svelte";
import type { ViewerState } from "./viewer-state.svelte.ts";

/** `isBelow` is set if the panel follows the lanes, instead of being beside them. */
const { viewer, isBelow }: { viewer: ViewerState; isBelow: boolean } = $props();

let chosenGroup = $state<string>();

const { axis, measured, notes, timeline, view } = $derived(viewer);
const selected = $derived(axis.selected);
const selection = $derived(selected && selected.toMs > selected.fromMs ? selected : undefined);
const sensor = $derived(measured?.sensor ?? view.sensors[0]);
const sensorId = $derived(sensor?.sensor_id ?? "");
const reader = $derived(measured && viewer.readers.get(measured.key));

/** The statistics of a moving window are computed once per second. */
const second = $derived(axis.isMoving ? Math.floor(pulse.tick / 4) : 0);
const range = $derived.by(() => {
	void second;
	return timeline.rangeOf(sensorId, selection ?? axis.span());
});

/** Everything that can be measured. Of a vector with several units, those are the groups that have had values. */
const choices = $derived(
	viewer.plotted
		.flatMap((signal) => signal.groups.map((group) => ({ signal, group, key: groupKey({ signal, group }) })))
		.filter(
			({ key, signal }) => signal.groups.length === 1 || signal.kind !== null || viewer.decimals.has(key),
		),
);
const part = $derived.by(() => {
	const own = choices.filter(({ signal }) => signal.key === measured?.key);
	return own.find(({ key }) => key === chosenGroup) ?? own[0];
});

const drawnDecimals = $derived(part?.signal.kind === null ? viewer.decimals.get(part.key) : undefined);

const nameOf = ({ group, signal }: SignalGroup): string =>
	[signal.name, group.title, group.shown.unit].filter(Boolean).join(", ");

function choose(key: string | undefined): void {
	chosenGroup = key;
	viewer.touchedKey = choices.find((choice) => choice.key === key)?.signal.key;
}
</script>

<section
	class="vstack gap-2"
	class:sheet={selected && isBelow}
	bind:offsetHeight={viewer.panelPx}
	data-testid="figures"
>
	<div class="hstack justify-between min-h-8">
		{#if selected}
			<h2 class="text-link text-xl!" aria-live="polite" data-testid="selection-length">
				{selection ? lengthText(selection.toMs - selection.fromMs) : timeline.text(selected.fromMs)}
			</h2>
			<button
				type="button"
				class="btn btn-ghost btn-sm px-2 phone:touch-square"
				aria-label="Clear the selection"
				onclick={() => axis.clearSelection()}
			>
				<X size={16} aria-hidden="true" />
			</button>
		{:else}
			<h2>In view: {duration(axis.windowMs)}</h2>
		{/if}
	</div>
	{#if selection}
		<p class="-mt-2 text-caption" data-testid="selection-range">
			{timeline.text(selection.fromMs)}
			– {timeline.text(selection.toMs)}
		</p>
	{/if}
	{#if part && (selection || !selected)}
		{#if choices.length > 1}
			<select
				class="select select-sm w-full"
				aria-label="Measured signal"
				bind:value={() => part?.key, choose}
			>
				{#each choices as { group, key, signal } (key)}
					<option value={key}>{nameOf({ group, signal })}</option>
				{/each}
			</select>
		{:else}
			<p class="text-caption wrap-anywhere">{nameOf(part)}</p>
		{/if}
		<FilterNote filter={part.signal.filter} />
		{#if reader?.samples}
			{#key reader}
				<RangeStatistics
					sensor={part.signal.sensor}
					attribute={part.signal.attribute}
					filter={part.signal.filter}
					track={reader.samples}
					group={part.group}
					digitsFor={(needed) => drawnDecimals ?? readingDecimals(part, needed)}
					{range}
					isSelection={selection !== undefined}
				/>
			{/key}
		{/if}
	{/if}
	<div class="actions flex flex-wrap gap-1.5">
		{#if selection}
			<button
				type="button"
				class="btn btn-primary panel-button"
				data-testid="zoom-selection"
				onclick={() => axis.show(selection)}
			>
				<ZoomIn size={15} aria-hidden="true" />Zoom
			</button>
		{/if}
		{#if selected && notes.mayAdd(sensorId)}
			<NoteDialog
				{notes}
				{sensorId}
				sensorName={sensor?.sensor_name}
				range={timeline.rangeOf(sensorId, selected)}
			/>
		{/if}
		{#if selection && part}
			<SpectrumDialog
				sensor={part.signal.sensor}
				attribute={part.signal.attribute}
				group={part.group}
				filter={part.signal.filter}
				name={part.signal.name}
				{range}
			/>
		{/if}
		{#if selection && sensor}
			<ViewerExport {viewer} {selection} />
		{/if}
		{#if !selected && measured && reader?.facts}
			<DialogButton
				label="Set an alarm for {measured.label}"
				text="Alarm"
				icon={Bell}
				testid="alarm-{measured.attributeId}"
				buttonClass="btn panel-button"
			>
				{#snippet children(close)}
					<h2>Alarm for {measured.label} of {measured.sensor.sensor_name}</h2>
					{#if measured.filter !== null}
						<p>This alarm checks the raw signal. For an alarm on the filtered one, keep it as a formula.</p>
					{/if}
					<AlarmDialog
						{sensorId}
						attribute={measured.attribute}
						{close}
						onclosed={viewer.thresholds.reload}
					/>
				{/snippet}
			</DialogButton>
		{/if}
	</div>
	{#if !selected}
		<p class="text-caption phone:hidden">Shift+drag measures. Ctrl+wheel zooms.</p>
	{/if}
</section>

<style>
.actions > :global(.panel-button) {
	flex: 1 1 auto;
	min-width: 40%;
	height: auto;
	padding-inline: 6px;
	font-size: 13px;
}

@media (min-width: 761px) {
	.actions > :global(.panel-button) {
		min-height: 32px;
	}
}

/* Below the lanes, the statistics of a selection could be many screens away. */
.sheet {
	position: fixed;
	inset: auto 0 0 auto;
	z-index: 21;
	width: min(100%, 430px);
	max-height: 50dvh;
	overflow-y: auto;
	padding: 0 14px calc(8px + env(safe-area-inset-bottom));
	border: 1px solid var(--line);
	border-radius: var(--r) var(--r) 0 0;
	background: var(--surface-1);
}

@media (max-width: 1000px) {
	.actions > :global(.panel-button) {
		min-width: var(--touch);
	}

	.actions > :global(.panel-button > svg) {
		display: none;
	}
}
</style>
