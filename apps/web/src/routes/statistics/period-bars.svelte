<script lang="ts">
import type { Column, Row } from "./statistics-rows.ts";

const { column, rows }: { column: Column; rows: readonly Row[] } = $props();

const HEIGHT = 100;

const known = $derived(column.values.filter(Number.isFinite));
const low = $derived(Math.min(0, ...known));
const high = $derived(Math.max(0, ...known));
/** The period under the pointer, or else the last one with a value. */
let selected = $derived(Math.max(0, column.values.findLastIndex(Number.isFinite)));

const yOf = (value: number): number => HEIGHT * (1 - (value - low) / (high - low || 1));

/** One path draws all bars of a kind, because a year has 8 760 hours. A value of zero is a thin line. */
function bars(isDoubtful: boolean): string {
	const outlines = column.values.map((value, index) => {
		if (Number.isNaN(value) || rows[index]!.isDoubtful !== isDoubtful) return "";
		return `M${index + 0.15} ${yOf(Math.min(0, value))}V${yOf(Math.max(0, value)) - 0.5}h0.7V${yOf(Math.min(0, value))}z`;
	});
	return outlines.join("");
}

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
			<path d={bars(false)} fill="var(--s1)" />
			<path
				d={bars(true)}
				fill="var(--warn)"
				fill-opacity="0.25"
				stroke="var(--warn)"
				vector-effect="non-scaling-stroke"
			/>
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
		{#if rows.some(({ isDoubtful }) => isDoubtful)}
			<span class="hstack gap-1.5"
				><i class="size-3 border border-(--warn) bg-(--warn)/25"></i>Uncertain or incomplete</span
			>
		{/if}
		{#if resets}
			<span class="hstack gap-1.5"><i class="size-1.5 rounded-full bg-(--text-1)"></i>Meter reset</span>
		{/if}
	</div>
</figure>
