<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { type LinkedSensor, sensorApi } from "../../../api/sensor-api.ts";
import { directory } from "../../../stores/directory.svelte.ts";
import { word } from "../../../text/word.ts";
import UndoOffer from "../../../ui/action/undo-offer.svelte";
import Problem from "../../../ui/problem.svelte";
import { RELATION_LABELS } from "./relation-labels.ts";

interface Props {
	sensor: SensorSummary;
	links: readonly LinkedSensor[];
	close: () => void;
	/** Called after a link is added or removed. */
	changed: () => Promise<void>;
}

const { changed, close, links, sensor }: Props = $props();

const attempt = new Attempt();
let relation = $state<LinkedSensor["relation"]>("pair");
let other = $state("");

const linked = $derived(new Set([sensor.sensor_id, ...links.map(({ sensor_id }) => sensor_id)]));
const others = $derived(
	directory.sensors
		.filter(({ formula_id, sensor_id }) => !formula_id && !linked.has(sensor_id))
		.toSorted((a, b) => a.sensor_name.localeCompare(b.sensor_name)),
);
const remove = ({ relation: kind, sensor_id, sensor_name }: LinkedSensor) =>
	attempt.run(() => sensorApi.unlink(sensor.sensor_id, sensor_id).then(changed), {
		undo: {
			text: `The link to ${sensor_name} was removed.`,
			work: () => sensorApi.link(sensor.sensor_id, sensor_id, kind).then(changed),
		},
	});

const add = () =>
	attempt.run(async () => {
		await sensorApi.link(sensor.sensor_id, other, relation);
		other = "";
		await changed();
	});
</script>

<h2>Related sensors</h2>
<ul>
	{#each links as link (link.sensor_id)}
		{@const { relation, sensor_name } = link}
		<li class="hstack justify-between gap-3 touch-target">
			<span class="min-w-0 wrap-anywhere">{word(RELATION_LABELS[relation])} {sensor_name}</span>
			<button type="button" class="btn btn-sm" aria-label="Remove {sensor_name}" onclick={() => remove(link)}>
				Remove
			</button>
		</li>
	{/each}
</ul>
<UndoOffer offer={attempt.undo} />
{#if others.length > 0}
	<form onsubmit={add}>
		<label class="field">
			{sensor.sensor_name}
			is
			<select class="select max-w-full" bind:value={relation}>
				{#each Object.entries(RELATION_LABELS) as [value, relates] (value)}
					<option {value}>{word(relates)}</option>
				{/each}
			</select>
		</label>
		<label class="field">
			Sensor
			<select class="select max-w-full" required bind:value={other}>
				<option value="" disabled>Choose one</option>
				{#each others as { sensor_id, sensor_name } (sensor_id)}
					<option value={sensor_id}>{sensor_name}</option>
				{/each}
			</select>
		</label>
		<button type="submit" class="btn btn-primary" data-testid="link">Add</button>
	</form>
{:else}
	<p>There is no other sensor.</p>
{/if}
<Problem message={attempt.problem} />
<button type="button" class="btn" onclick={close}>Close</button>
