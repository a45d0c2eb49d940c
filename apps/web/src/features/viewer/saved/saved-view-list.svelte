<script lang="ts">
import X from "@lucide/svelte/icons/x";
import { Attempt } from "../../../api/attempt.svelte.ts";
import Problem from "../../../ui/problem.svelte";
import type { SavedView } from "./saved-view.ts";
import { savedViews } from "./saved-views.svelte.ts";

const attempt = new Attempt();
let deleted = $state.raw<SavedView>();

$effect(() => void savedViews.refresh());

const remove = (view: SavedView): Promise<void> =>
	attempt.run(async () => {
		await savedViews.remove(view.name);
		deleted = view;
	});

const restore = (view: SavedView): Promise<void> =>
	attempt.run(async () => {
		await savedViews.save(view);
		deleted = undefined;
	});
</script>

<svelte:window onfocus={() => savedViews.refresh()} />

{#if savedViews.all.length > 0 || deleted}
	<section class="card-surface vstack gap-2 px-4 py-3" aria-labelledby="saved-views">
		<h2 id="saved-views">Saved views</h2>
		<ul class="cluster gap-2">
			{#each savedViews.all as view (view.name)}
				<li class="hstack min-w-0 rounded-lg border border-line">
					<a class="grid touch-target items-center px-3 text-link wrap-anywhere" href={view.href}
						>{view.name}</a
					>
					<button
						type="button"
						class="btn btn-ghost btn-sm touch-square"
						aria-label="Delete {view.name}"
						onclick={() => remove(view)}
					>
						<X size={15} />
					</button>
				</li>
			{/each}
		</ul>
		{#if deleted}
			{@const view = deleted}
			<p class="cluster gap-2 wrap-anywhere" role="status">
				<span>“{view.name}” was deleted.</span>
				<button type="button" class="btn" onclick={() => restore(view)}>Undo</button>
			</p>
		{/if}
		<Problem message={attempt.problem} />
	</section>
{/if}
