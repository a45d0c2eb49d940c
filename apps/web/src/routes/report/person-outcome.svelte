<script lang="ts">
import CircleCheck from "@lucide/svelte/icons/circle-check";
import Info from "@lucide/svelte/icons/info";
import TriangleAlert from "@lucide/svelte/icons/triangle-alert";
import { isComparable, likeSessions } from "@sensocto/protocol";
import type { PacedResults, Pacing, ProgressEntry, Report } from "@sensocto/protocol/schemas";
import { progressHref } from "../../features/practice/practice-api.ts";
import ProgressChart from "../../features/practice/progress-chart.svelte";
import { valuesOf } from "../../features/practice/progress-measures.ts";
import ResultRing from "../../features/practice/result-ring.svelte";
import { numberText } from "../../text/number-text.ts";
import type { ReportPerson } from "./earlier-results.ts";
import { type Headline, headlineOf } from "./headline.ts";
import { interruptionFacts, isExplainedByPhone } from "./interruption-facts.ts";
import { problemTexts } from "./report-labels.ts";
import { usualRangeText } from "./usual-range-text.ts";

interface Props {
	report: Report;
	person: ReportPerson;
	results: PacedResults;
	pacing: Pacing;
	/** Oldest first. Undefined while they are unknown. */
	earlier: readonly ProgressEntry[] | undefined;
}

/** One person's main result in the paced phases, and how it compares with their earlier sessions of the same kind. */
const { report, person, results, pacing, earlier }: Props = $props();

const TONES = {
	good: { Icon: CircleCheck, style: "text-ok" },
	neutral: { Icon: Info, style: "text-muted" },
	warning: { Icon: TriangleAlert, style: "text-warn" },
};

const { coherence } = $derived(results);
const headline = $derived(headlineOf(results, pacing));
const causes = $derived(interruptionFacts(pacing.interruptions));
const facts = $derived(
	[headline?.following, headline?.measured, ...causes].filter((fact) => fact !== undefined),
);
const isCompared = $derived(isComparable(pacing));
const hasEarlier = $derived(headline && valuesOf(earlier ?? [], headline.measure.key).length > 0);
const entries = $derived([...(earlier ?? []), { ...report, person_name: person.name, results, pacing }]);

function comparisonText({ measure, value }: Headline, sessions: readonly ProgressEntry[]): string {
	const before = valuesOf(likeSessions(sessions, pacing), measure.key);
	if (before.length === 0)
		return hasEarlier
			? "This is the first result with this pace, source and length, so it is not compared."
			: "This is the first result. Later sessions will be compared with it.";
	return usualRangeText(before, measure, value);
}

function coherenceText(): string {
	// The usual explanations would blame the person for what their phone did.
	if (coherence.problem !== null && isExplainedByPhone(pacing))
		return "There is no coherence for this session.";
	if (coherence.problem === "no_data") return "Coherence needs the heartbeat. To get it, measure your pulse.";
	if (coherence.problem === "too_short") return "Coherence needs more than a minute of clear heartbeats.";
	if (coherence.problem !== null)
		return `There is no coherence for this session. ${problemTexts()[coherence.problem][1]}`;
	if (headline?.measure.key === "coherence")
		return "Coherence shows how closely the heart rhythm followed one wave.";
	return `The coherence of ${numberText(coherence.value!, 0)} % is not rated or compared, because it comes from another pace.`;
}
</script>

<section class="card-surface outcome" aria-label="Result" data-testid="report-outcome">
	<div class="vstack content-center gap-2">
		{#if headline}
			{@const { measure, title, value } = headline}
			<div class="hstack gap-4">
				<ResultRing {measure} {value} isFilled={measure.key === "coherence" && isCompared} />
				<div class="min-w-0">
					<h3 class="text-xl font-heading">{title}</h3>
					{#if earlier && isCompared}
						<p class="text-soft">{comparisonText(headline, earlier)}</p>
					{/if}
				</div>
			</div>
		{/if}
		{#if facts.length > 0}
			<ul class="vstack gap-1 text-sm">
				{#each facts as { text, tone } (text)}
					{@const { Icon, style } = TONES[tone]}
					<li class="flex gap-2">
						<Icon size={16} class="mt-0.5 flex-none {style}" aria-hidden="true" />
						{text}
					</li>
				{/each}
			</ul>
		{/if}
		<p class="text-sm text-soft">{coherenceText()}</p>
	</div>
	{#if headline && hasEarlier && isCompared}
		<div>
			<ProgressChart {entries} measure={headline.measure} reference={pacing} comparesLast />
			<a
				class="-mb-2.5 grid touch-target w-fit items-center text-link print:hidden"
				href={progressHref(person.id)}
			>
				All results
			</a>
		</div>
	{/if}
</section>

<style>
.outcome {
	display: grid;
	grid-template-columns: repeat(auto-fit, minmax(min(280px, 100%), 1fr));
	gap: 8px 28px;
	padding: 16px;
	break-inside: avoid;
}
</style>
