<script lang="ts">
import { router } from "../stores/navigation/router.svelte.ts";
import { word } from "../text/word.ts";
import type { EntriesByLens } from "./lens-entries.ts";
import { LENSES } from "./registry.ts";

interface Props {
	byLens: EntriesByLens;
	current: string;
	/** Returns the URL of a lens. The empty id selects all sensors. */
	hrefOf: (lens: string) => string;
}

/** Height of a row of chips on phones, in CSS pixels. */
const ROW_PX = 44;

const { byLens, current, hrefOf }: Props = $props();

const offered = $derived(
	LENSES.map((lens) => ({ ...lens, count: byLens.get(lens.id)?.length ?? 0 })).filter(
		({ count, id }) => count > 0 || id === current,
	),
);
/** A view has a layout of its own. Any other lens only filters the tiles by their signal. */
const chips = $derived([{ id: "", label: "Tiles" }, ...offered.filter(({ layout }) => layout === "own")]);
const filters = $derived(offered.filter(({ layout }) => layout !== "own"));
const filter = $derived(filters.find(({ id }) => id === current));
const view = $derived(filter === undefined ? current : "");
let isOpen = $state(false);
let list = $state<HTMLElement>();
let width = $state(0);
/** Whether the chips wrap to more than one row. */
let hasMore = $state(false);
$effect(() => {
	chips;
	width;
	hasMore = list !== undefined && list.scrollHeight > 1.5 * ROW_PX;
});
</script>

<div class="views flex items-start gap-2 px-5.5 pt-3.5 pb-1">
	<nav
		class="lenses flex flex-1 flex-wrap gap-2 min-w-0"
		class:open={isOpen}
		aria-label="Views"
		bind:this={list}
		bind:clientWidth={width}
	>
		{#each chips as chip (chip.id)}
			<a
				class="chip"
				href={hrefOf(chip.id)}
				aria-current={chip.id === view ? "page" : undefined}
				onclick={() => (isOpen = false)}
				data-testid="lens-{chip.id || "all"}"
			>
				{word(chip.label)}
			</a>
		{/each}
	</nav>
	{#if view === "" && filters.length > 0}
		<select
			class="select select-sm w-auto max-w-36 flex-none rounded-full"
			aria-label="Filter by signal"
			data-testid="lens-filter"
			bind:value={() => filter?.id ?? "", (id) => router.navigate(hrefOf(id))}
		>
			<option value="">All signals</option>
			{#each filters as { count, id, label } (id)}
				<option value={id}>{`${word(label)} (${count})`}</option>
			{/each}
		</select>
	{/if}
	{#if hasMore}
		<button type="button" class="chip more hidden" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
			{isOpen ? "Fewer" : "More"}
		</button>
	{/if}
</div>

<style>
@media (max-width: 760px) {
	.views {
		padding: 6px 14px 0;
	}

	/* Show one row that includes the selected chip. "More" reveals the other rows. */
	.lenses:not(.open, :has(:focus-visible)) {
		max-height: 44px;
		overflow: hidden;
	}

	.chip[aria-current] {
		order: -1;
	}

	.more {
		display: inline-flex;
	}
}
</style>
