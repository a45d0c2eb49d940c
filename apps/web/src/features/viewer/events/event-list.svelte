<script lang="ts">
import ChevronLeft from "@lucide/svelte/icons/chevron-left";
import ChevronRight from "@lucide/svelte/icons/chevron-right";
import { plainKey } from "@sensocto/protocol";
import type { SignalEvent } from "../../../charts/trend/data/signal-event.ts";
import { roundedText } from "../../../text/number-text.ts";
import DeleteNoteDialog from "../notes/delete-note-dialog.svelte";
import NoteDialog from "../notes/note-dialog.svelte";
import type { ViewerNote } from "../notes/sensor-notes.svelte.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";

/** With `isFolded`, the list takes one row until the user opens it. */
const { viewer, isFolded = false }: { viewer: ViewerState; isFolded?: boolean } = $props();

/** An event with its signal's key, or a note. */
type Entry = SignalEvent & { readonly key?: string; readonly note?: ViewerNote | undefined };

/** Number of rows in the document. A recording can have 100 000 events. */
const PAGE_ROWS = 50;

let isOpen = $derived(!isFolded);
let chosen = $state.raw<Entry>();
let list = $state<HTMLElement>();

const axis = $derived(viewer.axis);
// Loading a lane without events must not sort the list again.
const keys = $derived.by(() => {
	const filled = [...viewer.readers].flatMap(([key, { events }]) => (events.length > 0 ? key : []));
	return [...Map.groupBy(filled, plainKey).values()].map(([key]) => key).join();
});
const sources = $derived(keys.split(","));
const all = $derived.by((): Entry[] => {
	const notes = viewer.noteEvents.map((event, index) => ({ ...event, note: viewer.notes.all[index] }));
	const events = sources.flatMap((key) => {
		const reader = viewer.readers.get(key);
		// A selection of a state's values would list changes at times at which there were none.
		const isDoubtful = reader?.labels?.kind === "states" && reader.labels.isPartial;
		if (reader === undefined || isDoubtful) return [];
		return reader.events.flatMap((event) => (event.isResumed ? [] : { ...event, key }));
	});
	return [...notes, ...events].sort((a, b) => a.atMs - b.atMs);
});
const found = $derived(viewer.matching(all));
const isComplete = $derived(sources.every((key) => viewer.readers.get(key)?.labels?.isComplete !== false));

/** The index of the event that the user has gone to, or -1. */
const current = $derived.by(() => {
	const entry = chosen;
	if (entry === undefined || entry.atMs !== axis.selected?.fromMs) return -1;
	return found.findIndex(
		({ atMs, key, note, text }) =>
			atMs === entry.atMs && text === entry.text && key === entry.key && note === entry.note,
	);
});
const next = $derived.by(() => {
	if (current >= 0) return current + 1;
	const fromMs = axis.selected?.fromMs ?? axis.window.fromMs;
	return found.findLastIndex(({ atMs }) => atMs < fromMs) + 1;
});
const previous = $derived(current >= 0 ? current - 1 : next - 1);
const anchor = $derived(Math.max(0, Math.min(found.length - 1, previous + 1)));
let first = $derived(Math.min(anchor - (anchor % PAGE_ROWS), found.length));

const rows = $derived(found.slice(first, first + PAGE_ROWS));
const hasCloseRows = $derived(rows.slice(1).some(({ atMs }, index) => atMs - rows[index]!.atMs < 1_000));

// `scrollIntoView` would also scroll the page.
$effect(() => {
	const row = list?.children[anchor - first] ?? list?.children[0];
	if (!list || !(row instanceof HTMLElement)) return;
	const isShown =
		row.offsetTop >= list.scrollTop && row.offsetTop + row.offsetHeight <= list.scrollTop + list.clientHeight;
	if (!isShown) list.scrollTop = row.offsetTop;
});

function timeText({ atMs, mayBeEarlier }: Entry): string {
	const time = viewer.timeline.text(atMs, hasCloseRows ? 1 : 1_000);
	return mayBeEarlier ? `≤ ${time}` : time;
}

