<script lang="ts">
import { MINUTE_MS } from "@sensocto/protocol";
import { duration } from "../../text/duration.ts";
import { significantText } from "../../text/number-text.ts";
import { type AlarmLine, crossedLine, type Reading } from "./reading.ts";

/** States in words what the colour of a reading means. Its line is always there, so that nothing moves. */
const { reading, alarms = [] }: { reading: Reading; alarms?: readonly AlarmLine[] } = $props();

const { ageMs = 0, isOverdue, note } = $derived(reading);
const crossed = $derived(isOverdue ? undefined : crossedLine(reading, alarms));
</script>

<p data-testid="reading-status">
	{#if isOverdue}
		<b class="text-soft"
			><span aria-hidden="true">○</span> <span>{duration(ageMs)} old</span>
			<span class="hint">Overdue</span></b
		>
	{:else if crossed?.side === "above"}
		<b class="text-crit"
			><span aria-hidden="true">▲</span> <span>Above {significantText(crossed.value)}</span></b
		>
	{:else if crossed}
		<b class="text-crit"
			><span aria-hidden="true">▼</span> <span>Below {significantText(crossed.value)}</span></b
		>
	{/if}
	{#if note}
		<span>{note}</span>
	{/if}
	{#if !isOverdue && ageMs > MINUTE_MS}
		<span>{duration(ageMs)} old</span>
	{/if}
</p>

<style>
p {
	position: relative;
	height: 1.45em;
	overflow: hidden;
	color: var(--text-2);
	font-size: 0.9em;
	white-space: nowrap;
	text-overflow: ellipsis;
}

b {
	font-weight: 600;
}

p > * + span {
	margin-left: 0.4em;
}
</style>
