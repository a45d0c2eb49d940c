<script lang="ts">
import { innerHeight, scrollY } from "svelte/reactivity/window";
import { rateText } from "../../charts/readout/rate-text.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { word } from "../../text/word.ts";
import StateMark from "../../tiles/state-mark.svelte";
import { batteryText, isLow, seenText } from "./row-text.ts";
import type { SensorRow } from "./sensor-row.ts";
import { visibleRows } from "./visible-rows.ts";

const { rows, serverNowMs }: { rows: readonly SensorRow[]; serverNowMs: number } = $props();

const CARD_HEIGHT = 112;

let list = $state<HTMLElement>();
const offset = $derived(
	(scrollY.current ?? 0) - (list ? list.getBoundingClientRect().top + window.scrollY : 0),
);
const shown = $derived(visibleRows(rows.length, CARD_HEIGHT, offset, innerHeight.current ?? 900));

// Spacers for the rows that are not rendered. Their heights are set through the CSSOM, because inline styles are not
// allowed.
let above = $state<HTMLElement>();
let below = $state<HTMLElement>();
$effect(() => {
	above?.style.setProperty("height", `${shown.above}px`);
	below?.style.setProperty("height", `${shown.below}px`);
});
</script>

<div bind:this={above}></div>
<ul bind:this={list} aria-label="Sensors">
	{#each rows.slice(shown.first, shown.end) as row, index (row.id)}
		<li class="h-28 pb-2.5" aria-setsize={rows.length} aria-posinset={shown.first + index + 1}>
			<a class="card-surface" href={sensorHref(row.id)} data-testid="sensor-row">
				<span class="hstack justify-between gap-2.5 min-w-0 text-sm">
					<b class="truncate text-md font-semibold">{row.name}</b>
					<StateMark state={row.state} />
				</span>
				<span class="text-muted hstack justify-between gap-2.5 min-w-0 text-sm">
					<span class="truncate">{row.type} · {row.connectorName}</span>
					{#if row.connections > 1}
						<span class="tag">{row.connections} connections</span>
					{/if}
					{#if row.provenance !== "real"}
						<span class="tag">{word(row.provenance)}</span>
					{/if}
				</span>
				<span class="text-muted hstack justify-between gap-2.5 min-w-0 text-sm">
					<span>{rateText(row.rateHz) || "—"} · seen {seenText(row, serverNowMs)}</span>
					{#if row.battery !== undefined}
						<span class:low={isLow(row.battery)}>battery {batteryText(row.battery)}</span>
					{/if}
				</span>
			</a>
		</li>
	{/each}
</ul>
<div bind:this={below}></div>

<style>
a {
	display: grid;
	align-content: space-between;
	height: 100%;
	padding: 11px 14px;
}

.low {
	color: var(--warn);
}
</style>
