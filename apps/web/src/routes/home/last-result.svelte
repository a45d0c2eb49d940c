<script lang="ts">
import { kindsOf, likeSessions } from "@sensocto/protocol";
import type { Progress } from "@sensocto/protocol/schemas";
import { ApiError } from "../../api/api-error.ts";
import { conditionsText } from "../../features/practice/condition-texts.ts";
import { DemoHistory } from "../../features/practice/demo-history.svelte.ts";
import { practiceApi, progressHref, trendsOf } from "../../features/practice/practice-api.ts";
import ProgressChart from "../../features/practice/progress-chart.svelte";
import { measuredIn } from "../../features/practice/progress-measures.ts";
import TrendSentence from "../../features/practice/trend-sentence.svelte";
import { mainMeasure } from "../../features/practice/trend-text.ts";
import { reportHref } from "../../features/sessions/session-api.ts";
import { dayText } from "../../text/date-text.ts";
import { numberText } from "../../text/number-text.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Loading from "../../ui/loading.svelte";
import { headlineOf } from "../report/headline.ts";

/** Number of sessions in the chart. The progress page has all of them. */
const SHOWN = 12;

const own = new Loaded(practiceApi.progress({ limit: SHOWN, trends: "if_ready" }));
const demo = new DemoHistory();
const hasNoOwnResults = $derived(own.value?.sessions.length === 0);
const exampleId = $derived(hasNoOwnResults ? demo.examplePersonId : undefined);
const progress: Loaded<Progress> = $derived(
	exampleId === undefined
		? own
		: new Loaded(practiceApi.progress({ person: exampleId, limit: SHOWN, trends: "if_ready" })),
);
const entries = $derived(progress.value?.sessions.toReversed() ?? []);
const allTrends = $derived(progress.value && new Loaded(trendsOf(progress.value, exampleId)));
const trends = $derived((progress.value?.trends ?? allTrends?.value)?.[0]);
const trendMeasure = $derived(trends && mainMeasure(trends));
const reference = $derived(
	(entries.find(({ id }) => id === trends?.session_id) ?? kindsOf(entries)[0])?.pacing,
);
const [measure] = $derived(measuredIn(reference ? likeSessions(entries, reference) : entries));
const isTrendDrawn = $derived(
	trendMeasure?.key === measure?.key && entries.some(({ id }) => id === trends?.session_id),
);
const last = $derived(entries.findLast(({ pacing }) => pacing.source !== null) ?? entries.at(-1));
const headline = $derived(last && headlineOf(last.results, last.pacing));
const query = $derived(exampleId === undefined ? "" : `?person=${encodeURIComponent(exampleId)}`);
</script>

<section
	class="card-surface vstack gap-1 px-4 pt-1.5 pb-3"
	aria-labelledby="last-result"
	data-testid="last-result"
>
	<div class="hstack touch-target justify-between gap-3">
		<h2 id="last-result">Last result</h2>
		{#if last}
			<a class="grid touch-target items-center text-link" href={progressHref()}>All results</a>
		{/if}
	</div>
	{#if progress.value === undefined || (hasNoOwnResults && demo.isLoading)}
		<Loading problem={progress.error ? ApiError.from(progress.error).message : undefined}
			>Analysing …</Loading
		>
	{:else if last}
		{#if exampleId}
			<p class="text-sm text-soft">
				You have no results yet. This example shows {last.person_name} from the demo room.
			</p>
		{/if}
		<a class="hstack touch-target gap-3.5" href={reportHref(last.id) + query}>
			{#if headline}
				<span class="whitespace-nowrap text-soft">
					<b class="text-[30px] font-heading text-strong"
						>{numberText(headline.value, headline.measure.digits)}</b
					>
					{headline.measure.unit}
				</span>
			{/if}
			<span class="min-w-0 wrap-anywhere">
				<b class="font-semibold">{headline?.title ?? "No data"}</b>
				<small class="block text-sm text-link">{last.name} · {dayText(last.from)}</small>
			</span>
		</a>
		{#if trends && trendMeasure}
			<div>
				<p class="text-caption">{[trendMeasure.title, conditionsText(trends.conditions)].join(" · ")}</p>
				<TrendSentence {trends} measure={trendMeasure} />
			</div>
		{/if}
		{#if measure && entries.length > 1}
			<!-- On a phone, the chart would push practice off the screen. -->
			<div class="vstack gap-1 phone:hidden">
				{#if !isTrendDrawn}
					<p class="text-caption">
						{[measure.title, ...(reference ? [conditionsText(reference)] : [])].join(" · ")}
					</p>
				{/if}
				<ProgressChart
					{entries}
					{measure}
					{reference}
					trend={isTrendDrawn ? trends?.measures[measure.key] : undefined}
				/>
			</div>
		{/if}
	{:else}
		<p class="text-soft">
			Measure your pulse or breathing during paced breathing, alone or in a group, and your results appear
			here.
		</p>
	{/if}
</section>
