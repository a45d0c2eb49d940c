<script lang="ts">
import type { ScaleConversion } from "@sensocto/protocol/schemas";
import RecipeForm from "./recipe-form.svelte";
import ScaleConversions from "./scale-conversions.svelte";

interface Props {
	id: string;
	close: () => void;
}

/** The recipe's form, and after it the conversions that the saved recipe calls for. */
const { close, id }: Props = $props();

let conversions = $state.raw<ScaleConversion[]>([]);

function saved(offered: ScaleConversion[]): void {
	conversions = offered;
	if (offered.length === 0) close();
}
</script>

{#if conversions.length > 0}
	<ScaleConversions title="Recipe saved" {conversions} {close} />
{:else}
	<RecipeForm {id} {close} {saved} />
{/if}
