<script lang="ts">
import type { ProgressEntry } from "@sensocto/protocol/schemas";
import { mean } from "@sensocto/signals";
import { valueTicks } from "../../charts/chart-scale.ts";
import { type Period, within } from "../../features/practice/course-weeks.ts";
import { type AnyMeasure, valueIn, valuesOf } from "../../features/practice/progress-measures.ts";
import { numberText, roundedText } from "../../text/number-text.ts";
import WeekAxis from "./week-axis.svelte";

interface Props {
	/** Sessions of one kind. */
	entries: readonly ProgressEntry[];
	measure: AnyMeasure;
	weeks: readonly Period[];
	period: Period;
}

/** One measure over time: a dot per session, and a line through the weekly means. */
const { entries, measure, weeks, period }: Props = $props();

const { digits, key, scale, unit } = $derived(measure);
const measured = $derived(within(period, entries).filter((entry) => valueIn(entry, key) !== null));
const ticks = $derived(typeof scale === "number" ? valueTicks(valuesOf(measured, key), scale) : scale);

// Positions are percentages, so that the chart fits any width, also in print.
const top = (value: number): number => (100 * (ticks.at(-1)! - value)) / (ticks.at(-1)! - ticks[0]!);
const left = ({ from }: ProgressEntry): number =>
	(100 * (Date.parse(from) - period.from)) / (period.until - period.from);

const means = $derived(
	weeks
		.map((week) => within(week, measured))
		.filter((sessions) => sessions.length > 0)
		.map((sessions) => ({ x: mean(sessions.map(left)), value: mean(valuesOf(sessions, key)) })),
);
const meansText = $derived(means.map(({ value }) => [numberText(value, digits), unit].join(" ")).join("; "));
</script>

{#if measured.length > 0}
	<div class="pt-3 pl-7" data-testid="progress-{key}">
		<svg
			class="h-24 w-full overflow-visible fill-muted text-[11px] print:h-32"
			role="img"
			aria-label="Weekly averages: {meansText}"
		>
			{#each ticks as tick (tick)}
				<line class="stroke-line" x2="100%" y1="{top(tick)}%" y2="{top(tick)}%" />
				<text x="-6" y="{top(tick)}%" dy="3.5" text-anchor="end">
					{roundedText(tick, Math.max(1, digits))}
				</text>
			{/each}
			{#each measured as entry (entry.id)}
				<circle
					class="fill-(--s1)"
					opacity={means.length > 1 ? 0.4 : 1}
					cx="{left(entry)}%"
					cy="{top(valueIn(entry, key)!)}%"
					r="2.5"
				/>
			{/each}
			<svg class="overflow-visible" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
				<polyline points={means.map(({ x, value }) => [x, top(value)]).join(" ")} />
			</svg>
		</svg>
		<WeekAxis {period} />
	</div>
{/if}

<style>
polyline {
	fill: none;
	stroke: var(--s1);
	stroke-width: 2.5;
	stroke-linecap: round;
	stroke-linejoin: round;
	vector-effect: non-scaling-stroke;
}
</style>
