<script lang="ts">
import type { Feeling, ProgressEntry } from "@sensocto/protocol/schemas";
import { mean } from "@sensocto/signals";
import { type Period, within } from "../../features/practice/course-weeks.ts";
import { feelingText } from "../../features/practice/feeling-text.ts";
import { dayText } from "../../text/date-text.ts";
import { feelingChanges } from "./course-summary.ts";

interface Props {
	entries: readonly ProgressEntry[];
	weeks: readonly Period[];
	badFeelings?: number;
}

/** Each week's mean feeling before and after a practice. It renders nothing without an answer. */
const { entries, weeks, badFeelings = 0 }: Props = $props();

function meanOf(week: Period, when: keyof Feeling): number | undefined {
	const answers = within(week, entries).flatMap(({ feeling }) => feeling?.[when] ?? []);
	return answers.length === 0 ? undefined : mean(answers);
}

const points = $derived(
	weeks
		.map((week, index) => ({
			from: week.from,
			x: `${(100 * (index + 0.5)) / weeks.length}%`,
			before: meanOf(week, "before"),
			after: meanOf(week, "after"),
		}))
		.filter(({ after, before }) => before || after),
);
const { answered, better, worse } = $derived(feelingChanges(entries));
const top = (value: number): string => `${25 * (5 - value)}%`;

function textOf({ after, before, from }: (typeof points)[number]): string {
	const answers = [
		before && `Before: ${feelingText(Math.round(before))}`,
		after && `After: ${feelingText(Math.round(after))}`,
	];
	return `Week from ${dayText(from)}: ${answers.filter(Boolean).join(", ")}`;
}
</script>

{#if points.length > 0}
	<section class="card-surface flex flex-col px-4 py-3" data-testid="progress-feelings">
		<h2>Feelings</h2>
		{#if badFeelings > 0}
			<p class="font-semibold text-warn">Felt bad {badFeelings} times in a row</p>
		{/if}
		{#if answered > 0}
			<p class="text-sm text-soft">
				{worse === 0
					? `Better afterwards in ${better} of ${answered}`
					: `Better afterwards in ${better} of ${answered}, worse in ${worse}`}
			</p>
		{/if}
		<div class="mt-auto flex gap-2 pt-4 pb-3">
			<div
				class="-my-1.5 grid content-between text-right text-[11px] leading-3 text-muted"
				aria-hidden="true"
			>
				{#each [5, 3, 1] as value (value)}
					<span>{feelingText(value)}</span>
				{/each}
			</div>
			<svg
				class="h-20 min-w-0 flex-1 overflow-visible print:h-24"
				role="img"
				aria-label={points.map(textOf).join("; ")}
			>
				{#each [5, 3, 1] as value (value)}
					<line class="stroke-line" x2="100%" y1={top(value)} y2={top(value)} />
				{/each}
				{#each points as { after, before, from, x } (from)}
					{#if before && after}
						<line class="stroke-(--s1) stroke-3 opacity-40" x1={x} x2={x} y1={top(before)} y2={top(after)} />
					{/if}
					{#if before}
						<circle class="fill-surface-1 stroke-(--s1) stroke-[1.5]" cx={x} cy={top(before)} r="5" />
					{/if}
					{#if after}
						<circle class="fill-(--s1)" cx={x} cy={top(after)} r="3.5" />
					{/if}
				{/each}
			</svg>
		</div>
		<p class="cluster justify-end gap-x-4 text-caption">
			<span class="mr-auto">Weekly averages</span>
			<span class="hstack gap-1.5"
				><i class="size-2.5 rounded-full border-[1.5px] border-(--s1)"></i>Before</span
			>
			<span class="hstack gap-1.5"><i class="rounded-full border-4 border-(--s1)"></i>After</span>
		</p>
	</section>
{/if}
