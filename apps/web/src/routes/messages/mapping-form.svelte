<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { messageApi, type UnrecognisedMessage } from "../../api/message-api.ts";
import { directory } from "../../stores/directory.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { suggestNames } from "./suggest-names.ts";

interface Props {
	message: UnrecognisedMessage;
	/** The sensor that other fields of this topic are mapped to. */
	usedSensor: string | undefined;
	close: () => void;
	/** Called after the mappings were stored. */
	saved: () => void;
}

const { close, message, saved, usedSensor }: Props = $props();

/** Fields with a number are chosen at first, except for ids and times. */
const ENVELOPE = /[._](?:id|node|ts|time(?:stamp)?)$/i;

const attempt = new Attempt();
// svelte-ignore state_referenced_locally
const { fields, scope, topic: received } = message;
const sources = [...fields.map(({ path }) => path), ...received.split("/").map((_, index) => index + 1)];
let topic = $state(received);
// svelte-ignore state_referenced_locally
let sensor = $state(usedSensor ?? suggestNames(received, fields[0]!.path).sensor);
let rows = $state(
	fields.map(({ path, sample }) => ({
		sample,
		isChosen: fields.length === 1 || (/^-?[\d.]+$/.test(sample) && !ENVELOPE.test(path)),
		mapping: { path, attribute_id: suggestNames(received, path).signal, unit: "", scale: 1, offset: 0 },
	})),
);

const save = (event: SubmitEvent) => {
	event.preventDefault();
	return attempt.run(async () => {
		for (const row of rows.filter(({ isChosen }) => isChosen)) {
			await messageApi.map({ ...row.mapping, scope, topic, sensor_id: sensor.trim() });
			// After an error, only the remaining fields are sent again.
			rows = rows.filter((each) => each !== row);
		}
		close();
		saved();
	});
};
</script>

<h2>Map fields</h2>
<form onsubmit={save}>
	<label class="field">
		Topic
		<input class="input" required maxlength="500" bind:value={topic}>
	</label>
	<label class="field">
		Sensor
		<input class="input" required maxlength="255" list="mapped-sensors" bind:value={sensor}>
	</label>
	<datalist id="mapped-sensors">
		{#each new Set([...sources.map((source) => `{${source}}`), ...directory.ids]) as id (id)}
			<option value={id}></option>
		{/each}
	</datalist>
	<p>For several devices, put + in the topic, and choose a field or topic level in braces as the sensor.</p>
	{#each rows as row (row)}
		<fieldset aria-label={row.mapping.path}>
			<label class="source">
				<input type="checkbox" class="toggle toggle-sm" bind:checked={row.isChosen}>
				<code>{row.mapping.path}</code> <samp>{row.sample}</samp>
			</label>
			{#if row.isChosen}
				{@const { mapping } = row}
				<label>Signal <input class="input" required maxlength="255" bind:value={mapping.attribute_id}></label>
				<label>Unit <input class="input" maxlength="32" bind:value={mapping.unit}></label>
				<label
					>Factor <input class="input" type="number" step="any" required bind:value={mapping.scale}></label
				>
				<label
					>Offset <input class="input" type="number" step="any" required bind:value={mapping.offset}></label
				>
			{/if}
		</fieldset>
	{/each}
	<p>The mapping applies from the next message. A sensor that does not exist yet is created.</p>
	<button type="submit" class="btn btn-primary" disabled={!rows.some((row) => row.isChosen)}>Save</button>
</form>
<Problem message={attempt.problem} />
<button type="button" class="btn" onclick={close}>Cancel</button>

<style>
fieldset {
	display: grid;
	grid-template-columns: repeat(auto-fit, minmax(96px, 1fr));
	gap: 8px;
}

.source {
	grid-column: 1 / -1;
	overflow-wrap: anywhere;
}
</style>
