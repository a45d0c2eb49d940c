<script lang="ts">
import type { CourseWeek } from "../../features/practice/course-weeks.ts";
import { counted } from "../../text/counted.ts";
import { dayText } from "../../text/date-text.ts";

/** One bar per week with its days of practice, and that week's goal as a line. */
const { weeks, goals }: { weeks: readonly CourseWeek[]; goals: readonly (number | null)[] } = $props();

const changes = $derived(
	goals.filter((goal) => goal !== null).filter((goal, index, all) => goal !== all[index - 1]),
);
const share = (days: number): string => `${(100 * days) / 7}%`;

function textOf({ from, pausedDays, practisedDays }: CourseWeek): string {
	const days = counted(practisedDays, "day");
	if (pausedDays === 0) return `Week from ${dayText(from)}: ${days}`;
	return `Week from ${dayText(from)}: ${practisedDays === 0 ? "Paused" : [days, "Paused"].join(", ")}`;
}
</script>

<div
	class="relative mt-3 flex h-22 border-b border-line print:h-28"
	role="img"
	aria-label={weeks.map(textOf).join("; ")}
>
	{#each weeks as week, index (week.from)}
		{@const goal = goals[index]}
		<div class="relative isolate flex min-w-0 flex-1 flex-col items-center justify-end" title={textOf(week)}>
			{#if week.pausedDays > 0}
				<div class="bar paused-days" style:height={share(week.pausedDays)}></div>
			{/if}
			{#if week.practisedDays > 0}
				<div class="bar practised" style:height={share(week.practisedDays)}>{week.practisedDays}</div>
			{:else if week.pausedDays === 0}
				<span class="text-caption">0</span>
			{/if}
			{#if goal}
				<div
					class="absolute inset-x-0 -z-1 border-t border-dashed border-muted"
					style:bottom={share(goal)}
				></div>
			{/if}
		</div>
	{/each}
</div>
<div class="cluster justify-between gap-x-3 pt-1 text-caption">
	<span>Days per week</span>
	{#if weeks.some(({ pausedDays }) => pausedDays > 0)}
		<span class="hstack gap-1.5"><i class="paused-days size-3"></i>Paused</span>
	{/if}
	{#if changes.length > 0}
		<span class="hstack gap-1.5"
			><i class="w-4 border-t border-dashed border-muted"></i>Plan: {changes.join(" → ")}</span
		>
	{/if}
</div>

<style>
.bar {
	width: min(76%, 56px);
}

.bar:first-child {
	border-radius: 6px 6px 0 0;
}

.practised {
	display: grid;
	place-items: center;
	color: var(--accent-ink);
	font-size: 12px;
	font-weight: 600;
	line-height: 1;
	background: var(--accent);
}

.paused-days {
	background: repeating-linear-gradient(135deg, var(--text-2) 0 1px, var(--surface-1) 1px 6px);
	border: 1px solid var(--line);
}

.practised,
.paused-days {
	print-color-adjust: exact;
	forced-color-adjust: none;
}
</style>
