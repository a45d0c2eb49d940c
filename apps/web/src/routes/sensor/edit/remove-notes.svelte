<script lang="ts">
import { Attempt } from "../../../api/attempt.svelte.ts";
import { sensorApi } from "../../../api/sensor-api.ts";
import { changes } from "../../../stores/changes.svelte.ts";
import Problem from "../../../ui/problem.svelte";

const { sensorId }: { sensorId: string } = $props();

const attempt = new Attempt();
let isDone = $state(false);

const remove = () =>
	attempt.run(
		async () => {
			await sensorApi.removeNotes(sensorId);
			isDone = true;
			changes.sensors.report(sensorId);
		},
		{
			question: {
				title: "Delete all notes about this sensor?",
				loss: "They cannot be restored.",
				action: "Delete",
			},
		},
	);
</script>

<details>
	<summary>Delete all notes</summary>
	<p class="mb-3">This includes other people's private notes about this sensor, which you cannot read.</p>
	{#if isDone}
		<p role="status">All notes about this sensor were deleted.</p>
	{:else}
		<button type="button" class="btn" data-testid="remove-notes" onclick={remove}>Delete …</button>
	{/if}
	<Problem message={attempt.problem} />
</details>
