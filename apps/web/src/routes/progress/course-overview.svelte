<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import type { GuidedSession, HostedPerson, ProgressEntry, Trends } from "@sensocto/protocol/schemas";
import type { Snippet } from "svelte";
import { conditionsText } from "../../features/practice/condition-texts.ts";
import { courseWeeks, within } from "../../features/practice/course-weeks.ts";
import { MyPlan } from "../../features/practice/my-plan.svelte.ts";
import { practiceOnDevice } from "../../features/practice/own-week.svelte.ts";
import { daysText, planText } from "../../features/practice/plan-text.ts";
import type { AnyMeasure } from "../../features/practice/progress-measures.ts";
import TrendSentence from "../../features/practice/trend-sentence.svelte";
import { mainMeasure } from "../../features/practice/trend-text.ts";
import { person } from "../../stores/account/me.svelte.ts";
import type { Current } from "../../stores/current.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { counted } from "../../text/counted.ts";
import { dateText } from "../../text/date-text.ts";
import { attendanceOf, goalOf } from "./course-summary.ts";
import DaysChart from "./days-chart.svelte";
import FeelingsCard from "./feelings-card.svelte";
import ResultChart from "./result-chart.svelte";

interface Props {
	personId: string;
	/** Set if the user is this person's host. */
	hosted: HostedPerson | undefined;
	/** The sessions of all kinds. */
	all: readonly ProgressEntry[];
	/** The person's groups, and their sessions. */
	rooms: readonly RoomView[];
	meetings: Current<GuidedSession[]>;
	/** The number of bad feelings for which Home lists the person, or 0. */
	badFeelings: number;
	/** The sessions of the main kind, oldest first, with their measures and trends. */
	compared: readonly ProgressEntry[];
	measures: readonly AnyMeasure[];
	trends: Trends | undefined;
	isFeedback: boolean;
	/** Follows the charts on the screen. */
	children: Snippet;
}

/** A person's days of practice, main result and feelings. It prints on one page. It needs at least one session. */
const {
	personId,
	hosted,
	all,
	rooms,
	meetings,
	badFeelings,
	compared,
	measures,
	trends,
	isFeedback,
	children,
}: Props = $props();

const isOwn = $derived(personId === person.me?.id);
const mine = $derived(isOwn ? new MyPlan(personId) : undefined);
$effect(() => mine?.keepCurrent());
const plan = $derived(mine ? { ...mine.plan, rhythm: mine.rhythm } : hosted?.plan);
const isLoading = $derived((!meetings.value && !meetings.error) || mine?.isLoading === true);

const pauses = $derived(hosted?.practice_pauses ?? []);
const joined = $derived(meetings.value?.filter(({ attendees }) => attendees?.includes(personId)) ?? []);
const weeks = $derived(
	courseWeeks([...all, ...joined, ...(isOwn ? practiceOnDevice() : [])], pauses, session.calendarNow()),
);
const period = $derived({ from: weeks[0]!.from, until: weeks.at(-1)!.until });
const practice = $derived(within(period, all).filter(({ is_practice }) => is_practice));
const days = $derived(weeks.reduce((sum, { practisedDays }) => sum + practisedDays, 0));
const paced = $derived(practice.filter(({ pacing }) => !pacing.is_resting));
const minutes = $derived(Math.round(paced.reduce((sum, { pacing }) => sum + pacing.duration_s, 0) / 60));
const seesPractice = $derived(isOwn || days > 0 || hosted?.shares_practice === true);

const { attended, held, paused } = $derived(
	attendanceOf(personId, within(period, meetings.value ?? []), pauses),
);

const measure = $derived(
	measures.find(({ key }) => trends && key === mainMeasure(trends)?.key) ?? measures[0],
);

function daysTitle(): string {
	if (!seesPractice) return "Practice is not shared";
	const [practised, length] = [counted(days, "day"), counted(weeks.length, "week")];
	if (weeks.every(({ pausedDays }) => pausedDays === 0)) return `${practised} of practice in ${length}`;
	return days === 0 ? "Paused" : `At least ${practised} of practice in ${length}`;
}
</script>

<div class="text-soft not-print:hidden">
	<p class="line-clamp-2 wrap-anywhere">{rooms.map(({ name }) => name).join(", ")}</p>
	<p>{[dateText(period.from), dateText(period.until - 1)].join(" – ")}</p>
	{#if plan}
		<p>Plan: {[planText(plan), daysText(plan)].join(" · ")}</p>
	{/if}
</div>
{#if badFeelings > 0}
	<FeelingsCard entries={practice} {weeks} {badFeelings} />
{/if}
<section class="card-surface px-4 py-3" data-testid="progress-days">
	<h2>{daysTitle()}</h2>
	<p class="text-sm text-soft">
		{[
			minutes > 0 && counted(minutes, "minute"),
			held > 0 && `Attended ${attended} of ${counted(held, "meeting")}`,
			paused > 0 && `${counted(paused, "meeting")} during a pause`,
		]
			.filter(Boolean)
			.join(" · ")}
	</p>
	{#if seesPractice}
		<DaysChart {weeks} goals={weeks.map((week) => goalOf(week, (mine ?? hosted)?.goals))} />
	{/if}
</section>
<div
	class="grid grid-cols-[repeat(auto-fit,minmax(min(340px,100%),1fr))] gap-3.5 print:grid-cols-1 print:gap-2.5"
>
	<section class="card-surface px-4 py-3" data-testid="progress-result">
		{#if measure}
			<div class="cluster items-baseline justify-between gap-x-3">
				<h2>{measure.title}</h2>
				<p class="text-caption">{conditionsText(compared.at(-1)!.pacing)}</p>
			</div>
			{#if trends}
				<TrendSentence {trends} {measure} />
			{/if}
			<ResultChart entries={compared} {measure} {weeks} {period} />
		{:else}
			<h2>No results to compare</h2>
			<p class="text-sm text-soft">
				{isFeedback
					? "A comparison needs a usable signal for at least half of a feedback."
					: "A comparison needs a clear pulse or breathing signal that follows the pacer."}
			</p>
		{/if}
	</section>
	{#if badFeelings === 0}
		<FeelingsCard entries={practice} {weeks} />
	{/if}
</div>
<div class="vstack gap-3.5 print:hidden">
	{@render children()}
	<div class="hstack justify-between gap-3">
		<p class="text-caption">Results are no measure of health.</p>
		<button type="button" class="btn" disabled={isLoading} onclick={() => print()}>Print</button>
	</div>
</div>
<p class="remark not-print:hidden">
	{meetings.error
		? "The meetings could not be loaded."
		: "A meeting counts if the person joined it or was measured in it."}
	Not a medical device. This page describes measurements, and claims no effect on health.
</p>