function goTo(entry: Entry | undefined): void {
	if (entry === undefined) return;
	const { atMs } = entry;
	const untilMs = Number.isFinite(entry.untilMs) ? Number(entry.untilMs) : atMs;
	const { whole } = viewer.timeline;
	// A zoom that the user has chosen stays.
	const isOverview = whole !== undefined && axis.covers(whole);
	const windowMs = isOverview ? Math.max(viewer.suitedMs, 1.2 * (untilMs - atMs)) : axis.windowMs;
	const centreMs = untilMs - atMs < windowMs ? (atMs + untilMs) / 2 : atMs;
	axis.show({ fromMs: centreMs - windowMs / 2, toMs: centreMs + windowMs / 2 });
	axis.point(undefined);
	axis.select(atMs, untilMs);
	chosen = entry;
}
</script>

{#if all.length > 0 || viewer.eventFilter !== ""}
	<section class="vstack gap-1.5" data-testid="event-list">
		<div class="hstack">
			<h2 class="flex-1">
				<button
					type="button"
					class="hstack gap-1.5 min-h-8 phone:touch-target"
					aria-expanded={isOpen}
					onclick={() => (isOpen = !isOpen)}
				>
					<span>Events <small class="text-caption font-normal">{roundedText(found.length)}</small></span>
					<ChevronRight size={14} class={["text-muted", isOpen && "rotate-90"]} aria-hidden="true" />
				</button>
			</h2>
			<button
				type="button"
				class="btn btn-ghost btn-sm px-2 phone:touch-square"
				aria-label="Previous event"
				disabled={previous < 0}
				onclick={() => goTo(found[previous])}
			>
				<ChevronLeft size={17} aria-hidden="true" />
			</button>
			<button
				type="button"
				class="btn btn-ghost btn-sm px-2 phone:touch-square"
				aria-label="Next event"
				disabled={next >= found.length}
				onclick={() => goTo(found[next])}
			>
				<ChevronRight size={17} aria-hidden="true" />
			</button>
		</div>
		{#if isOpen}
			<input
				class="input input-sm w-full"
				type="search"
				aria-label="Search the events"
				placeholder="Search"
				bind:value={viewer.eventFilter}
			>
			<ol class="relative max-h-52 divide-y divide-line overflow-y-auto" bind:this={list}>
				{#each rows as entry, row (entry.note ? `note:${entry.note.id}` : row)}
					<li class="hstack">
						<button
							type="button"
							class="entry phone:touch-target"
							aria-current={first + row === current}
							onclick={() => goTo(entry)}
						>
							<small class="text-caption">{timeText(entry)}</small>
							<span class="line-clamp-3 wrap-anywhere">{entry.text}</span>
							{#if sources.length > 1 && entry.key}
								<small class="text-caption truncate">{viewer.view.signals.get(entry.key)?.name}</small>
							{/if}
						</button>
						{#if entry.note?.mayEdit}
							{@const { atMs, sensorId, untilMs } = entry.note}
							<NoteDialog
								notes={viewer.notes}
								{sensorId}
								range={{ fromMs: atMs, toMs: untilMs ?? atMs }}
								note={entry.note}
							/>
						{:else if entry.note?.mayDelete}
							<DeleteNoteDialog notes={viewer.notes} note={entry.note} />
						{/if}
					</li>
				{:else}
					<li class="text-caption">No event matches.</li>
				{/each}
			</ol>
			{#if found.length > PAGE_ROWS}
				<div class="flex justify-between">
					<button
						type="button"
						class="btn btn-ghost btn-sm"
						disabled={first === 0}
						onclick={() => (first -= PAGE_ROWS)}
					>
						Earlier
					</button>
					<button
						type="button"
						class="btn btn-ghost btn-sm"
						disabled={first + PAGE_ROWS >= found.length}
						onclick={() => (first += PAGE_ROWS)}
					>
						Later
					</button>
				</div>
			{/if}
			{#if !isComplete}
				<p class="text-caption">Only the events around this time range are listed.</p>
			{/if}
		{/if}
	</section>
{/if}

<style>
.entry {
	display: flex;
	flex: 1;
	flex-wrap: wrap;
	align-items: center;
	gap: 0 10px;
	min-width: 0;
	padding: 4px 6px;
	border-radius: 6px;
	font-size: 13px;
	text-align: left;
	outline-offset: -2px;
}

.entry:is(:hover, [aria-current="true"]) {
	background: var(--surface-2);
}
</style>
