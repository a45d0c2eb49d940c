<script lang="ts">
import ArrowLeft from "@lucide/svelte/icons/arrow-left";
import ArrowLeftToLine from "@lucide/svelte/icons/arrow-left-to-line";
import ArrowRight from "@lucide/svelte/icons/arrow-right";
import { tick } from "svelte";
import { distinctLabels } from "../../charts/readout/primary-attribute.ts";
import { pins } from "../../stores/attention/pins.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import type { LensEntry } from "../lens-entry.ts";
import CopyLink from "./copy-link.svelte";
import type { ViewLayout } from "./view-layout.svelte.ts";

interface Props {
	layout: ViewLayout;
	/** The tiles in display order. */
	entries: readonly LensEntry[];
	/** The sensor whose menu is open, or undefined if it is closed. */
	sensorId: string | undefined;
	/** The tile's default signal. */
	defaultSignal: string | undefined;
	/** Returns keyboard focus to the tile. */
	focusTile: (sensorId: string) => void;
}

let { layout, entries, sensorId = $bindable(), defaultSignal, focusTile }: Props = $props();

/** Distance from the edge of the viewport and from the handle, in pixels. */
const EDGE = 8;

let sheet = $state<HTMLElement>();
let byKeyboard = false;

const sensor = $derived(sensorId === undefined ? undefined : directory.get(sensorId));
/** The tiles with the same pinned state. A tile moves only among these, because pinned tiles always come first. */
const neighbours = $derived(
	sensorId === undefined
		? []
		: entries.map((entry) => entry.sensorId).filter((id) => pins.has(id) === pins.has(sensorId!)),
);
const place = $derived(sensorId === undefined ? -1 : neighbours.indexOf(sensorId));
const shown = $derived(entries.find((entry) => entry.sensorId === sensorId)?.attributeId);
const isCollapsed = $derived(sensorId !== undefined && layout.isCollapsed(sensorId));

// Close the menu if its sensor disappears.
$effect(() => {
	if (sensorId !== undefined && place < 0) sheet?.hidePopover();
});

/** Toggles the menu next to a tile's handle. On phones, it appears at the bottom of the screen. */
export async function toggle(id: string, handle: HTMLElement): Promise<void> {
	if (sheet === undefined) return;
	if (sensorId === id) return sheet.hidePopover();
	sensorId = id;
	sheet.showPopover();
	sheet.focus({ preventScroll: true });
	// Render before measuring, because the menu's height depends on the tile's options.
	await tick();
	const { bottom, right, top } = handle.getBoundingClientRect();
	const below = bottom + EDGE;
	const isRoomBelow = below + sheet.offsetHeight + EDGE <= innerHeight;
	const y = isRoomBelow ? below : Math.max(EDGE, top - EDGE - sheet.offsetHeight);
	sheet.style.setProperty("--x", `${Math.max(EDGE, right - sheet.offsetWidth)}px`);
	sheet.style.setProperty("--y", `${y}px`);
}

function toggled({ newState }: ToggleEvent): void {
	if (newState === "open" || sensorId === undefined) return;
	// The tile may have been recreated meanwhile, which removes the handle that had the focus.
	if (byKeyboard) focusTile(sensorId);
	sensorId = undefined;
}

function moveTo(target: number): void {
	const other = neighbours[target];
	if (sensorId !== undefined && other !== undefined && target !== place) layout.move(sensorId, other);
}

function collapse(): void {
	if (sensorId !== undefined) layout.toggleCollapsed(sensorId);
	sheet?.hidePopover();
}

function restore(): void {
	layout.restore();
	sheet?.hidePopover();
}
</script>

{#snippet step(target: number, label: string, Icon: typeof ArrowLeft, testid: string)}
	<button
		type="button"
		class="btn"
		aria-label={label}
		title={label}
		aria-disabled={target === place || neighbours[target] === undefined}
		data-testid={testid}
		onclick={() => moveTo(target)}
	>
		<Icon size={18} aria-hidden="true" />
	</button>
{/snippet}

<div
	bind:this={sheet}
	class="sheet card-surface"
	popover="auto"
	role="dialog"
	tabindex="-1"
	aria-label="Arrange the tile"
	data-testid="tile-menu"
	ontoggle={toggled}
	onkeydown={() => (byKeyboard = true)}
	onpointerdown={() => (byKeyboard = false)}
>
	{#if sensor && sensorId !== undefined}
		<h2 class="wrap-anywhere">{sensor.sensor_name}</h2>
		{#if sensor.attributes.length > 1}
			<label class="hstack gap-2.5 text-soft">
				Signal
				<select
					class="select flex-1 min-w-0"
					value={shown}
					data-testid="tile-signal"
					onchange={({ currentTarget: { value } }) =>
						layout.show(sensor.sensor_id, value === defaultSignal ? undefined : value)}
				>
					{#each distinctLabels(sensor.attributes) as [id, label] (id)}
						<option value={id}>{label}</option>
					{/each}
				</select>
			</label>
		{/if}
		{#if neighbours.length > 1}
			<fieldset class="moves hstack gap-1.5" aria-label="Tile position">
				{@render step(0, "Move to the start", ArrowLeftToLine, "tile-first")}
				{@render step(place - 1, "Move backward", ArrowLeft, "tile-earlier")}
				<span class="flex-1 text-soft text-center" role="status" data-testid="tile-place"
					>{place + 1}
					of {neighbours.length}</span
				>
				{@render step(place + 1, "Move forward", ArrowRight, "tile-later")}
			</fieldset>
		{/if}
		<button type="button" class="btn" data-testid="tile-collapse" onclick={collapse}>
			{isCollapsed ? "Expand tile" : "Collapse to one line"}
		</button>
		<hr>
		<CopyLink link={layout.link} />
		{#if !layout.isOriginal}
			<button type="button" class="btn btn-ghost" data-testid="restore" onclick={restore}>
				Restore the original layout
			</button>
		{/if}
	{/if}
</div>

<style>
.sheet {
	position: fixed;
	inset: var(--y) auto auto var(--x);
	width: 270px;
	max-height: calc(100dvh - 16px);
	padding: 12px;
	color: var(--text-0);
	box-shadow: 0 12px 32px rgb(0 0 0 / 0.35);
	outline: none;
}

/* The polyfill for Safari 16 sets a class instead. */
.sheet:global(:is(:popover-open, .\:popover-open)) {
	display: grid;
	gap: 8px;
}

.moves .btn {
	width: var(--touch);
	padding: 0;
}

.btn[aria-disabled="true"] {
	opacity: 0.4;
	cursor: default;
}

hr {
	border-color: var(--line);
}

@media (pointer: coarse), (max-width: 760px) {
	.sheet :global(:is(.btn, .select, .input)) {
		min-height: var(--touch);
	}
}

@media (max-width: 760px) {
	.sheet {
		inset: auto 8px calc(76px + env(safe-area-inset-bottom));
		width: auto;
	}
}
</style>
