<script lang="ts">
import { LIMITS } from "@sensocto/protocol";
import { SvelteMap } from "svelte/reactivity";
import { readAnnotations } from "../../api/annotation-api.ts";
import { primaryAttribute } from "../../charts/readout/primary-attribute.ts";
import { seriesStyle } from "../../charts/series-color.ts";
import { TrendAxis } from "../../charts/trend/trend-axis.svelte.ts";
import TrendTimeBar from "../../charts/trend/trend-time-bar.svelte";
import { defaultWindow } from "../../charts/trend/trend-window.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import RecordButton from "../../features/recordings/record-button.svelte";
import PlayLive from "../../features/replays/play-live.svelte";
import PlayingNow from "../../features/replays/playing-now.svelte";
import { annotationMarker } from "../../features/rooms/annotations/annotation-markers.ts";
import { shareWearerColors } from "../../lenses/people/share-wearer-colors.svelte.ts";
import { dwell } from "../../stores/attention/attention.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { PastSensor } from "../../stores/past-sensor.svelte.ts";
import { plotMarkers } from "../../stores/plot-markers.svelte.ts";
import type { FreshnessState } from "../../stores/streams/freshness.ts";
import PinToggle from "../../tiles/pin-toggle.svelte";
import StarToggle from "../../tiles/star-toggle.svelte";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import ExportSignals from "../export/export-signals.svelte";
import type { PageProps } from "../pages.ts";
import AttributePanel from "./attribute-panel.svelte";
import DeviceNotes from "./device-notes.svelte";
import RecipeWarnings from "./edit/recipe-warnings.svelte";
import { sampleEdits } from "./edit/sample-edits.svelte.ts";
import { requestPermissions } from "./edit/sensor-permissions.ts";
import SensorSettings from "./edit/sensor-settings.svelte";
import SensorLinks from "./links/sensor-links.svelte";
import MissingSensor from "./missing-sensor.svelte";
import OfflineNote from "./offline-note.svelte";
import SensorFacts from "./sensor-facts.svelte";
import SharedHistoryNote from "./shared-history-note.svelte";

const { params }: PageProps = $props();

const id = $derived(params.id ?? "");
const listed = $derived(directory.get(id));
const past = new PastSensor();
const sensor = $derived(listed ?? past.of(id) ?? undefined);
const known = $derived(sensor !== undefined);
const permissions = $derived(known ? requestPermissions(id) : undefined);
shareWearerColors();
const axis = new TrendAxis();
/** The freshness state that each panel reports. The header uses these states, so that it agrees with the panels. */
const states = new SvelteMap<string, FreshnessState>();

/** The principal attribute comes first. The others keep the device's order. */
const attributes = $derived.by(() => {
	if (!sensor) return [];
	const first = primaryAttribute(sensor);
	return sensor.attributes.toSorted((a, b) => Number(b === first) - Number(a === first));
});

$effect(() => (known ? dwell(id) : undefined));

// Show the annotations that were created for this sensor in rooms as markers in the plots.
$effect(() => {
	if (!known) return;
	readAnnotations(id, { fromMs: 0, toMs: LIMITS.timestampMs }).then(
		(annotations) =>
			plotMarkers.show(annotations.map((each) => annotationMarker(each, seriesStyle(each.author.id).token))),
		// Ignore the error: the plots already report a lost connection.
		() => {},
	);
	return () => plotMarkers.show([]);
});

// The directory only lists recently seen sensors. The server may have older ones stored.
const isMissing = $derived(directory.known && listed === undefined);
$effect(() => (isMissing ? past.ask(id) : undefined));
</script>

<PageHeader
	title={sensor?.sensor_name ?? "Sensor"}
	sub={sensor ? `${sensor.sensor_type} · ${sensor.sensor_id}` : ""}
>
	{#if sensor && permissions}
		<StarToggle sensorId={id} name={sensor.sensor_name} />
		<RecordButton sensors={[id]} name={sensor.sensor_name} />
		{#if sensor.provenance === "replayed" && sensor.status !== "online"}
			<PlayLive name={sensor.sensor_name} sensors={[id]} shown={() => axis.span()} />
		{/if}
		<SensorSettings {sensor} {permissions} />
		<ExportSignals sensors={[sensor]} shown={() => axis.span()} />
		<PinToggle sensorId={id} name={sensor.sensor_name} />
	{/if}
	<a class="btn btn-ghost back min-h-9" href="/sensors">All sensors</a>
</PageHeader>

{#if sensor && permissions}
	{#key id}
		<div class="page">
			<SensorFacts {sensor} states={[...states.values()]} />
			<SensorLinks {sensor} {permissions} />
			{#if sensor.provenance === "replayed"}
				<div class="mt-2.5">
					<PlayingNow sensorId={id} />
				</div>
			{/if}
			<div class="bar cluster">
				<TrendTimeBar {axis} ownMs={defaultWindow(attributes.map((attribute) => attribute.interval_ms))} />
				<p class="phone:hidden">
					Drag to scroll back. Hover or use the arrow keys to read all plots at the same point in time.
				</p>
			</div>
			<OfflineNote {sensor} {axis} />
			<SharedHistoryNote {permissions} />
			<DeviceNotes {sensor} />
			<RecipeWarnings {id} {permissions} />
			{#if attributes.length === 0}
				<EmptyState title="No signals yet">
					{#if sensor.refusal}
						All data from this sensor has been rejected so far; see the error above. Its signals appear here
						after the first valid value.
					{:else}
						The sensor is connected but has not declared or sent any signals. They appear here after the first
						measurement.
					{/if}
					{#snippet actions()}
						<a class="btn btn-primary" href="/sensors">All sensors</a>
					{/snippet}
				</EmptyState>
			{/if}
			<div class="panels vstack gap-3.5">
				{#each attributes as attribute (attribute.attribute_id)}
					{#key sampleEdits.count}
						<AttributePanel {sensor} {attribute} {axis} {states} />
					{/key}
				{/each}
			</div>
		</div>
	{/key}
{:else if isMissing && past.of(id) === null}
	{#key id}
		<MissingSensor {id} />
	{/key}
{:else}
	<Loading class="page text-soft">Loading the sensor …</Loading>
{/if}

<style>
.bar {
	position: sticky;
	top: 0;
	z-index: 5;
	gap: 8px 16px;
	padding: 12px 0;
	background: var(--surface-0);
}

.bar p {
	flex: 1 1 240px;
	color: var(--text-2);
	font-size: 12.5px;
}

@media (max-height: 600px) {
	.bar {
		position: static;
	}
}

@media (max-width: 760px) {
	/* The bottom bar already links to the list. */
	.back {
		display: none;
	}

	.bar {
		position: static;
	}
}
</style>
