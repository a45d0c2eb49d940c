<script lang="ts">
import Activity from "@lucide/svelte/icons/activity";
import { LIMITS } from "@sensocto/protocol";
import { untrack } from "svelte";
import { readAnnotations } from "../../api/annotation-api.ts";
import { readSignals, type SignalId, signalKey, writeSignals } from "../../charts/compare/compare-query.ts";
import { heartRateInstead } from "../../charts/readout/long-ecg.ts";
import { seriesStyle } from "../../charts/series-color.ts";
import HeartRateNote from "../../charts/trend/heart-rate-note.svelte";
import SampleTable from "../../charts/trend/sample-table.svelte";
import { TrendAxis } from "../../charts/trend/trend-axis.svelte.ts";
import TrendPanel from "../../charts/trend/trend-panel.svelte";
import TrendTimeBar from "../../charts/trend/trend-time-bar.svelte";
import { defaultWindow } from "../../charts/trend/trend-window.ts";
import SynchronyDialog from "../../features/analysis/synchrony-dialog.svelte";
import PageHeader from "../../features/page-header/page-header.svelte";
import { annotationMarker } from "../../features/rooms/annotations/annotation-markers.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { plotMarkers } from "../../stores/plot-markers.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { counted } from "../../text/counted.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import ExportSignals from "../export/export-signals.svelte";
import AddSignals from "./add-signals.svelte";
import { type Arrangement, comparedPlots } from "./compared-plots.ts";
import ComparedSignal from "./compared-signal.svelte";
import { ComparedSignals } from "./compared-signals.svelte.ts";

const ARRANGEMENTS: readonly { arrangement: Arrangement; words: string }[] = [
	{ arrangement: "stacked", words: "Stacked" },
	{ arrangement: "together", words: "On one axis" },
];

/** Whether the values are also shown as tables. */
let showsTables = $state(false);
const axis = new TrendAxis();
const signals = new ComparedSignals();

const signalsParam = $derived(router.query.get("signals"));
const ids = $derived(readSignals(signalsParam));
const arrangement = $derived<Arrangement>(router.query.get("axis") === "one" ? "together" : "stacked");
const known = $derived(
	ids.flatMap(({ attributeId, sensorId }) => {
		const sensor = directory.get(sensorId);
		const attribute = sensor?.attributes.find(({ attribute_id }) => attribute_id === attributeId);
		return sensor && attribute
			? [{ sensor, attribute, heartRate: heartRateInstead(sensor, attribute, axis.windowMs) }]
			: [];
	}),
);
const sensors = $derived([...new Set(known.map(({ sensor }) => sensor))]);
const types = $derived(new Set(known.map(({ attribute }) => attribute.attribute_type)));
const missing = $derived.by(() => {
	const here = new Set(
		known.map(({ sensor, attribute }) =>
			signalKey({ sensorId: sensor.sensor_id, attributeId: attribute.attribute_id }),
		),
	);
	return directory.known ? ids.filter((id) => !here.has(signalKey(id))) : [];
});

$effect(() => {
	const now = known;
	untrack(() => signals.show(now, axis.windowMs));
});
$effect(() => () => signals.close());

// Show the annotations that were created for these sensors in rooms as markers in the plots.
const sensorIds = $derived([...new Set(signals.all.map(({ sensorId }) => sensorId))].join("\n"));
$effect(() => {
	const ids = sensorIds.split("\n").filter((id) => id !== "");
	Promise.all(ids.map((id) => readAnnotations(id, { fromMs: 0, toMs: LIMITS.timestampMs }))).then(
		(annotations) => {
			const markers = annotations
				.flat()
				.map((each) => annotationMarker(each, seriesStyle(each.author.id).token));
			plotMarkers.show([...new Map(markers.map((marker) => [marker.id, marker])).values()]);
		},
		// Ignore the error: the plots already report a lost connection.
		() => {},
	);
	return () => plotMarkers.show([]);
});

const plots = $derived(comparedPlots(signals.all, arrangement));

let width = $state(0);
$effect(() => {
	pulse.tick;
	const { fromMs, toMs } = axis.span();
	for (const { track } of signals.all) track.ensure(fromMs, toMs + axis.aheadMs, width || 600);
});

let isAdding = $state(false);
const choose = (chosen: readonly SignalId[]): void => router.setQuery({ signals: writeSignals(chosen) });
const remove = (id: SignalId): void => choose(ids.filter((each) => signalKey(each) !== signalKey(id)));
</script>

