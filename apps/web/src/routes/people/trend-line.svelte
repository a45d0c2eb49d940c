<script lang="ts">
import type { Trends } from "@sensocto/protocol/schemas";
import { valueTicks } from "../../charts/chart-scale.ts";
import type { ProgressMeasure } from "../../features/practice/progress-measures.ts";
import TrendSentence from "../../features/practice/trend-sentence.svelte";

/** The sentence about a person's main result, with a small chart of its weekly means. */
const { trends, measure, token }: { trends: Trends; measure: ProgressMeasure; token: string } = $props();

const SIZE = { width: 64, height: 36 };

const { verdict, weekly_means: values } = $derived(trends.measures[measure.key]);
const ticks = $derived(typeof measure.scale === "number" ? valueTicks(values, measure.scale) : measure.scale);
const points = $derived(
	values.map((value, index) => [
		(SIZE.width * index) / (values.length - 1),
		(SIZE.height * (ticks.at(-1)! - value)) / (ticks.at(-1)! - ticks[0]!),
	]),
);
</script>

<span class="hstack justify-between gap-3">
	<span class="min-w-0">
		<small class="block text-caption">{measure.title}</small>
		<TrendSentence {trends} {measure} />
	</span>
	{#if verdict !== "too_few_weeks"}
		<svg class="flex-none overflow-visible" width={SIZE.width} height={SIZE.height} aria-hidden="true">
			<line class="stroke-line" x2={SIZE.width} y1={SIZE.height} y2={SIZE.height} />
			<polyline
				class="fill-none stroke-2"
				stroke="var({token})"
				stroke-linejoin="round"
				points={points.join(" ")}
			/>
			<circle cx={points.at(-1)![0]} cy={points.at(-1)![1]} r="3" fill="var({token})" />
		</svg>
	{/if}
</span>
