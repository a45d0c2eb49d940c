<script lang="ts">
import ListChecks from "@lucide/svelte/icons/list-checks";
import RefreshCw from "@lucide/svelte/icons/refresh-cw";
import { importApi } from "../../../api/import-api.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
import { Loaded } from "../../../ui/loaded.svelte.ts";
import ImportDialog from "../../sensors/import/import-dialog.svelte";
import RecipeDialog from "./recipe-dialog.svelte";
import type { SensorPermissions } from "./sensor-permissions.ts";

const props: { id: string; isImported: boolean; permissions: SensorPermissions } = $props();

// The requests must not be repeated at each update of the sensor.
const id = $derived(props.id);
const isImported = $derived(props.isImported);
const permissions = $derived(props.permissions);
const mayEdit = $derived(new Loaded(permissions.mayEditRecipe));
const imports = $derived(isImported ? new Loaded(importApi.list({ sensor: id })) : undefined);
</script>

{#if imports?.value?.length === 1}
	<DialogButton label="Read again" icon={RefreshCw} text="Read again" testid="read-again">
		{#snippet children(close)}
			<ImportDialog replaced={imports.value?.[0]} {close} />
		{/snippet}
	</DialogButton>
{:else if !isImported && mayEdit.value}
	<DialogButton label="Recipe" icon={ListChecks} text="Recipe" testid="recipe">
		{#snippet children(close)}
			<RecipeDialog {id} {close} />
		{/snippet}
	</DialogButton>
{/if}
