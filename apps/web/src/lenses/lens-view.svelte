<script lang="ts">
import { type Snippet, untrack } from "svelte";
import { directory } from "../stores/directory.svelte.ts";
import { loadWhenSafe } from "../stores/load-when-safe.svelte.ts";
import { inLine, word } from "../text/word.ts";
import SharedNote from "../tiles/layout/shared-note.svelte";
import type { ViewLayout } from "../tiles/layout/view-layout.svelte.ts";
import TileGrid from "../tiles/tile-grid.svelte";
import { shareColors } from "../tiles/view-colors.ts";
import EmptyState from "../ui/empty-state.svelte";
import { LoadedCode } from "../ui/loaded-code.svelte.ts";
import Loading from "../ui/loading.svelte";
import HistoryNotice from "./history-notice.svelte";
import type { EntriesByLens } from "./lens-entries.ts";
import { colorsKey, sensorColors } from "./people/sensor-colors.ts";
import type { Lens } from "./registry.ts";

interface Props {
	byLens: EntriesByLens;
	/** Undefined for the view of all sensors, which shows each sensor's primary signal. */
	lens: Lens | undefined;
	/** The search text. Empty if there is no search. */
	search?: string;
	clear?: () => void;
	/** URL of the view of all sensors. */
	allHref: string;
	/** The user's tile layout for the view of all sensors. The other views use its order. */
	layout?: ViewLayout;
	/** A further action for a lens without signals. */
	emptyAction?: Snippet;
}

const { byLens, lens, search = "", clear, allHref, layout, emptyAction }: Props = $props();

const found = $derived(byLens.get(lens?.id ?? "") ?? []);
// In the view of all sensors, TileGrid applies the layout.
const entries = $derived(lens === undefined ? found : (layout?.order(found) ?? found));
const sensors = $derived((byLens.get("") ?? []).flatMap(({ sensorId }) => directory.get(sensorId) ?? []));
const members = $derived(colorsKey(sensors));
const colors = $derived.by(() => {
	void members;
	return untrack(() => sensorColors(sensors));
});
shareColors((sensorId) => colors.get(sensorId));
const load = $derived(lens?.layout === "own" ? lens.load : undefined);
const own = $derived(load && new LoadedCode(() => loadWhenSafe(load)));
</script>

<HistoryNotice {sensors} />
{#if layout?.isShared}
	<SharedNote {layout} />
{/if}
{#if lens?.note}
	<p class="note">{word(lens.note)}</p>
{/if}
{#if entries.length === 0}
	<EmptyState title={search === "" ? "Nothing to show here yet" : `Nothing matches “${search}”`}>
		{search === ""
			? lens === undefined
				? "The sensors have no signals yet."
				: lens.empty === undefined
					? `No sensor is sending ${inLine(lens.title)}.`
					: word(lens.empty)
			: "Check the spelling or try a shorter search."}
		{#snippet actions()}
			{#if search !== ""}
				<button type="button" class="btn btn-primary" onclick={clear}>Clear the search</button>
			{:else}
				<a class="btn btn-primary" href={allHref}>Show all sensors</a>
				{@render emptyAction?.()}
			{/if}
		{/snippet}
	</EmptyState>
{:else if lens && own}
	{#if own.value}
		<own.value.default {entries} {sensors} />
	{:else if own.hasFailed}
		<EmptyState title="This view could not be loaded">
			Retrying …
			{#snippet actions()}
				<button type="button" class="btn btn-primary" onclick={() => location.reload()}>Reload</button>
			{/snippet}
		</EmptyState>
	{:else}
		<Loading>Loading {inLine(lens.title)} …</Loading>
	{/if}
{:else if lens?.layout === "strips"}
	<p class="scale">25 mm/s · 10 mm/mV, 1 mm = 4 px. The time window depends on the width of the strip.</p>
	<TileGrid {entries} label={word(lens.title)} minTile={640} plotHeight={200} paper />
{:else}
	<TileGrid
		{entries}
		label={word(lens?.title ?? "Sensors")}
		plotHeight={lens === undefined ? 74 : (lens.plotHeight ?? 120)}
		detailed={lens !== undefined}
		layout={lens === undefined ? layout : undefined}
	/>
{/if}

<style>
.note,
.scale {
	margin: 0 0 12px;
	color: var(--text-1);
}

.scale {
	color: var(--text-2);
}
</style>
