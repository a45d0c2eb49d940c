<script lang="ts">
import type { Snippet } from "svelte";
import { Attempt } from "../../api/attempt.svelte.ts";
import { sessionApi } from "../../api/session-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { counted } from "../../text/counted.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { duration } from "../../text/duration.ts";
import Problem from "../../ui/problem.svelte";
import { outbox } from "../outbox/outbox.svelte.ts";
import { planOf, type StoredPractice, startOf } from "../outbox/stored-practice.ts";
import FeelingScale from "./feeling-scale.svelte";
import { MyPlan } from "./my-plan.svelte.ts";
import { OwnWeek } from "./own-week.svelte.ts";
import WeekDays from "./week-days.svelte";

interface Props {
	practice: StoredPractice;
	/** The main result. */
	children: Snippet;
	/** Leads to everything else. */
	details: Snippet;
}

/** The end of a practice, with or without a connection: that it counted, one result, and the feeling. */
const { practice, children, details }: Props = $props();

const attempt = new Attempt();
const week = new OwnWeek();
const goal = $derived(new MyPlan(practice.personId).plan.days_per_week);
const isRecent = $derived(outbox.core.isRecent(practice));
const pauses = $derived(planOf(practice).flatMap(({ paused = [] }) => paused));
const activeMs = $derived(pauses.reduce((ms, { from, to }) => ms - (to - from), practice.lengthMs));

const isOnServer = $derived(practice.state.kind === "arrived");

const discard = () =>
	attempt.run(
		async () => {
			const { id } = practice;
			if (isOnServer) await sessionApi.remove(await sessionApi.get(id));
			// This page would otherwise continue to the report of the missing practice.
			router.navigate("/", { replace: true });
			await outbox.discard(id);
		},
		{
			question: {
				title: "Discard this practice?",
				loss: "It no longer counts, and you lose its results.",
				action: "Discard permanently",
			},
		},
	);

function title(): string {
	if (practice.state.kind === "refused") return "Not accepted";
	if (!isRecent) return dateTimeText(startOf(practice));
	if (goal === null || week.count > goal) return `Day ${week.count} done`;
	return `Day ${week.count} of ${goal} done`;
}
</script>

<div class="page vstack mx-auto w-full max-w-130 gap-3" data-testid="practice-done">
	<div class="text-center">
		<h2 class="text-[26px] leading-tight">{title()}</h2>
		<p class="text-soft">
			{activeMs < 60_000 ? duration(activeMs) : counted(Math.round(activeMs / 60_000), "minute")}
		</p>
	</div>
	{#if week.days}
		<div class="px-4 pb-1"><WeekDays days={week.days} /></div>
	{/if}
	{@render children()}
	{#if isRecent}
		<div class="card-surface px-4 py-3" data-testid="report-feeling">
			<FeelingScale
				value={practice.feeling.after}
				onchoice={(value) => outbox.setFeelingAfter(practice.id, value)}
			/>
		</div>
	{/if}
	<div class="flex gap-2">
		<a class="btn btn-primary h-12 flex-1 text-lg" href="/">Done</a>
		{#if !isOnServer || !person.me?.restricted_to}
			<button type="button" class="btn h-12" onclick={discard}>Discard</button>
		{/if}
	</div>
	<Problem message={attempt.problem} />
	{@render details()}
	<p class="text-center text-caption">Not a medical device.</p>
</div>
