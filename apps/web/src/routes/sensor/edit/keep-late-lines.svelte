<script lang="ts">
import type { Recipe } from "@sensocto/protocol/schemas";
import { onMount } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { recipeApi } from "../../../api/recipe-api.ts";
import Problem from "../../../ui/problem.svelte";

/** Switches a sensor between the rules of 1.3, which keep late lines with one timestamp, and later ones. */
const { id }: { id: string } = $props();

const attempt = new Attempt();
let recipe = $state.raw<Recipe | null>(null);

const keepsLines = $derived(recipe?.rules === "1.3");
const hasChoice = $derived((recipe?.rules ?? "") >= "1.3" && !recipe?.time?.exact);

async function load(): Promise<void> {
	({ recipe } = await recipeApi.show(id));
}

async function choose(rules: Recipe["rules"]): Promise<void> {
	// Messages may have added columns in the meantime.
	await load();
	({ recipe } = await recipeApi.save(id, { version: 1, ...recipe, rules }));
}

onMount(() => void attempt.run(load));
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
		onclick={() => attempt.run(() => choose(keepsLines ? "1.4" : "1.3"))}
	>
		{#if keepsLines}
			Replace them from now on
		{:else}
			Keep them from now on
		{/if}
	</button>
{/if}
<Problem message={attempt.problem} />
