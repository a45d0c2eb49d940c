<script module lang="ts">
import type { Measurement } from "@sensocto/protocol/schemas";

/** A row of results. Consecutive rows with the same `group` share a heading. */
export interface Row {
	readonly group?: string;
	readonly label: string;
	readonly detail?: string;
	readonly paced?: boolean;
	readonly cells: Readonly<Record<string, Measurement | undefined>>;
}

/** A column of results. */
export interface Column {
	readonly key: string;
	readonly title: string;
	readonly unit: string;
	readonly digits: number;
}
</script>

<script lang="ts">
import { numberText } from "../../text/number-text.ts";
import { word } from "../../text/word.ts";
import ScrollRegion from "../../ui/scroll-region.svelte";
import { problemTexts } from "./report-labels.ts";

interface Props {
	/** Accessible name of the table. */
	label: string;
	/** Heading of the first column. */
	heading: string;
	columns: readonly Column[];
	rows: readonly Row[];
	/** The type of signal that gave the beats. */
	source?: string | null | undefined;
	/** Replaces a table without data. */
	empty?: string;
}

const { label, heading, columns, rows, source, empty }: Props = $props();

/** A signal that was never shared would only fill its columns with "No data". */
const shown = $derived(
	columns.filter(({ key }) => rows.some(({ cells }) => cells[key] && cells[key]?.problem !== "no_data")),
);
const problems = $derived(
	new Set(rows.flatMap(({ cells }) => shown.flatMap(({ key }) => cells[key]?.problem ?? []))),
);

/** Some measures, such as the estimated breathing rate, exist in only some of the compared sessions. */
function cellText(cell: Measurement | undefined, digits: number): string {
	if (cell === undefined) return "—";
	return cell.problem ? problemTexts()[cell.problem][0] : numberText(cell.value!, digits);
}
</script>

{#if shown.length === 0}
	<p>{empty ?? "No heart or breathing signal was shared or stored for this time."}</p>
{:else}
	<ScrollRegion {label}>
		<table class="w-full text-right [&_:is(th,td)]:p-1.25 min-[761px]:not-print:[&_:is(th,td)]:px-2.5">
			<thead>
				<tr class="align-top text-note *:font-medium">
					<th scope="col" class="text-left">{heading}</th>
					{#each shown as { key, title, unit } (key)}
						<th scope="col">{title}<small class="block font-normal text-caption">{unit}</small></th>
					{/each}
				</tr>
			</thead>
			<tbody class="*:break-inside-avoid *:border-line *:border-t">
				{#each rows as row, index (index)}
					{#if row.group !== rows[index - 1]?.group}
						<tr class="break-after-avoid bg-surface-2 text-left">
							<th class="font-heading" colspan={shown.length + 1}>{row.group}</th>
						</tr>
					{/if}
					<tr>
						<th scope="row" class="wrap-break-word max-w-[18em] text-left font-medium">
							{row.label}
							{#if row.detail}
								<span class="whitespace-nowrap font-normal text-caption">{row.detail}</span>
							{/if}
							{#if row.paced}
								<span class="tag">{word("paced")}</span>
							{/if}
						</th>
						{#each shown as { key, digits, title, unit } (key)}
							{@const cell = row.cells[key]}
							<td class:text-caption={cell?.problem} data-title={title} data-unit={unit}>
								{cellText(cell, digits)}
							</td>
						{/each}
					</tr>
				{/each}
			</tbody>
		</table>
	</ScrollRegion>
	{#if source === "ppg"}
		<p class="text-caption">
			Pulse rate variability: these beats come from a pulse wave, whose RMSSD can be far above an ECG's.
		</p>
	{/if}
	{#if shown.some(({ key }) => key === "estimated_breathing_rate")}
		<p class="text-caption">
			The estimated breathing rate comes from the heartbeat. Synchrony and coherence do not use it.
		</p>
	{/if}
	{#if problems.size > 0}
		<ul class="text-caption">
			{#each problems as problem (problem)}
				<li>{problemTexts()[problem].join(": ")}</li>
			{/each}
		</ul>
	{/if}
{/if}

<style>
/* On a phone, each row becomes a grid of labelled values. Screen readers keep the column headings. */
@media screen and (max-width: 560px) {
	table,
	tbody {
		display: block;
	}

	thead {
		display: block;
		height: 0;
		overflow: hidden;
	}

	tbody tr {
		display: grid;
		grid-template-columns: repeat(3, minmax(0, 1fr));
		text-align: left;
	}

	tbody th {
		grid-column: 1 / -1;
		max-width: none;
	}

	td::before {
		content: attr(data-title) "\a" attr(data-unit) / "";
		display: block;
		color: var(--text-2);
		font-size: 12px;
		white-space: pre-line;
		overflow-wrap: anywhere;
	}
}
</style>
