<script lang="ts">
import type { Recipe, ScaleConversion } from "@sensocto/protocol/schemas";
import { onMount } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import BoardRecipeEditor from "../../../features/recipes/board-recipe-editor.svelte";
import RecipeEditor from "../../../features/recipes/recipe-editor.svelte";
import Loading from "../../../ui/loading.svelte";
import Problem from "../../../ui/problem.svelte";
import { LiveRecipe } from "./live-recipe.svelte.ts";

interface Props {
	id: string;
	close: () => void;
	saved: (conversions: ScaleConversion[]) => void;
}

const { close, id, saved }: Props = $props();

const REFRESH_MS = 5_000;

// svelte-ignore state_referenced_locally
const live = new LiveRecipe(id);
const saving = new Attempt();

const change = (recipe: Recipe) => live.change(recipe);
const submit = () => saving.run(() => live.save().then(saved));

onMount(() => {
	void live.refresh();
	// Once there are messages, the preview stays still until the user edits or refreshes it.
	const timer = setInterval(() => live.preview?.table.lines?.length === 0 && live.refresh(), REFRESH_MS);
	return () => clearInterval(timer);
});
</script>

{#snippet actions()}
	<Problem message={live.problem || saving.problem} />
	<div class="cluster gap-2">
		<button type="submit" class="btn btn-primary">Save</button>
		<button type="button" class="btn" onclick={close}>Cancel</button>
		<button type="button" class="btn" onclick={() => live.refresh()}>Refresh</button>
	</div>
{/snippet}

<h2 class="text-[17px]">Recipe</h2>
<p>The recipe describes how this device's messages are read. Changes apply from the next message.</p>
{#if live.isBoard}
	<BoardRecipeEditor recipe={live.recipe} {change} {submit} {actions} />
{:else if live.preview}
	{#each live.offers as { recipe, sensor_id, sensor_name } (sensor_id)}
		<button type="button" class="btn h-auto justify-self-start" onclick={() => live.change(recipe)}>
			Use the recipe of {sensor_name}
		</button>
	{/each}
	<RecipeEditor recipe={live.recipe} preview={live.preview} isFile={false} {change} {submit} {actions} />
{:else}
	<Loading problem={live.problem} />
	<button type="button" class="btn" onclick={close}>Cancel</button>
{/if}
