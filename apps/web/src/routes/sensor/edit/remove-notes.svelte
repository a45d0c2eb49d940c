<script lang="ts">
import { Attempt } from "../../../api/attempt.svelte.ts";
import { sensorApi } from "../../../api/sensor-api.ts";
import { changes } from "../../../stores/changes.svelte.ts";
import Problem from "../../../ui/problem.svelte";

const { sensorId }: { sensorId: string } = $props();

const attempt = new Attempt();
let step = $state<"start" | "confirm" | "done">("start");

const remove = () =>
	attempt.run(async () => {
		await sensorApi.removeNotes(sensorId);
		step = "done";
		changes.sensors.report(sensorId);
	});
</script>

<details>
	<summary>Delete all notes</summary>
	<p class="mb-3">This includes other people's private notes about this sensor, which you cannot read.</p>
	{#if step === "confirm"}
		<p class="mb-3" role="alert">Delete all notes about this sensor? They cannot be restored.</p>
		<button type="button" class="btn btn-error" data-testid="remove-notes-really" onclick={remove}>
			Delete
		</button>
		<button type="button" class="btn" onclick={() => (step = "start")}>Cancel</button>
	{:else if step === "done"}
		<p role="status">All notes about this sensor were deleted.</p>
	{:else}
		<button type="button" class="btn" data-testid="remove-notes" onclick={() => (step = "confirm")}>
			Delete …
		</button>
	{/if}
	<Problem message={attempt.problem} />
</details>
