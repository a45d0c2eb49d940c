<script lang="ts">
import ListChecks from "@lucide/svelte/icons/list-checks";
import { phraseText } from "@sensocto/protocol";
import { onMount } from "svelte";
import { word } from "../../../text/word.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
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

const warnings = $derived(
	new Set([...(live.preview?.findings ?? []).map(({ phrase }) => phraseText(phrase, word)), ...live.misfits]),
);

onMount(async () => {
	hasRecipe = await permissions.mayEditRecipe;
});

$effect(() => {
	if (!hasRecipe || isOpen) return;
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
		</div>
		<DialogButton
			label="Check the recipe"
			icon={ListChecks}
			text="Check the recipe"
			testid="check-recipe"
			bind:isOpen
		>
			{#snippet children(close)}
				<RecipeDialog {id} {close} />
			{/snippet}
		</DialogButton>
	</div>
{/if}
