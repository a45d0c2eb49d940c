<script lang="ts">
import type { Recipe } from "@sensocto/protocol/schemas";
import { onMount } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { recipeApi } from "../../../api/recipe-api.ts";
import Problem from "../../../ui/problem.svelte";

/** Chooses whether late lines with one timestamp are kept, or replace each other. */
const { id }: { id: string } = $props();

const attempt = new Attempt();
let recipe = $state.raw<Recipe | null>(null);

const keepsLines = $derived(recipe?.keep_late_lines === true);
const hasChoice = $derived(recipe !== null && !recipe.time?.exact);

async function load(): Promise<void> {
	({ recipe } = await recipeApi.show(id));
}

async function choose(keep_late_lines: boolean): Promise<void> {
	// Messages may have added columns in the meantime.
	await load();
	({ recipe } = await recipeApi.save(id, { version: 1, ...recipe, keep_late_lines }));
}

onMount(() => void attempt.load(load));
</script>

{#if hasChoice}
	<p class="text-sm text-muted" role="status">
		{#if keepsLines}
			Late lines of line protocol with the same timestamp are kept as separate samples.
		{:else}
			Late lines of line protocol with the same timestamp replace each other. Keep them if the device measures
			faster than its timestamps change.
		{/if}
	</p>
	<button
		type="button"
		class="btn btn-sm justify-self-start"
		onclick={() => attempt.run(() => choose(!keepsLines))}
	>
		{#if keepsLines}
			Replace them from now on
		{:else}
			Keep them from now on
		{/if}
	</button>
{/if}
<Problem message={attempt.problem} />
