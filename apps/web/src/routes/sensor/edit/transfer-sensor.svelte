<script lang="ts">
import { Attempt } from "../../../api/attempt.svelte.ts";
import { sensorApi } from "../../../api/sensor-api.ts";
import Problem from "../../../ui/problem.svelte";

const { sensorId }: { sensorId: string } = $props();

const attempt = new Attempt();
let email = $state("");
let offeredTo = $state<string>();

const read = async (): Promise<void> => {
	offeredTo = await sensorApi.offer(sensorId);
};
// svelte-ignore state_referenced_locally
void attempt.load(read);

function offer(): void {
	void attempt.run(async () => {
		await sensorApi.makeOffer(sensorId, email.trim());
		await read();
	});
}

const withdraw = () =>
	attempt.run(async () => {
		await sensorApi.withdrawOffer(sensorId);
		await read();
	});
</script>

<details>
	<summary>Transfer ownership</summary>
	{#if offeredTo}
		<p role="status">
			Offered to {offeredTo}. The sensor stays yours until they accept. Its stored data is transferred with
			it.
		</p>
		<button type="button" class="btn" onclick={withdraw}>Cancel transfer</button>
	{:else}
		<form onsubmit={offer}>
			<label class="field">
				New owner's email address
				<input class="input" type="email" name="email" required maxlength="254" bind:value={email}>
			</label>
			<button type="submit" class="btn" data-testid="offer">Send offer</button>
		</form>
	{/if}
	<Problem message={attempt.problem} />
</details>
