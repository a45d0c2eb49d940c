<script lang="ts">
import ListChecks from "@lucide/svelte/icons/list-checks";
import { phraseText } from "@sensocto/protocol";
import type { ScaleConversion } from "@sensocto/protocol/schemas";
import { onMount } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { recipeApi } from "../../../api/recipe-api.ts";
import { withColumn } from "../../../features/recipes/recipe-edits.ts";
import { word } from "../../../text/word.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
import Problem from "../../../ui/problem.svelte";
import { LiveRecipe } from "./live-recipe.svelte.ts";
import RecipeDialog from "./recipe-dialog.svelte";
import type { SensorPermissions } from "./sensor-permissions.ts";

const { id, permissions }: { id: string; permissions: SensorPermissions } = $props();

const REFRESH_MS = 30_000;
/** The editor shows the others. */
const MAX_SHOWN = 3;

// svelte-ignore state_referenced_locally
const live = new LiveRecipe(id);
let hasRecipe = $state(false);
let isOpen = $state(false);
let pending = $state.raw<ScaleConversion[]>([]);
const attempt = new Attempt();

const warnings = $derived(
	new Set([...(live.preview?.findings ?? []).map(({ phrase }) => phraseText(phrase, word)), ...live.misfits]),
);

async function setUnit(field: string, unit: string): Promise<void> {
	const { recipe } = await recipeApi.show(id);
	const { conversions } = await recipeApi.save(id, withColumn(recipe ?? live.recipe, field, { unit }));
	pending = conversions;
	if (conversions.length > 0) isOpen = true;
	else await live.refresh();
}

onMount(async () => {
	hasRecipe = await permissions.mayEditRecipe;
});

$effect(() => {
	if (!hasRecipe || isOpen) return;
	pending = [];
	// The timer also keeps the state that a refresh reads from becoming a dependency.
	let timer = setTimeout(function refresh(): void {
		void live.refresh();
		timer = setTimeout(refresh, REFRESH_MS);
	});
	return () => clearTimeout(timer);
});
</script>

{#if warnings.size > 0 || isOpen}
	<div
		class="card-surface mb-3.5 flex items-center justify-between gap-3 border-warn! px-4 py-2.5 wrap-anywhere"
		data-testid="recipe-warnings"
	>
		<div role="status">
			<b class="font-semibold text-strong">This device's messages may be misread.</b>
			{#each [...warnings].slice(0, MAX_SHOWN) as warning (warning)}
				<p>{warning}</p>
			{/each}
			{#each live.units as [field, unit] (field)}
				<button
					type="button"
					class="btn btn-sm mt-2 mr-2 h-auto py-1.5"
					onclick={() => attempt.run(() => setUnit(field, unit))}
				>
					Set the unit of {field} to {unit}
				</button>
			{/each}
			<Problem message={attempt.problem} />
		</div>
		<DialogButton
			label="Check the recipe"
			icon={ListChecks}
			text="Check the recipe"
			testid="check-recipe"
			bind:isOpen
		>
			{#snippet children(
				close,
			)}
				<RecipeDialog {id} {pending} {close} />
			{/snippet}
		</DialogButton>
	</div>
{/if}
