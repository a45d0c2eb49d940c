<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { simulatorApi } from "../../api/simulator-api.ts";
import { word } from "../../text/word.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Problem from "../../ui/problem.svelte";

const { lensId }: { lensId: string } = $props();

/** The built-in scenario that fills each lens. */
const SCENARIOS: Readonly<Record<string, string>> = {
	people: "small-group",
	respiration: "small-group",
	graph: "small-group",
	heartrate: "one-person",
	ecg: "one-person",
	hrv: "one-person",
	spo2: "one-person",
	battery: "one-person",
	motion: "motion",
	skeleton: "pose",
	location: "gps-walk",
	environment: "environment-station",
	marine: "marine-station",
	gaze: "eye-tracking",
};

const attempt = new Attempt();
const simulator = new Loaded(simulatorApi.state());
const scenario = $derived(simulator.value?.scenarios.find(({ name }) => name === SCENARIOS[lensId]));
</script>

{#if scenario}
	<button type="button" class="btn" onclick={() => attempt.run(() => simulatorApi.start(scenario.name))}>
		Simulate “{word(scenario.title)}”
	</button>
	<Problem class="basis-full" message={attempt.problem} />
{/if}
