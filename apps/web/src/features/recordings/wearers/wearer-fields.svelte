<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import type { WearerChoices } from "./wearer-choices.svelte.ts";
import WearerField from "./wearer-field.svelte";

/** Chooses a wearer for each sensor. */
const { sensors, choices }: { sensors: readonly SensorSummary[]; choices: WearerChoices } = $props();
</script>

{#each sensors as { sensor_id, sensor_name } (sensor_id)}
	<WearerField
		label="Wearer of {sensor_name}"
		members={choices.members}
		choice={choices.chosen.get(sensor_id)}
		change={(choice) => choices.chosen.set(sensor_id, choice)}
	/>
{/each}
