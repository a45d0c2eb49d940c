<script lang="ts">
import Plus from "@lucide/svelte/icons/plus";
import { distinctLabels } from "../../charts/readout/primary-attribute.ts";
import AlarmDialog from "../../features/alerts/thresholds/alarm-dialog.svelte";
import ThresholdCard from "../../features/alerts/thresholds/threshold-card.svelte";
import { ThresholdList } from "../../features/alerts/thresholds/threshold-list.svelte.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { directory } from "../../stores/directory.svelte.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import EmptyState from "../../ui/empty-state.svelte";
import Problem from "../../ui/problem.svelte";

const list = new ThresholdList();
let sensorId = $state<string>();
let attributeId = $state<string>();
const attributes = $derived(directory.get(sensorId ?? "")?.attributes ?? []);
</script>

<PageHeader title="Alarms">
	{#if list.all && directory.ids.length > 0}
		<DialogButton label="New alarm" text="New alarm" icon={Plus} testid="new-alarm">
			{#snippet children(close)}
				<h2>New alarm</h2>
				<label class="field">
					<span>Sensor</span>
					<select class="select" bind:value={sensorId} onchange={() => (attributeId = "")}>
						{#each directory.sensors as { sensor_id, sensor_name } (sensor_id)}
							<option value={sensor_id}>{sensor_name}</option>
						{/each}
					</select>
				</label>
				<label class="field">
					<span>Signal</span>
					<select class="select" bind:value={attributeId}>
						<option value="">None (only when the sensor goes offline or silent)</option>
						{#each distinctLabels(attributes) as [id, label] (id)}
							<option value={id}>{label}</option>
						{/each}
					</select>
				</label>
				{#key `${sensorId}/${attributeId}`}
					<AlarmDialog
						sensorId={sensorId ?? ""}
						attribute={attributes.find((each) => each.attribute_id === attributeId)}
						close={() => list.reload().then(close)}
					/>
				{/key}
			{/snippet}
		</DialogButton>
	{/if}
</PageHeader>

<div class="page grid gap-3.5 max-w-180">
	<Problem message={list.problem} />
	{#each list.all ?? [] as threshold (threshold.id)}
		<ThresholdCard {threshold} reload={list.reload} />
	{/each}
	{#if list.all?.length === 0}
		<EmptyState title="No alarms yet">
			Get notified when a value crosses a limit, a door opens, a battery is low or a sensor goes offline.
		</EmptyState>
	{/if}
</div>
