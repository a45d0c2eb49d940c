<script lang="ts">
import { VIEW_LIMITS } from "@sensocto/protocol";
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { router } from "../../../stores/navigation/router.svelte.ts";
import Problem from "../../../ui/problem.svelte";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { currentContent } from "./current-content.ts";
import { savedViews } from "./saved-views.svelte.ts";

interface Props {
	viewer: ViewerState;
	suggestedName: string;
	close: () => void;
}

/** Saves what the viewer shows under a name, and opens the saved view. */
const { viewer, suggestedName, close }: Props = $props();

const attempt = new Attempt();
let typed = $state(untrack(() => suggestedName.slice(0, VIEW_LIMITS.nameLength)));

const name = $derived(typed.trim().toWellFormed());
const existing = $derived(savedViews.all.find((view) => view.name === name));

$effect(() => void savedViews.refresh());

function save(): Promise<void> {
	return attempt.run(async () => {
		const href = await savedViews.save({ ...currentContent(viewer), name }, existing);
		close();
		if (!savedViews.isLocal) router.navigate(href);
	});
}
</script>

<form onsubmit={save}>
	<h2>Save view</h2>
	<label class="field">
		<span>Name</span>
		<input
			class="input"
			name="name"
			maxlength={VIEW_LIMITS.nameLength}
			required
			list="saved-view-names"
			bind:value={typed}
			data-testid="view-name"
		>
	</label>
	<datalist id="saved-view-names">
		{#each savedViews.all as view}
			<option value={view.name}></option>
		{/each}
	</datalist>
	<p role="status">
		{#if existing}
			A view with this name already exists.
		{:else if savedViews.isLocal}
			The view appears on Home and in the search, in this browser only.
		{:else}
			The view appears on Home and in the search.
		{/if}
	</p>
	<Problem message={attempt.problem} />
	<div class="modal-action mt-0">
		<button type="button" class="btn" onclick={close}>Cancel</button>
		<button type="submit" class="btn btn-primary" disabled={name === ""}>
			{existing ? "Replace" : "Save"}
		</button>
	</div>
</form>
