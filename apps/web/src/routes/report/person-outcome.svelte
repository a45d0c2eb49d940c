<script lang="ts">
import type { PacedResults, Report } from "@sensocto/protocol/schemas";
import { progressHref } from "../../features/practice/practice-api.ts";
import ProgressChart from "../../features/practice/progress-chart.svelte";
import {
	coherenceLevel,
	type ProgressEntry,
	progressMeasures,
	usualRange,
	valuesOf,
} from "../../features/practice/progress-measures.ts";
import { numberText } from "../../text/number-text.ts";
import type { ReportPerson } from "./earlier-results.ts";
import { problemTexts } from "./report-labels.ts";

interface Props {
	report: Report;
	person: ReportPerson;
	results: PacedResults;
	/** Oldest first. Undefined while they are unknown. */
	earlier: readonly ProgressEntry[] | undefined;
}

/** One person's main result in the paced phases, and how it compares with their earlier sessions. */
const { report, person, results, earlier }: Props = $props();

const { coherence } = $derived(results);
// A phone on the belly measures no heartbeat, so breathing can be the main result.
const measure = $derived(progressMeasures().find(({ key }) => results[key].value !== null));
const value = $derived(measure && results[measure.key].value!);
const before = $derived(measure && earlier ? valuesOf(earlier, measure.key) : []);
const entries = $derived([...(earlier ?? []), { ...report, person_name: person.name, results }]);

function rangeVerdict(): string {
	const range = usualRange(before);
	if (range === undefined) return "";
	if (value! > range[1]) return "This is above the usual range.";
	return value! < range[0] ? "This is below the usual range." : "This is within the usual range.";
}

function missingText(): string {
	if (coherence.problem === "no_data")
		return "Coherence needs the heartbeat. To get it, measure Pulse or Heart.";
	if (coherence.problem === "too_short") return "Coherence needs more than a minute of clear heartbeats.";
	return `There is no coherence for this session. ${problemTexts()[coherence.problem!][1]}`;
}
</script>

<section class="card-surface outcome" aria-label="Result" data-testid="report-outcome">
	<div class="vstack content-center gap-2">
		{#if measure && value !== undefined}
			<div class="hstack gap-4">
				<div class="relative grid size-22 flex-none place-content-center text-center leading-none">
					<svg
						class="absolute inset-0 -rotate-90 fill-none stroke-[3.5]"
						viewBox="0 0 40 40"
						aria-hidden="true"
					>
						<circle class="stroke-surface-3" cx="20" cy="20" r="18" />
						{#if coherence.value !== null}
							<circle
								class="share"
								cx="20"
								cy="20"
								r="18"
								pathLength="100"
								stroke-dasharray="{coherence.value} 100"
							/>
						{/if}
					</svg>
					<b class="text-[28px] font-heading">{numberText(value, measure.digits)}</b>
					<span class="text-caption">{measure.unit}</span>
				</div>
				<div class="min-w-0">
					<h3 class="text-xl font-heading">
						{measure.title}{coherence.value === null ? "" : [":", coherenceLevel(coherence.value)].join(" ")}
					</h3>
					<p class="text-soft">
						{#if before.length > 0}
							Last time: {numberText(before.at(-1)!, measure.digits)} {measure.unit}.
							{rangeVerdict()}
						{:else if earlier}
							This is the first result. Later sessions will be compared with it.
						{/if}
					</p>
				</div>
			</div>
		{/if}
		<p class="text-sm text-soft">
			{coherence.value === null
				? missingText()
				: "Coherence shows how closely the heart rhythm followed one slow wave during paced breathing."}
		</p>
	</div>
	{#if measure && before.length > 0}
		<div>
			<ProgressChart {entries} {measure} comparesLast />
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

.share {
	stroke: var(--accent);
	stroke-linecap: round;
}
</style>
