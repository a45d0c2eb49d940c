<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { messageApi, type UnrecognisedMessage } from "../../api/message-api.ts";
import { directory } from "../../stores/directory.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { suggestNames } from "./suggest-names.ts";

interface Props {
	message: UnrecognisedMessage;
	path: string;
	/** The sensor that other fields of this topic are mapped to. */
	usedSensor: string | undefined;
	close: () => void;
	/** Called after the mapping was stored. */
	saved: () => void;
}

const { close, message, path, saved, usedSensor }: Props = $props();

const attempt = new Attempt();
// svelte-ignore state_referenced_locally
const suggested = suggestNames(message.topic, path);
// svelte-ignore state_referenced_locally
let sensor = $state(usedSensor ?? suggested.sensor);
let signal = $state(suggested.signal);
let unit = $state("");

const save = (event: SubmitEvent) => {
	event.preventDefault();
	return attempt.run(async () => {
		const { scope, topic } = message;
		await messageApi.map({
			scope,
			topic,
			path,
			sensor_id: sensor.trim(),
			attribute_id: signal.trim(),
			unit: unit.trim(),
		});
		close();
		saved();
	});
};
</script>

<h2>Map to a signal</h2>
<p><code>{message.topic}</code> <code>{path}</code></p>
<form onsubmit={save}>
	<label class="field">
		Sensor
		<input class="input" required maxlength="255" list="mapped-sensors" bind:value={sensor}>
	</label>
	<datalist id="mapped-sensors">
		{#each directory.ids as id (id)}
			<option value={id}></option>
		{/each}
	</datalist>
	<label class="field">
		Signal
		<input class="input" required maxlength="255" bind:value={signal}>
	</label>
	<label class="field">
		Unit (optional)
		<input class="input" maxlength="32" bind:value={unit}>
	</label>
	<p>The mapping applies from the next message. A sensor that does not exist yet is created.</p>
	<button type="submit" class="btn btn-primary">Save</button>
</form>
<Problem message={attempt.problem} />
<button type="button" class="btn" onclick={close}>Cancel</button>

<style>
code {
	overflow-wrap: anywhere;
}
</style>
