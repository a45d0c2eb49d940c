<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { roomApi } from "../../api/room-api.ts";
import { type SimulatorScenario, simulatorApi } from "../../api/simulator-api.ts";
import { word } from "../../text/word.ts";
import Problem from "../../ui/problem.svelte";

const { roomId }: { roomId: string } = $props();

/** Only operators can start larger scenarios. */
const MAX_SENSORS = 50;

const attempt = new Attempt();
let scenarios = $state.raw<readonly SimulatorScenario[]>([]);

const read = () =>
	attempt.load(async () => {
		const state = await simulatorApi.state();
		scenarios = state.enabled ? state.scenarios.filter(({ sensors }) => sensors <= MAX_SENSORS) : [];
	});

const turn = (what: "simulate" | "endSimulation", scenario: string) =>
	attempt.run(() => roomApi[what](roomId, scenario));
</script>

<details ontoggle={(event) => event.currentTarget.open && read()}>
	<summary>Try it with simulated people</summary>
	<ul>
		{#each scenarios as { name, sensors, source, title: english } (name)}
			{@const title = source === "custom" ? english : word(english)}
			<li class="hstack gap-1.5 min-h-12">
				<span class="flex-1 min-w-0">{title}<small class="block text-muted">{sensors} sensors</small></span>
				<button
					type="button"
					class="btn btn-sm"
					aria-label="Add {title}"
					data-testid="simulate-{name}"
					onclick={() => turn("simulate", name)}
				>
					Add
				</button>
				<button
					type="button"
					class="btn btn-sm btn-ghost"
					aria-label="Remove {title}"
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
