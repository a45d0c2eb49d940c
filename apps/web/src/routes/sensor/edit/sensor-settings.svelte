<script lang="ts">
import Settings2 from "@lucide/svelte/icons/settings-2";
import type { SensorSummary } from "@sensocto/protocol";
import DialogButton from "../../../ui/dialog-button.svelte";
import { Loaded } from "../../../ui/loaded.svelte.ts";
import SensorForm from "./sensor-form.svelte";
import type { SensorPermissions } from "./sensor-permissions.ts";
import SensorRecipe from "./sensor-recipe.svelte";

const { permissions, sensor }: { permissions: SensorPermissions; sensor: SensorSummary } = $props();

const access = $derived(new Loaded(permissions.access));
</script>

{#if access.value?.may_change}
	<DialogButton
		label="Settings for {sensor.sensor_name}"
		icon={Settings2}
		text="Settings"
		testid="sensor-care"
	>
		{#snippet children(close)}
			<SensorForm {sensor} {close} />
		{/snippet}
	</DialogButton>
	<SensorRecipe id={sensor.sensor_id} {permissions} isImported={sensor.connector_id === "import"} />
{/if}
