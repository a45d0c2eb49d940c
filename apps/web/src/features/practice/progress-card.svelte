<script lang="ts">
import { ApiError } from "../../api/api-error.ts";
import { dayText } from "../../text/date-text.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Loading from "../../ui/loading.svelte";
import { reportHref } from "../sessions/session-api.ts";
import { conditionsText, kindsOf, likeSessions } from "./like-sessions.ts";
import { practiceApi, progressHref } from "./practice-api.ts";
import ProgressChart from "./progress-chart.svelte";
import { measuredIn } from "./progress-measures.ts";

/** Number of sessions shown. The progress page has all of them. */
const SHOWN = 12;

const progress = new Loaded(practiceApi.progress({ limit: SHOWN }));
const entries = $derived(progress.value?.sessions.toReversed() ?? []);
const reference = $derived(kindsOf(entries)[0]?.pacing);
const [measure] = $derived(measuredIn(reference ? likeSessions(entries, reference) : entries));
const last = $derived(entries.at(-1));
</script>

<section class="card-surface vstack content-start gap-1 px-4 pt-1.5 pb-3" aria-labelledby="my-progress">
	<div class="hstack touch-target justify-between gap-3">
		<h2 id="my-progress">Your progress</h2>
		{#if last}
			<a class="grid touch-target items-center text-link" href={progressHref()}>All results</a>
		{/if}
	</div>
	{#if progress.value === undefined}
		<Loading problem={progress.error ? ApiError.from(progress.error).message : undefined}
			>Analysing …</Loading
		>
	{:else if measure && last}
		<p class="text-sm text-soft">{measure.title} in paced breathing ({measure.unit})</p>
		{#if reference}
			<p class="text-caption">{conditionsText(reference)}</p>
		{/if}
		<ProgressChart {entries} {measure} {reference} />
	{:else}
		<p class="text-soft">
			Measure your pulse or breathing during paced breathing, alone or in a group, and your results appear
			here.
		</p>
	{/if}
	{#if last}
		<a class="grid touch-target items-center justify-self-start text-link" href={reportHref(last.id)}>
			Last report, {dayText(last.from)}
		</a>
	{/if}
</section>
