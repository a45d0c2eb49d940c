<script lang="ts">
import Bookmark from "@lucide/svelte/icons/bookmark";
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
import Problem from "../../../ui/problem.svelte";
import { VIEW_LIMITS } from "./saved-view.ts";
import { savedViews } from "./saved-views.svelte.ts";

const { href, suggestedName }: { href: () => string; suggestedName: string } = $props();

const attempt = new Attempt();
let isOpen = $state(false);
let typed = $state("");
let path = $state("");
let isUnconfirmed = $state(false);

const name = $derived(typed.trim().toWellFormed());
const existing = $derived(savedViews.all.find((view) => view.name === name));
const refusal = $derived.by(() => {
	if (path.length > VIEW_LIMITS.href) return "This view is too large to save. Remove some signals.";
	if (existing === undefined && savedViews.all.length >= VIEW_LIMITS.count)
		return `You can save at most ${VIEW_LIMITS.count} views. Replace one, or delete one on Home.`;
	return "";
});

$effect(() => {
	if (isOpen) untrack(reset);
});

function reset(): void {
	const url = new URL(href(), location.href);
	path = url.pathname + url.search + url.hash;
	typed = suggestedName.slice(0, VIEW_LIMITS.name);
	isUnconfirmed = false;
	attempt.clear();
	void savedViews.refresh();
}

function save(close: () => void): Promise<void> {
	return attempt.run(async () => {
		await savedViews.save({ name, href: path });
		// A blocked or full browser storage fails silently.
		isUnconfirmed = savedViews.isLocal && existing?.href !== path;
		if (!isUnconfirmed) close();
	});
}
</script>

<DialogButton label="Save view" icon={Bookmark} text="Save view" testid="save-view" bind:isOpen>
	{#snippet children(close)}
		<form onsubmit={() => save(close)}>
			<h2>Save view</h2>
			<label class="field">
				<span>Name</span>
				<input
					class="input"
					maxlength={VIEW_LIMITS.name}
					required
					list="saved-view-names"
					bind:value={typed}
					data-testid="view-name"
				>
			</label>
			<datalist id="saved-view-names">
				{#each savedViews.all as view (view.name)}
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
			<Problem message={refusal || attempt.problem} />
			{#if isUnconfirmed}
				<Problem message="This browser could not store the view." />
			{/if}
			<div class="modal-action mt-0">
				<button type="button" class="btn" onclick={close}>Cancel</button>
				<button type="submit" class="btn btn-primary" disabled={name === "" || refusal !== ""}>
					{existing ? "Replace" : "Save"}
				</button>
			</div>
		</form>
	{/snippet}
</DialogButton>
