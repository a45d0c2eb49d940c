<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { roomApi } from "../../api/room-api.ts";
import { type SimulatorScenario, simulatorApi } from "../../api/simulator-api.ts";
import Problem from "../../ui/problem.svelte";

const { roomId }: { roomId: string } = $props();

/** Only operators can start larger scenarios. */
const MAX_SENSORS = 50;

const attempt = new Attempt();
let scenarios = $state.raw<readonly SimulatorScenario[]>([]);
let isBusy = $state(false);

const read = () =>
	attempt.load(async () => {
		const state = await simulatorApi.state();
		scenarios = state.enabled ? state.scenarios.filter(({ sensors }) => sensors <= MAX_SENSORS) : [];
	});

const turn = (what: "simulate" | "endSimulation", scenario: string) =>
	attempt.run(async () => {
		isBusy = true;
		try {
			await roomApi[what](roomId, scenario);
		} finally {
			isBusy = false;
		}
	});
</script>

<details ontoggle={(event) => event.currentTarget.open && read()}>
	<summary>Try it with simulated people</summary>
	<ul>
		{#each scenarios as { name, title, sensors } (name)}
			<li class="hstack gap-1.5 min-h-12">
				<span class="flex-1 min-w-0">{title}<small class="block text-muted">{sensors} sensors</small></span>
				<button
					type="button"
					class="btn btn-sm"
					aria-label="Add {title}"
					disabled={isBusy}
					data-testid="simulate-{name}"
					onclick={() => turn("simulate", name)}
				>
					Add
				</button>
				<button
					type="button"
					class="btn btn-sm btn-ghost"
					aria-label="Remove {title}"
					disabled={isBusy}
					onclick={() => turn("endSimulation", name)}
				>
					Remove
				</button>
			</li>
		{/each}
	</ul>
	<Problem message={attempt.problem} />
</details>

<style>
ul {
	max-height: 40vh;
	overflow-y: auto;
}
</style>
