<script lang="ts">
import { isComparable } from "@sensocto/protocol";
import type { PacedResults, Report } from "@sensocto/protocol/schemas";
import { numberText } from "../../text/number-text.ts";
import ShortName from "../../ui/short-name.svelte";
import { headlineOf } from "./headline.ts";
import { interruptionFacts, isExplainedByPhone } from "./interruption-facts.ts";
import { problemTexts } from "./report-labels.ts";

/** Each person's main result in the paced phases. */
const { report }: { report: Report } = $props();

/** Names the reason for a missing result. A signal that the person did not choose needs none. */
function problemOf({ breathing_rate, coherence }: PacedResults): string | undefined {
	const problem = [coherence.problem, breathing_rate.problem].find((each) => each && each !== "no_data");
	return problem ? problemTexts()[problem][0] : undefined;
}
</script>

<section class="card-surface px-4 pt-3 pb-1.5" aria-labelledby="group-outcome" data-testid="report-outcome">
	<h3 id="group-outcome" class="text-xl font-heading">Results of paced breathing</h3>
	<ul class="mt-1 divide-y divide-line">
		{#each report.people as { id, name, paced, pacing } (id)}
			{@const headline = headlineOf(paced!, pacing!)}
			{@const causes = interruptionFacts(pacing!.interruptions)}
			{@const problem = isExplainedByPhone(pacing!) ? undefined : problemOf(paced!)}
			<li>
				<a class="row touch-target py-1.5" href="?person={encodeURIComponent(id)}">
					<span class="truncate font-semibold text-link"><ShortName {name} /></span>
					{#if headline === undefined}
						<span class="col-span-2 text-sm text-muted"
							>{problem ?? causes[0]?.short ?? problemTexts().no_data[0]}</span
						>
					{:else}
						{@const { following, measure, measured, value } = headline}
						{#if measure.key === "coherence" && isComparable(pacing!)}
							<span class="bar" aria-hidden="true">
								<span class="share" style:width="{value}%"></span>
							</span>
						{:else}
							<span class="text-sm text-soft">{measure.title}</span>
						{/if}
						<span class="text-right whitespace-nowrap tabular-nums">
							<b class="font-semibold">{numberText(value, measure.digits)}</b> {measure.unit}
						</span>
						<span class="facts cluster gap-x-3 gap-y-0 text-caption">
							{#each [...(following ? [following] : []), measured, ...causes] as { short, tone } (short)}
								<span class:text-warn={tone === "warning"}>{short}</span>
							{/each}
							{#if problem && paced!.coherence.value === null}
								<span>{problem}</span>
							{/if}
						</span>
					{/if}
				</a>
			</li>
		{/each}
	</ul>
	<p class="pb-1.5 text-caption">
		{report.people.some(({ paced }) => paced!.coherence.value !== null) ? "A bar shows coherence." : ""}
		<span class="print:hidden">Select a person for their own report.</span>
	</p>
</section>

<style>
.row {
	display: grid;
	grid-template-columns: minmax(0, 6.5em) minmax(0, 1fr) auto;
	align-items: center;
	gap: 0 8px;
}

.facts {
	grid-column: 1 / -1;
}

.bar {
	position: relative;
	height: 8px;
	background: var(--surface-3);
	border-radius: 4px;
	print-color-adjust: exact;
}

.share {
	position: absolute;
	inset-block: 0;
	background: var(--accent);
	border-radius: inherit;
}

@media (min-width: 761px) {
	.row {
		grid-template-columns: minmax(0, 14em) minmax(0, 1fr) 5em;
	}

	.facts {
		grid-column: 2 / -1;
	}
}
</style>
