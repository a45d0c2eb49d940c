<script lang="ts">
import { directory } from "../../stores/directory.svelte.ts";
import { type InputChoice, inputChoices } from "./input-choices.ts";

interface Props {
	title: string;
	/** The sensors whose signals come first. */
	nearIds: readonly string[];
	choose: (choice: InputChoice) => void;
	close: () => void;
}

const { title, nearIds, choose, close }: Props = $props();

/** Maximum number of listed signals. Users find the others by searching. */
const MAX_SHOWN = 60;

let search = $state("");

const near = $derived(nearIds.flatMap((id) => directory.get(id) ?? []));
const choices = $derived(inputChoices([...new Set([...near, ...directory.sensors])], search));

function chooseFirst(event: SubmitEvent): void {
	event.preventDefault();
	if (choices[0]) choose(choices[0]);
}
</script>

<h2>{title}</h2>
<form onsubmit={chooseFirst}>
	<input
		class="input"
		type="search"
		aria-label="Find a signal"
		placeholder="Name of a person, sensor or signal"
		bind:value={search}
	>
</form>
<ul class="max-h-[46vh] overflow-y-auto">
	{#each choices.slice(0, MAX_SHOWN) as choice (JSON.stringify(choice.signal))}
		<li>
			<button
				type="button"
				class="touch-target w-full text-left wrap-anywhere hover:bg-surface-2"
				onclick={() => choose(choice)}
			>
				{choice.sensorName} <small class="text-muted">{choice.label}</small>
			</button>
		</li>
	{:else}
		<li>No signal with numbers matches.</li>
	{/each}
</ul>
{#if choices.length > MAX_SHOWN}
	<p>{choices.length - MAX_SHOWN} more: search to see them.</p>
{/if}
<div class="modal-action"><button type="button" class="btn" onclick={close}>Cancel</button></div>
