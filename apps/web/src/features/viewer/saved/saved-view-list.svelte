<script lang="ts">
import Plus from "@lucide/svelte/icons/plus";
import X from "@lucide/svelte/icons/x";
import { Attempt } from "../../../api/attempt.svelte.ts";
import UndoOffer from "../../../ui/action/undo-offer.svelte";
import Problem from "../../../ui/problem.svelte";
import type { ListedView } from "./browser-views.ts";
import { deletionOf, savedViews } from "./saved-views.svelte.ts";

/** With `offersFirst`, an empty list offers to create a dashboard. */
const { offersFirst = false }: { offersFirst?: boolean } = $props();

const attempt = new Attempt();

$effect(() => void savedViews.refresh());

const remove = (view: ListedView): Promise<void> =>
	attempt.run(
		() => savedViews.remove(view),
		view.id === undefined
			? { undo: { text: `“${view.name}” was deleted.`, work: () => savedViews.storeInBrowser(view) } }
			: { question: deletionOf(view.name) },
	);
</script>

<svelte:window onfocus={() => savedViews.refresh()} />

{#if savedViews.all.length > 0 || attempt.undo}
	<section class="card-surface cluster gap-x-3 gap-y-1 px-4 py-2" aria-labelledby="saved-views">
		<h2 id="saved-views">Saved views</h2>
		<a class="btn btn-ghost btn-sm order-1 ml-auto phone:order-none" href="/views/new">
			<Plus size={15} aria-hidden="true" />
			<span>New dashboard</span>
		</a>
		<ul class="cluster min-w-0 flex-1 gap-2 phone:basis-full">
			{#each savedViews.all as view (view.id ?? view.name)}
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
		{#if attempt.undo || attempt.problem}
			<div class="order-2 basis-full">
				<UndoOffer offer={attempt.undo} />
				<Problem message={attempt.problem} />
			</div>
		{/if}
	</section>
{:else if offersFirst}
	<a class="btn justify-self-start" href="/views/new">New dashboard</a>
{/if}
