<script lang="ts">
import { SvelteSet } from "svelte/reactivity";
import OptionChoice from "./option-choice.svelte";

interface Props {
	readonly fields: readonly string[];
	readonly choices: readonly (readonly [type: string, title: string])[];
	/** An undefined type returns to the detected one. */
	readonly apply: (fields: readonly string[], type: string | undefined) => void;
}

/** Gives many columns the same type, such as the channels of an EEG. */
const { apply, choices, fields }: Props = $props();

const omitted = new SvelteSet<string>();
let isOpen = $state(false);
let type = $state<string>();
const chosen = $derived(fields.filter((field) => !omitted.has(field)));

function choose(some: readonly string[], isChosen: boolean): void {
	for (const field of some) {
		if (isChosen) omitted.delete(field);
		else omitted.add(field);
	}
}

function finish(): void {
	apply(chosen, type);
	isOpen = false;
}
</script>

<details class="rounded-lg border border-line px-3" bind:open={isOpen}>
	<summary>Set the type of several signals</summary>
	{#if isOpen}
		<div class="grid gap-2 pb-3" data-testid="several-types">
			<label class="hstack touch-target gap-2 font-semibold">
				<input
					type="checkbox"
					class="checkbox"
					bind:checked={() => chosen.length === fields.length, (isChosen) => choose(fields, isChosen)}
				>
				All signals
			</label>
			<div class="grid max-h-56 grid-cols-3 overflow-y-auto phone:grid-cols-2">
				{#each fields as field (field)}
					<label class="hstack touch-target gap-2">
						<input
							type="checkbox"
							class="checkbox"
							bind:checked={() => !omitted.has(field), (isChosen) => choose([field], isChosen)}
						>
						{field}
					</label>
				{/each}
			</div>
			<OptionChoice label="Type" {choices} value={type} choose={(each) => (type = each)} />
			<button type="button" class="btn" disabled={chosen.length === 0} onclick={finish}>
				Set the type ({chosen.length})
			</button>
		</div>
	{/if}
</details>
