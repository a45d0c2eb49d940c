<script lang="ts">
import type { SavedRecipe } from "@sensocto/protocol/schemas";
import RecipeConversion from "./recipe-conversion.svelte";
import RecipeForm from "./recipe-form.svelte";

/** The recipe's form, and after it the conversions that the saved recipe calls for. */
const { close, id }: { id: string; close: () => void } = $props();

let conversions = $state.raw<SavedRecipe["conversions"]>([]);

function saved(offered: SavedRecipe["conversions"]): void {
	conversions = offered;
	if (offered.length === 0) close();
}
</script>

{#if conversions.length > 0}
	<RecipeConversion {id} {conversions} {close} />
{:else}
	<RecipeForm {id} {close} {saved} />
{/if}
