<script lang="ts">
import { valueTicks } from "../../charts/chart-scale.ts";
import { dayText } from "../../text/date-text.ts";
import { numberText, rangeText, roundedText } from "../../text/number-text.ts";
import { type ProgressEntry, type ProgressMeasure, usualRange, valuesOf } from "./progress-measures.ts";

interface Props {
	/** Oldest first. */
	entries: readonly ProgressEntry[];
	measure: ProgressMeasure;
	/** Whether the last entry is compared with the others, and therefore is no part of their usual range. */
	comparesLast?: boolean;
}

/** One measure over a person's sessions, which are evenly spaced. */
const { entries, measure, comparesLast = false }: Props = $props();

/** With more sessions, the dots are smaller. */
const MAX_LARGE_DOTS = 24;

const { digits, key, scale, title, unit } = $derived(measure);
const ticks = $derived(typeof scale === "number" ? valueTicks(valuesOf(entries, key), scale) : scale);
const range = $derived(usualRange(valuesOf(comparesLast ? entries.slice(0, -1) : entries, key)));

// Positions are percentages, so that the chart fits any width, also in print.
const top = (value: number): number => (100 * (ticks.at(-1)! - value)) / (ticks.at(-1)! - ticks[0]!);
const left = (index: number): number => (entries.length === 1 ? 50 : 4 + (92 * index) / (entries.length - 1));

const points = $derived(
	entries.flatMap((entry, index) => {
		const { value } = entry.results[key];
		return value === null ? [] : { ...entry, value, x: left(index), y: top(value) };
	}),
);
const radius = $derived(entries.length > MAX_LARGE_DOTS ? 2.5 : 4.5);
const textOf = ({ from, value }: (typeof points)[number]): string =>
	[dayText(from), [numberText(value, digits), unit].join(" ")].join(": ");
</script>

<figure class="min-w-0 break-inside-avoid" data-testid="progress-{key}">
	<div class="pt-2 pb-5.5 pl-7">
		<svg
			class="h-(--chart-height,104px) w-full overflow-visible fill-muted text-[11px]"
			role="img"
			aria-label={[title, ...points.slice(-MAX_LARGE_DOTS).map(textOf)].join("; ")}
		>
			{#each ticks as tick (tick)}
				<line class="stroke-line" x2="100%" y1="{top(tick)}%" y2="{top(tick)}%" />
				<text x="-6" y="{top(tick)}%" dy="3.5" text-anchor="end">{roundedText(tick, 1)}</text>
			{/each}
			<svg class="overflow-visible" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
				{#if range}
					<rect class="tint" width="100" y={top(range[1])} height={top(range[0]) - top(range[1])} />
				{/if}
				<polyline points={points.map(({ x, y }) => [x, y]).join(" ")} />
			</svg>
			{#each points as point (point.id)}
				{#if comparesLast && point.id === entries.at(-1)!.id}
					<circle class="tint" cx="{point.x}%" cy="{point.y}%" r={radius + 6} />
				{/if}
				<circle class="dot" class:alone={point.is_practice} cx="{point.x}%" cy="{point.y}%" r={radius}>
					<title>{textOf(point)}</title>
				</circle>
			{/each}
			{#if entries.length > 1}
				<text y="100%" dy="17">{dayText(entries[0]!.from)}</text>
			{/if}
			<text
				x={entries.length > 1 ? "100%" : "50%"}
				y="100%"
				dy="17"
				text-anchor={entries.length > 1 ? "end" : "middle"}
			>
				{dayText(entries.at(-1)!.from)}
			</text>
		</svg>
	</div>
	<figcaption class="cluster gap-x-4 text-caption">
		{#if points.some(({ is_practice }) => !is_practice)}
			<span><i class="key"></i>In a group</span>
		{/if}
		{#if points.some(({ is_practice }) => is_practice)}
			<span><i class="key alone"></i>Alone</span>
		{/if}
		{#if range}
			<span><i class="key band"></i>Usual range: {rangeText(range[0], range[1], digits)} {unit}</span>
		{/if}
	</figcaption>
</figure>

<style>
polyline {
	fill: none;
	stroke: var(--s1);
	stroke-width: 2;
	stroke-linejoin: round;
	vector-effect: non-scaling-stroke;
}

.tint {
	fill: var(--s1);
	opacity: 0.16;
}

.dot {
	fill: var(--s1);
	stroke: var(--s1);
	stroke-width: 2;
}

.dot.alone {
	fill: var(--surface-1);
}

.key {
	display: inline-block;
	width: 10px;
	height: 10px;
	margin-right: 6px;
	vertical-align: -1px;
	background: var(--s1);
	border: 2px solid var(--s1);
	border-radius: 50%;
	print-color-adjust: exact;
}

.key.alone {
	background: none;
}

.key.band {
	width: 14px;
	border-radius: 2px;
	opacity: 0.25;
}
</style>
