<script lang="ts">
import ArrowDown from "@lucide/svelte/icons/arrow-down";
import ArrowUp from "@lucide/svelte/icons/arrow-up";
import { innerHeight, scrollY } from "svelte/reactivity/window";
import { rateText } from "../../charts/readout/rate-text.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { word } from "../../text/word.ts";
import StateMark from "../../tiles/state-mark.svelte";
import { batteryText, isLow, seenText } from "./row-text.ts";
import type { SensorRow } from "./sensor-row.ts";
import type { SortKey, TableQuery } from "./table-query.ts";
import { visibleRows } from "./visible-rows.ts";

interface Props {
	rows: readonly SensorRow[];
	query: TableQuery;
	serverNowMs: number;
	onsort: (key: SortKey) => void;
}

const { rows, query, serverNowMs, onsort }: Props = $props();

const ROW_HEIGHT = 52;
const COLUMNS: readonly { key: SortKey; label: string }[] = [
	{ key: "state", label: "State" },
	{ key: "name", label: "Name" },
	{ key: "type", label: "Type" },
	{ key: "seen", label: "Last seen" },
	{ key: "rate", label: "Rate" },
	{ key: "battery", label: "Battery" },
	{ key: "provenance", label: "Origin" },
	{ key: "connector", label: "Connector" },
	{ key: "attributes", label: "Signals" },
];

let body = $state<HTMLElement>();
const offset = $derived(
	(scrollY.current ?? 0) - (body ? body.getBoundingClientRect().top + window.scrollY : 0),
);
const shown = $derived(visibleRows(rows.length, ROW_HEIGHT, offset, innerHeight.current ?? 900));
</script>

<table class="card-surface" aria-rowcount={rows.length + 1}>
	<thead>
		<tr>
			{#each COLUMNS as { key, label } (key)}
				{@const sorted = query.sort === key}
				<th
					class={key}
					scope="col"
					aria-sort={sorted ? (query.descending ? "descending" : "ascending") : "none"}
				>
					<button
						type="button"
						class="hstack gap-1 touch-target w-full px-3 text-muted whitespace-nowrap"
						onclick={() => onsort(key)}
					>
						{label}
						{#if sorted}
							{#if query.descending}
								<ArrowDown size={14} aria-hidden="true" />
							{:else}
								<ArrowUp size={14} aria-hidden="true" />
							{/if}
						{/if}
					</button>
				</th>
			{/each}
		</tr>
	</thead>
	<tbody bind:this={body}>
		{#if shown.above > 0}
			<tr class="space" aria-hidden="true">
				<td colspan="9" height={shown.above}></td>
			</tr>
		{/if}
		{#each rows.slice(shown.first, shown.end) as row, index (row.id)}
			<tr
				class="row"
				class:faded={row.state !== "live" && row.state !== "late"}
				aria-rowindex={shown.first + index + 2}
			>
				<td class="state"><StateMark state={row.state} /></td>
				<th class="name" scope="row">
					<a href={sensorHref(row.id)} data-testid="sensor-row">{row.name}</a>
					{#if row.id !== row.name}
						<small class="block overflow-hidden text-caption text-ellipsis">{row.id}</small>
					{/if}
				</th>
				<td class="type">{row.type}</td>
				<td class="seen">{seenText(row, serverNowMs)}</td>
				<td class="rate text-right">{rateText(row.rateHz) || "—"}</td>
				<td class="battery text-right" class:low={isLow(row.battery)}>{batteryText(row.battery)}</td>
				<td class="provenance">
					{#if row.provenance === "real"}
						real
					{:else}
						<span class="tag">{word(row.provenance)}</span>
					{/if}
				</td>
				<td class="connector">
					{#if row.connections > 1}
						<span class="tag" title="Several connections are sending to this sensor. Open it for details.">
							{row.connections}
							connections
						</span>
					{/if}
					{row.connectorName}
				</td>
				<td class="attributes text-right" title={row.attributes.join(", ")}>{row.attributes.length}</td>
			</tr>
		{/each}
		{#if shown.below > 0}
			<tr class="space" aria-hidden="true">
				<td colspan="9" height={shown.below}></td>
			</tr>
		{/if}
	</tbody>
</table>

<style>
table {
	width: 100%;
	border-collapse: separate;
	border-spacing: 0;
	table-layout: fixed;
}

thead th {
	position: sticky;
	top: 0;
	z-index: 1;
	background: var(--surface-1);
	border-bottom: 1px solid var(--line);
	font-weight: 500;
	text-align: left;
}

thead th:first-child {
	border-top-left-radius: var(--r);
}

thead th:last-child {
	border-top-right-radius: var(--r);
}

.rate button,
.battery button,
.attributes button {
	justify-content: flex-end;
}

thead button:hover,
th[aria-sort="ascending"] button,
th[aria-sort="descending"] button {
	color: var(--text-0);
}

.row {
	position: relative;
	height: 52px;
}

.row > * {
	padding: 0 12px;
	border-bottom: 1px solid color-mix(in srgb, var(--line) 60%, transparent);
	color: var(--text-1);
	overflow: hidden;
	text-overflow: ellipsis;
	white-space: nowrap;
	font-weight: 400;
}

.row:last-child > * {
	border-bottom: none;
}

.row:hover {
	background: var(--surface-2);
}

.name {
	text-align: left;
}

.name a {
	display: block;
	color: var(--text-0);
	font-weight: 550;
	overflow: hidden;
	text-overflow: ellipsis;
}

/* Makes the entire row clickable. */
.name a::after {
	content: "";
	position: absolute;
	inset: 0;
}

.name a:focus-visible {
	outline: none;
}

.row:focus-within {
	outline: 2px solid var(--accent);
	outline-offset: -2px;
}

.faded .name a {
	color: var(--text-1);
}

.row .low {
	color: var(--warn);
}

th.state,
th.seen,
th.provenance {
	width: 116px;
}

th.state {
	width: 124px;
}

th.rate,
th.battery,
th.attributes {
	width: 92px;
}

th.type {
	width: 13%;
}

th.connector {
	width: 16%;
}

@media (max-width: 1360px) {
	.connector,
	.attributes {
		display: none;
	}
}

@media (max-width: 1120px) {
	.type,
	.provenance {
		display: none;
	}
}
</style>