<PageHeader title="Compare" sub={signals.all.length > 0 ? counted(signals.all.length, "signal") : ""}>
	<AddSignals chosen={ids} {types} bind:isOpen={isAdding} onadd={(more) => choose([...ids, ...more])} />
	{#if known.length > 0}
		<ExportSignals {sensors} shown={() => axis.span()} period="shown" />
	{/if}
	{#if sensors.length > 1}
		<DialogButton
			label="Analyse synchrony"
			text="Analyse synchrony"
			icon={Activity}
			testid="analyse-synchrony"
		>
			{#snippet children(
				close,
			)}
				<SynchronyDialog {sensors} window={axis.span()} {close} />
			{/snippet}
		</DialogButton>
	{/if}
	<a class="btn btn-ghost" href="/sensors">All sensors</a>
</PageHeader>

<div class="page vstack gap-3">
	{#if !directory.known}
		<Loading>Loading sensors …</Loading>
	{:else if ids.length === 0}
		<EmptyState title="Compare signals side by side">
			Choose up to ten signals from one or more people. They share one time axis. To share the comparison,
			send the link to this page.
			{#snippet actions()}
				<button type="button" class="btn btn-primary" onclick={() => (isAdding = true)}>
					Choose signals
				</button>
			{/snippet}
		</EmptyState>
	{:else}
		<div class="bar">
			<TrendTimeBar {axis} ownMs={defaultWindow(known.map(({ attribute }) => attribute.interval_ms))} />
			<fieldset class="arrange flex gap-1">
				<legend class="hint">Arrangement</legend>
				{#each ARRANGEMENTS as { arrangement: each, words } (each)}
					<button
						type="button"
						class="btn btn-sm"
						aria-pressed={arrangement === each}
						data-testid="arrange-{each}"
						onclick={() => router.setQuery({ axis: each === "together" ? "one" : null })}
					>
						{words}
					</button>
				{/each}
			</fieldset>
		</div>
		<ul class="card-grid-280 gap-2">
			{#each signals.all as signal (signal.key)}
				<ComparedSignal {signal} {axis} onremove={() => remove(signal)} />
			{/each}
		</ul>
		{#each missing as id (signalKey(id))}
			<p class="missing text-soft wrap-anywhere" role="status">
				{id.attributeId}
				of {id.sensorId} is unavailable: it was deleted, or you don't have access.
				<button type="button" class="btn btn-sm" onclick={() => remove(id)}>Remove</button>
			</p>
		{/each}
		<details bind:open={showsTables}>
			<summary class="inline-flex items-center touch-target" data-testid="compare-tables">As tables</summary>
			{#if showsTables}
				{#each signals.all as { key, label, name, track, unit } (key)}
					<h2 class="mt-2.5 text-base">{label} <small class="text-muted font-normal">{name}</small></h2>
					<SampleTable {track} {axis} type={track.type} {unit} label="{label}, {name}" />
				{/each}
			{/if}
		</details>
		{#each plots as plot (`${plot.key} ${plot.lines.map(({ label, token }) => label + token)}`)}
			<section
				class="card-surface grid gap-1.5 min-w-0 px-4 py-3"
				aria-label={plot.title}
				data-testid="compared-plot"
			>
				<h2>
					{plot.title}
					{#if arrangement === "stacked"}
						<small class="text-muted font-normal">{plot.unit}</small>
					{/if}
				</h2>
				{#if plot.replacesEcg}
					<HeartRateNote />
				{/if}
				<TrendPanel
					label={plot.title}
					unit={plot.unit}
					digits={plot.digits}
					lines={plot.lines}
					sensorIds={plot.sensorIds}
					marks={plot.marks}
					{axis}
					height={arrangement === "together" ? 320 : 158}
					onwidth={(px) => (width = px)}
				/>
			</section>
		{/each}
	{/if}
</div>

<style>
.bar {
	position: sticky;
	top: 0;
	z-index: 5;
	display: flex;
	flex-wrap: wrap;
	gap: 8px 10px;
	padding: 12px 0 4px;
	background: var(--surface-0);
}

.arrange .btn {
	min-height: 36px;
}

.arrange [aria-pressed="true"] {
	background: var(--surface-3);
}

@media (max-width: 760px), (max-height: 600px) {
	.bar {
		position: static;
	}

	.arrange .btn,
	.missing .btn {
		min-height: var(--touch);
	}

	section {
		padding: 10px 12px;
	}
}
</style>
