<script lang="ts">
import X from "@lucide/svelte/icons/x";
import { Attempt } from "../../../api/attempt.svelte.ts";
import UndoOffer from "../../../ui/action/undo-offer.svelte";
import Problem from "../../../ui/problem.svelte";
import type { SavedView } from "./saved-view.ts";
import { savedViews } from "./saved-views.svelte.ts";

const attempt = new Attempt();

$effect(() => void savedViews.refresh());

const remove = (view: SavedView): Promise<void> =>
	attempt.run(() => savedViews.remove(view.name), {
		undo: { text: `“${view.name}” was deleted.`, work: () => savedViews.save(view) },
	});
</script>

<svelte:window onfocus={() => savedViews.refresh()} />

{#if savedViews.all.length > 0 || attempt.undo}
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
		<UndoOffer offer={attempt.undo} />
		<Problem message={attempt.problem} />
	</section>
{/if}
