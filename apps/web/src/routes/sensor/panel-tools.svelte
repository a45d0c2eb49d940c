<script lang="ts">
import Bell from "@lucide/svelte/icons/bell";
import Download from "@lucide/svelte/icons/download";
import HeartPulse from "@lucide/svelte/icons/heart-pulse";
import { type AttributeSummary, hasPulseBeats, type SensorSummary } from "@sensocto/protocol";
import { compareHref } from "../../charts/compare/compare-query.ts";
import { downloadCsv } from "../../charts/csv/download-csv.ts";
import type { AttributeTrack } from "../../charts/trend/data/attribute-track.svelte.ts";
import SampleTable from "../../charts/trend/sample-table.svelte";
import type { TrendAxis } from "../../charts/trend/trend-axis.svelte.ts";
import AlarmDialog from "../../features/alerts/thresholds/alarm-dialog.svelte";
import HrvDialog from "../../features/analysis/hrv-dialog.svelte";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import RawInspector from "./raw-inspector.svelte";

interface Props {
	sensor: SensorSummary;
	attribute: AttributeSummary;
	track: AttributeTrack;
	axis: TrendAxis;
	label: string;
}

const { sensor, attribute, track, axis, label }: Props = $props();

let below = $state<"none" | "table" | "raw">("none");
let saving = $state(false);
let statusText = $state("");

/** The frozen time range, for the link to Compare. */
const range = $derived.by(() => {
	const { heldAt, replaySpeed, windowMs } = viewClock;
	return heldAt === undefined || replaySpeed > 0 ? "" : `&window=${windowMs}&at=${Math.round(heldAt)}`;
});

async function save(): Promise<void> {
	saving = true;
	statusText = "Loading samples …";
	const { fromMs, toMs } = axis.span();
	statusText = await downloadCsv(sensor, attribute, track.type, fromMs, toMs);
	saving = false;
}
</script>

{#snippet expander(
	part: typeof below,
	text: string,
)}
	<button
		type="button"
		class="btn btn-ghost btn-sm text-soft font-medium"
		aria-expanded={below === part}
		onclick={() => (below = below === part ? "none" : part)}
	>
		{text}
	</button>
{/snippet}

<div class="tools cluster gap-1 -ml-2">
	{#if track.type.shape !== "structured"}
		{@render expander("table", "Table")}
	{/if}
	{@render expander("raw", "Raw samples")}
	<button
		type="button"
		class="btn btn-ghost btn-sm text-soft font-medium"
		disabled={saving}
		data-testid="csv-{attribute.attribute_id}"
		onclick={save}
	>
		<Download size={16} aria-hidden="true" />CSV of this window
	</button>
	<DialogButton
		label="Set an alarm for {label}"
		text="Alarm"
		icon={Bell}
		testid="alarm-{attribute.attribute_id}"
	>
		{#snippet children(
			close,
		)}
			<h2>Alarm for {label} of {sensor.sensor_name}</h2>
			<AlarmDialog sensorId={sensor.sensor_id} {attribute} {close} />
		{/snippet}
	</DialogButton>
	{#if ["ecg", "rr", "ppg"].includes(track.type.type)}
		<DialogButton
			label="Analyse HRV of {label}"
			text="Analyse HRV"
			icon={HeartPulse}
			testid="analyse-{attribute.attribute_id}"
		>
			{#snippet children(
				close,
			)}
				<HrvDialog
					{sensor}
					attributeId={attribute.attribute_id}
					isPulseWave={hasPulseBeats(attribute.attribute_id, track.type.type)}
					window={axis.span()}
					{close}
				/>
			{/snippet}
		</DialogButton>
	{/if}
	{#if track.type.shape !== "structured"}
		<a
			class="btn btn-ghost btn-sm text-soft font-medium"
			href={compareHref([{ sensorId: sensor.sensor_id, attributeId: attribute.attribute_id }]) + range}
		>
			Compare
		</a>
		<a
			class="btn btn-ghost btn-sm text-soft font-medium"
			href="{sensorHref(sensor.sensor_id)}/statistics/{encodeURIComponent(attribute.attribute_id)}"
			data-testid="statistics-{attribute.attribute_id}"
		>
			Statistics
		</a>
	{/if}
	<span class="text-caption" role="status">{statusText}</span>
</div>
{#if below === "table"}
	<SampleTable {track} {axis} type={track.type} unit={attribute.unit} {label} />
{:else if below === "raw"}
	<RawInspector buffer={track.buffer} type={track.type} {label} />
{/if}
