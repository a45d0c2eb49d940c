<script lang="ts">
import CalendarClock from "@lucide/svelte/icons/calendar-clock";
import { untrack } from "svelte";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { word } from "../../text/word.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import Problem from "../../ui/problem.svelte";
import { PRESET_RANGES, readLocalTime, writeLocalTime } from "./local-time-range.ts";
import { elapsedText, readElapsed } from "./time-text.ts";
import type { TimeRange, TrendAxis } from "./trend-axis.svelte.ts";

interface Props {
	axis: TrendAxis;
	/** If set, times are entered as the time since this one. */
	originMs: number | undefined;
}

const { axis, originMs }: Props = $props();

const write = (timeMs: number): string =>
	originMs === undefined ? writeLocalTime(timeMs) : elapsedText(Math.max(0, timeMs - originMs), 1);
const read = (text: string): number =>
	originMs === undefined ? readLocalTime(text) : originMs + readElapsed(text);
const type = $derived(originMs === undefined ? "datetime-local" : "text");

let isOpen = $state(false);
let from = $state("");
let to = $state("");
let problem = $state("");

function fill({ fromMs, toMs }: TimeRange): void {
	from = write(fromMs);
	to = write(toMs);
	problem = "";
}

$effect(() => {
	if (isOpen) untrack(() => fill(axis.span()));
});

function show(event: SubmitEvent, close: () => void): void {
	event.preventDefault();
	const fromMs = read(from);
	const toMs = read(to);
	if (Number.isNaN(fromMs + toMs)) problem = "Enter times such as 90, 1:30 or 1:02:03.5.";
	else if (fromMs >= toMs) problem = "The end must be after the start.";
	else if (originMs === undefined && fromMs > viewClock.present())
		problem = "This time range is in the future.";
	else {
		axis.show({ fromMs, toMs });
		if (event.submitter?.dataset.selects) axis.select(fromMs, toMs);
		close();
	}
}
</script>

<DialogButton label="Choose date and time" icon={CalendarClock} testid="time-choose" bind:isOpen>
	{#snippet children(close)}
		<form onsubmit={(event) => show(event, close)}>
			{#if originMs === undefined}
				<h2>Date and time</h2>
				<div class="flex flex-wrap gap-2">
					{#each PRESET_RANGES as { label, until } (label)}
						<button type="button" class="btn" onclick={() => fill(until(viewClock.present()))}>
							{word(label)}
						</button>
					{/each}
				</div>
			{:else}
				<h2>Since the start</h2>
			{/if}
			<label class="field">
				From
				<input class="input" {type} step="1" required bind:value={from} data-testid="time-from">
			</label>
			<label class="field">
				To
				<input class="input" {type} step="1" required bind:value={to} data-testid="time-to">
			</label>
			{#if originMs === undefined}
				<p>In the time zone of this device, {Intl.DateTimeFormat().resolvedOptions().timeZone}.</p>
			{/if}
			<Problem message={problem} />
			<div class="modal-action flex-wrap">
				<button type="button" class="btn" onclick={close}>Cancel</button>
				<button type="submit" class="btn btn-primary" data-testid="time-show">Show</button>
				<button type="submit" class="btn" data-selects="true" data-testid="time-select">
					Show and measure
				</button>
			</div>
		</form>
	{/snippet}
</DialogButton>
