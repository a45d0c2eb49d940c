<script lang="ts">
import type { Column, Row } from "./statistics-rows.ts";

interface Props {
	column: Column;
	rows: readonly Row[];
	/** The minimum and the maximum. A level is drawn as a line in their band, whereas a total is a bar from zero. */
	band?: readonly [min: Column, max: Column] | undefined;
}

const { column, rows, band }: Props = $props();

const HEIGHT = 100;

/** The lower and the upper end of each period's bar. */
const spans = $derived(
	column.values.map((value, index) =>
		band ? band.map(({ values }) => values[index]!) : [Math.min(0, value), Math.max(0, value)],
	),
);
// A held value can put the mean outside the extremes of the period's own samples.
const known = $derived([...spans.flat(), ...column.values].filter(Number.isFinite));
const low = $derived(Math.min(...known));
const high = $derived(Math.max(...known));
/** The period under the pointer, or else the last one with a value. */
let selected = $derived(Math.max(0, column.values.findLastIndex(Number.isFinite)));

const yOf = (value: number): number => HEIGHT * (1 - (value - low) / (high - low || 1));

/** One path draws all bars of a kind, because a year has 8 760 hours. A value of zero is a thin line. */
function bars(isDoubtful: boolean): string {
	const outlines = spans.map(([from, to], index) => {
		if (Number.isNaN(from) || rows[index]!.isDoubtful !== isDoubtful) return "";
		return `M${index + 0.15} ${yOf(from!)}V${yOf(to!) - 0.5}h0.7V${yOf(from!)}z`;
	});
	return outlines.join("");
}

const levels = $derived(
	column.values
		.map((value, index) => (Number.isNaN(value) ? "" : `M${index + 0.15} ${yOf(value)}h0.7`))
		.join(""),
);

const resets = $derived(
	rows.map(({ hasReset }, index) => (hasReset ? `M${index + 0.5} -4h0.001` : "")).join(""),
);

function select({ clientX, currentTarget }: PointerEvent & { currentTarget: Element }): void {
	const { left, width } = currentTarget.getBoundingClientRect();
	selected = Math.max(0, Math.min(rows.length - 1, Math.floor((rows.length * (clientX - left)) / width)));
}
</script>

<figure class="vstack gap-2" data-testid="statistics-bars">
	<figcaption>
		<h2>{column.title}</h2>
		<p class="text-sm truncate">
			{rows[selected]!.label}: <b>{column.format(column.values[selected]!)}</b>
			<span class="text-muted">{rows[selected]!.notes.join(", ")}</span>
		</p>
	</figcaption>
	<div class="grid grid-cols-[auto_minmax(0,1fr)] gap-x-2 gap-y-1 pt-2 text-caption">
		<div class="grid content-between text-right leading-none">
			<span>{column.format(high)}</span>
			<span>{column.format(low)}</span>
		</div>
		<svg
			class="w-full h-44 overflow-visible touch-pan-y bg-(--plot)"
			viewBox="0 0 {rows.length} {HEIGHT}"
			preserveAspectRatio="none"
			role="img"
			aria-label="Bar chart of the table below"
			onpointerdown={select}
			onpointermove={select}
		>
			<rect x={selected} width="1" height={HEIGHT} fill="var(--surface-3)" />
			<path d={bars(false)} fill="var(--s1)" fill-opacity={band ? 0.35 : 1} />
			<path
				d={bars(true)}
				fill="var(--warn)"
				fill-opacity="0.25"
				stroke="var(--warn)"
				vector-effect="non-scaling-stroke"
			/>
			{#if band}
				<path d={levels} stroke="var(--s1)" stroke-width="2.5" vector-effect="non-scaling-stroke" />
			{/if}
			<path
				d={resets}
				stroke="var(--text-1)"
				stroke-width="6"
				stroke-linecap="round"
				vector-effect="non-scaling-stroke"
			/>
		</svg>
		<div class="col-start-2 flex justify-between">
			<span>{rows[0]!.label}</span>
			<span>{rows.at(-1)!.label}</span>
		</div>
	</div>
	<div class="cluster gap-x-4 text-caption">
		{#if band}
			<span class="hstack gap-1.5"><i class="size-3 bg-(--s1)/35"></i>Minimum to maximum</span>
		{/if}
		{#if rows.some(({ isDoubtful, isEmpty }) => isDoubtful && !isEmpty)}
			<span class="hstack gap-1.5"
				><i class="size-3 border border-(--warn) bg-(--warn)/25"></i>Uncertain or incomplete</span
			>
		{/if}
		{#if resets}
			<span class="hstack gap-1.5"><i class="size-1.5 rounded-full bg-(--text-1)"></i>Meter reset</span>
		{/if}
	</div>
</figure>
