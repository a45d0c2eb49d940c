<script lang="ts">
import { pins } from "../stores/attention/pins.svelte.ts";
import { directory } from "../stores/directory.svelte.ts";
import { gridSlots, isNear } from "./grid-slots.ts";
import { Arranging } from "./layout/arranging.svelte.ts";
import CollapsedTile from "./layout/collapsed-tile.svelte";
import TileHandle from "./layout/tile-handle.svelte";
import TileMenu from "./layout/tile-menu.svelte";
import type { ViewLayout } from "./layout/view-layout.svelte.ts";
import type { LensEntry } from "./lens-entry.ts";
import { pinnedFirst } from "./pinned-first.ts";
import SignalTile from "./signal-tile.svelte";

interface Props {
	entries: readonly LensEntry[];
	label: string;
	/** Minimum width of a tile, in CSS pixels. */
	minTile?: number;
	/** Height of the plots, CSS pixels. */
	plotHeight?: number;
	/** Whether to use darker plots with a labelled vertical axis. */
	detailed?: boolean;
	/** Whether to draw on ECG paper at the standard scale. */
	paper?: boolean;
	/** Enables rearranging of tiles. Requires one tile per sensor. */
	layout?: ViewLayout;
}

const {
	entries,
	label,
	minTile = 292,
	plotHeight = 74,
	detailed = false,
	paper = false,
	layout,
}: Props = $props();

const GAP = 14;
/** Height of a tile without its plot: border, padding, header, footer and the gaps between them. */
const FRAME = 103;
/** Height of a collapsed tile. */
const LINE = 48;

let grid: HTMLElement | undefined = $state();
let width = $state(0);
let screen = $state(0);
let scrolled = $state(0);

const tileHeight = $derived(FRAME + plotHeight);
const rowHeight = $derived(tileHeight + GAP);
const ordered = $derived(
	pinnedFirst(layout ? layout.order(layout.choose(entries)) : entries, (id) => pins.has(id)),
);
const arranged = $derived(
	gridSlots(
		ordered.map(({ sensorId }) => layout?.isCollapsed(sensorId) ?? false),
		{ width, minTile, tileHeight, lineHeight: LINE, gap: GAP },
	),
);
const tiles = $derived(ordered.map((entry, index) => ({ entry, slot: arranged.slots[index]! })));
const near = $derived(
	width === 0 ? [] : tiles.filter(({ slot }) => isNear(slot, scrolled, screen, rowHeight)),
);

const arranging = new Arranging({
	get node() {
		return grid;
	},
	get layout() {
		return layout;
	},
	get entries() {
		return ordered;
	},
});
const markedSlot = $derived(tiles.find(({ entry }) => entry.sensorId === arranging.marked)?.slot);
const markTop = $derived(markedSlot?.top);
let mark = $state<HTMLElement>();
$effect(() => {
	// Keep a tile in view when the menu buttons move it. A dragged tile is already under the pointer.
	if (markTop !== undefined && !arranging.isDragging) mark?.scrollIntoView({ block: "nearest" });
});
let menu = $state<TileMenu>();

function measure(): void {
	if (grid === undefined) return;
	// Round to full rows, because finer steps would only cause needless updates.
	scrolled = Math.floor(-grid.getBoundingClientRect().top / rowHeight) * rowHeight;
	screen = innerHeight + rowHeight;
}

$effect(() => {
	entries.length;
	width;
	measure();
});

const left = (column: number): string => `calc(${column} * (100% + ${GAP}px) / ${arranged.columns})`;
const tileWidth = $derived(`calc((100% + ${GAP}px) / ${arranged.columns} - ${GAP}px)`);
</script>

<svelte:window onscroll={measure} onresize={measure} />

<section
	bind:this={grid}
	bind:clientWidth={width}
	class="grid relative"
	class:dragging={arranging.isDragging}
	aria-label={label}
	style:height="{arranged.height}px"
	data-testid="tile-grid"
>
	{#each arranging.inDocument(near) as { entry, slot } (`${entry.sensorId}\u0000${entry.attributeId}`)}
		{@const { sensorId } = entry}
		<div
			class="slot absolute"
			style:top="{slot.top}px"
			style:left={left(slot.column)}
			style:width={tileWidth}
			style:height="{slot.height}px"
		>
			{#if layout?.isCollapsed(sensorId)}
				<CollapsedTile {entry} open={(event) => arranging.open(sensorId, event)}>
					{#snippet handle()}
						{@render handleOf(sensorId)}
					{/snippet}
				</CollapsedTile>
			{:else}
				<SignalTile
					{sensorId}
					attributeId={entry.attributeId}
					also={entry.also}
					{paper}
					{plotHeight}
					{detailed}
				>
					{#snippet handle()}
						{@render handleOf(sensorId)}
					{/snippet}
				</SignalTile>
			{/if}
		</div>
	{/each}
	{#if markedSlot}
		<div
			bind:this={mark}
			class="slot mark absolute"
			style:top="{markedSlot.top}px"
			style:left={left(markedSlot.column)}
			style:width={tileWidth}
			style:height="{markedSlot.height}px"
		></div>
	{/if}
</section>

{#if layout}
	<TileMenu
		bind:this={menu}
		bind:sensorId={arranging.chosen}
		{layout}
		entries={ordered}
		defaultSignal={entries.find(({ sensorId }) => sensorId === arranging.chosen)?.attributeId}
		focusTile={arranging.focusTile}
	/>
{/if}

{#snippet handleOf(sensorId: string)}
	{#if layout}
		<TileHandle
			{sensorId}
			name={directory.get(sensorId)?.sensor_name ?? sensorId}
			drag={arranging.drag}
			toggleMenu={(id, handle) => menu?.toggle(id, handle)}
		/>
	{/if}
{/snippet}

<style>
.dragging {
	cursor: grabbing;
	user-select: none;
}

.dragging .slot {
	transition:
		top 0.15s,
		left 0.15s;
}

.mark {
	pointer-events: none;
	border-radius: var(--r);
	box-shadow:
		0 0 0 2px var(--accent),
		0 12px 32px rgb(0 0 0 / 0.35);
	/* Stay clear of the page header and, on phones, of the menu at the bottom. */
	scroll-margin: 80px 0 20px;
}

@media (max-width: 760px) {
	.mark {
		scroll-margin: 20px 0 420px;
	}
}
</style>
