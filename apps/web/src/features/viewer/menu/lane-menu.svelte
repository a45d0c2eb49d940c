<script lang="ts">
import { hasPulseBeats, type Lane } from "@sensocto/protocol";
import { type Snippet, untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { compareHref } from "../../../charts/compare/compare-query.ts";
import { downloadCsv } from "../../../charts/csv/download-csv.ts";
import { isRecording } from "../../../charts/trend/data/is-recording.ts";
import SampleTable from "../../../charts/trend/sample-table.svelte";
import { person } from "../../../stores/account/me.svelte.ts";
import { sensorHref } from "../../../stores/navigation/route-match.ts";
import { word } from "../../../text/word.ts";
import Loading from "../../../ui/loading.svelte";
import OnDemand from "../../../ui/on-demand.svelte";
import AlarmDialog from "../../alerts/thresholds/alarm-dialog.svelte";
import HrvDialog from "../../analysis/hrv-dialog.svelte";
import FilterNote from "../filter/filter-note.svelte";
import { filteredUnit } from "../filter/filtered-unit.ts";
import type { LanePlot } from "../lanes/lane-plots.ts";
import { shownAs } from "../view/view.ts";
import { isFilterable, type ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import LaneLayout from "./lane-layout.svelte";
import LaneLook from "./lane-look.svelte";
import RawInspector from "./raw-inspector.svelte";

interface Props {
	viewer: ViewerState;
	lane: Lane;
	signals: readonly ViewerSignal[];
	plots: readonly LanePlot[];
	/** The form for a signal's name, colour and usual range. */
	settings: Snippet<[signal: ViewerSignal, close: () => void]> | undefined;
	/** Whether the menu starts with the filter. */
	opensFilter: boolean;
	close: () => void;
}

const { viewer, lane, signals, plots, settings, opensFilter, close }: Props = $props();

let page = $state<"menu" | "alarm" | "hrv" | "settings" | "table" | "raw" | "filter" | "control">(
	untrack(() => (opensFilter ? "filter" : "menu")),
);
let chosenKey = $state<string>();
const attempt = new Attempt();
let statusText = $state("");

const signal = $derived(signals.find(({ key }) => key === chosenKey) ?? signals[0]!);
const { attribute, attributeId, label, sensor, sensorId, type } = $derived(signal);
/** The server decides. This check saves a request in the common cases. */
const mayBeControl = $derived(
	(sensor.owner_id ? sensor.owner_id === person.me?.id : person.isOperator) &&
		!sensor.formula_id &&
		!isRecording(sensor) &&
		attribute.provenance !== "derived" &&
		!type.waveform &&
		(type.fields.length <= 1 || attribute.control !== undefined),
);
const reader = $derived(viewer.readers.get(signal.key));
const shown = () => viewer.timeline.rangeOf(sensorId, viewer.axis.span());
const rangeQuery = $derived(
	viewer.axis.isMoving ? "" : `&window=${viewer.axis.windowMs}&at=${Math.round(shown().toMs)}`,
);

/** A card of another kind, such as a value, would hide the new control. */
function showControl(): void {
	const { filter, key } = signal;
	if (lane.kind !== null && signals.length === 1 && filter === null)
		viewer.view.change((all) => shownAs(all, key, null));
}

async function save(): Promise<void> {
	statusText = "Loading samples …";
	const { fromMs, toMs } = shown();
	statusText = await downloadCsv(sensor, attribute, type, fromMs, toMs, signal.filter);
}
</script>

{#snippet opener(target: typeof page, text: string, testid: string)}
	<button type="button" class="btn" data-testid={testid} onclick={() => (page = target)}>{text}</button>
{/snippet}

{#if page === "alarm"}
	<h2>Alarm for {label} of {sensor.sensor_name}</h2>
	{#if signal.filter !== null}
		<p>This alarm checks the raw signal. For an alarm on the filtered one, keep it as a formula.</p>
	{/if}
	<AlarmDialog {sensorId} {attribute} {close} onclosed={viewer.thresholds.reload} />
{:else if page === "hrv"}
	<HrvDialog
		{sensor}
		{attributeId}
		isPulseWave={hasPulseBeats(attributeId, type.type)}
		window={shown()}
		{close}
	/>
{:else if page === "filter"}
	<OnDemand load={() => import("../filter/filter-form.svelte")} {close}>
		{#snippet pending()}
			<Loading />
		{/snippet}
		{#snippet children(FilterForm)}
			<FilterForm {viewer} signal={[signal, ...signals].find(isFilterable)!} {close} />
		{/snippet}
	</OnDemand>
{:else if page === "control"}
	<h2>Control for {label}</h2>
	<OnDemand load={() => import("../controls/control-settings.svelte")} {close}>
		{#snippet pending()}
			<Loading />
		{/snippet}
		{#snippet children(ControlSettings)}
			<ControlSettings {signal} oncreated={showControl} {close} />
		{/snippet}
	</OnDemand>
{:else if page === "settings"}
	{@render settings?.(signal, close)}
{:else}
	<div class="vstack gap-1.5 wrap-anywhere" class:side-menu={page === "menu"}>
		{#if signals.length > 1}
			<select class="select" aria-label="Signal" bind:value={() => signal.key, (key) => (chosenKey = key)}>
				{#each signals as { key, name } (key)}
					<option value={key}>{name}</option>
				{/each}
			</select>
		{:else}
			<h2>{signal.name}</h2>
		{/if}
		<p class="cluster gap-x-3">
			<code>{attributeId}</code>
			{#if attribute.provenance !== "real"}
				<span class="tag">
					{attribute.derived_from
						? `${word(attribute.provenance)} from ${attribute.derived_from}`
						: word(attribute.provenance)}
				</span>
			{/if}
			<span>{reader?.facts?.note}</span>
		</p>
		{#if page !== "raw"}
			<FilterNote filter={signal.filter} />
		{/if}
		{#if page === "menu" && signal.filter !== null}
			<p>Alarms, HRV, Statistics and raw samples ignore the filter.</p>
		{/if}
	</div>
	{#if page === "table" && reader?.samples}
		<SampleTable
			track={reader.samples}
			range={shown}
			timeText={(timeMs) => viewer.timeline.text(timeMs - reader.shiftMs)}
			{type}
			unit={attribute.unit}
			shownOf={(field) => filteredUnit(signal, field)}
			{label}
		/>
	{:else if page === "raw" && reader}
		<RawInspector buffer={reader.track.buffer} {type} {label} />
	{:else}
		<div class="grid grid-cols-2 gap-1.5 *:px-1 *:last:odd:col-span-2">
			{#if isFilterable(signal)}
				{@render opener("filter", "Filter", "lane-filter")}
			{/if}
			{@render opener("alarm", "Alarm", "lane-alarm")}
			{#if mayBeControl}
				{@render opener("control", "Control", "lane-control")}
			{/if}
			{#if type.shape === "scalar" && isFilterable(signal) && !isRecording(sensor)}
				<a class="btn" href="{sensorHref(sensorId)}/train/{encodeURIComponent(attributeId)}"
					>Train with this</a
				>
			{/if}
		</div>
		<LaneLook {viewer} {lane} {signals} {close} />
		<LaneLayout {viewer} {lane} {signal} {plots} {close} />
		<details>
			<summary>Analysis and data</summary>
			<div class="items">
				{#if ["ecg", "rr", "ppg"].includes(type.type)}
					{@render opener("hrv", "Analyse HRV", `analyse-${attributeId}`)}
				{/if}
				{#if type.shape !== "structured"}
					<a
						class="btn"
						href="{sensorHref(sensorId)}/statistics/{encodeURIComponent(attributeId)}"
						data-testid="statistics-{attributeId}"
						>Statistics</a
					>
				{/if}
				{#if reader?.samples}
					{@render opener("table", "Table", "lane-table")}
				{/if}
				{#if reader?.facts}
					{@render opener("raw", "Raw samples", "lane-raw")}
				{/if}
				<button type="button" class="btn" data-testid="csv-{attributeId}" onclick={() => attempt.run(save)}>
					CSV of this window
				</button>
				{#if viewer.view.ownId === sensorId}
					<a class="btn" href={compareHref([signal]) + rangeQuery}>Compare with other sensors</a>
					{#if !sensor.formula_id}
						{@render opener("settings", "Display settings", "attribute-care")}
					{/if}
				{:else}
					<a class="btn" href={sensorHref(sensorId)}>Open the sensor</a>
				{/if}
			</div>
		</details>
	{/if}
	<div class="hstack justify-between gap-3">
		<p role="status">{statusText}</p>
		<button type="button" class="btn btn-ghost" onclick={close}>Close</button>
	</div>
{/if}

<style>
.items {
	display: grid;
}

.items .btn {
	justify-content: start;
	font-weight: 400;
	border: none;
}

.items .btn:not(:hover) {
	background: none;
}
</style>
