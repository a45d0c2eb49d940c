<script lang="ts">
import { isComparable, likeSessions } from "@sensocto/protocol";
import type { PacedResults, Report } from "@sensocto/protocol/schemas";
import { SvelteMap } from "svelte/reactivity";
import { Attempt } from "../../api/attempt.svelte.ts";
import { valuesOf } from "../../features/practice/progress-measures.ts";
import { numberText } from "../../text/number-text.ts";
import Problem from "../../ui/problem.svelte";
import ShortName from "../../ui/short-name.svelte";
import { earlierResults, isLentSensor } from "./earlier-results.ts";
import { headlineOf } from "./headline.ts";
import { interruptionFacts, isExplainedByPhone } from "./interruption-facts.ts";
import { problemTexts } from "./report-labels.ts";

/** Each person's main result in the paced phases. A coherence is shown next to that of their previous like session. */
const { report }: { report: Report } = $props();

/** Numbers of earlier sessions in which a like one is sought. */
const EARLIER = { sessions: 1, alike: 1, max: 8 };

const attempt = new Attempt();
/** By person id. */
const previous = new SvelteMap<string, number>();

async function loadPrevious(current: Report, signal: AbortSignal): Promise<void> {
	for (const person of current.people) {
		const pacing = person.pacing!;
		if (isLentSensor(person) || person.paced!.coherence.value === null || !isComparable(pacing)) continue;
		const earlier = await earlierResults(current, person, EARLIER);
		if (signal.aborted) return;
		const value = valuesOf(likeSessions(earlier, pacing), "coherence").at(-1);
		if (value !== undefined) previous.set(person.id, value);
	}
}

/** Names the reason for a missing result. A signal that the person did not choose needs none. */
function problemOf({ breathing_rate, coherence }: PacedResults): string | undefined {
	const problem = [coherence.problem, breathing_rate.problem].find((each) => each && each !== "no_data");
	return problem ? problemTexts()[problem][0] : undefined;
}

$effect(() => {
	const stop = new AbortController();
	const current = report;
	void attempt.run(() => loadPrevious(current, stop.signal));
	return () => {
		stop.abort();
		previous.clear();
	};
});
</script>

<section class="card-surface px-4 pt-3 pb-1.5" aria-labelledby="group-outcome" data-testid="report-outcome">
	<h3 id="group-outcome" class="text-xl font-heading">Results of paced breathing</h3>
	<ul class="mt-1 divide-y divide-line">
		{#each report.people as { id, name, paced, pacing } (id)}
			{@const headline = headlineOf(paced!, pacing!)}
			{@const causes = interruptionFacts(pacing!.interruptions)}
			{@const problem = isExplainedByPhone(pacing!) ? undefined : problemOf(paced!)}
			{@const last = previous.get(id)}
			<li>
				<a class="row touch-target py-1.5" href="?person={encodeURIComponent(id)}">
					<span class="truncate font-semibold text-link"><ShortName {name} /></span>
					{#if headline === undefined}
						<span class="col-span-3 text-sm text-muted"
							>{problem ?? causes[0]?.short ?? problemTexts().no_data[0]}</span
						>
					{:else}
						{@const { following, measure, measured, value } = headline}
						{#if measure.key === "coherence" && isComparable(pacing!)}
							<span class="bar" aria-hidden="true">
								<span class="share" style:width="{value}%"></span>
								{#if last !== undefined}
									<span class="last" style:left="{last}%"></span>
								{/if}
							</span>
						{:else}
							<span class="text-sm text-soft">{measure.title}</span>
						{/if}
						<span class="text-right whitespace-nowrap tabular-nums">
							<b class="font-semibold">{numberText(value, measure.digits)}</b> {measure.unit}
						</span>
						<span class="text-right text-caption tabular-nums">
							{last === undefined ? "" : `was ${numberText(last, 0)}`}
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
		{previous.size > 0 ? "Its mark is the previous session with the same pace, source and length." : ""}
		<span class="print:hidden">Select a person for their own report.</span>
	</p>
	<Problem message={attempt.problem} />
</section>

<style>
.row {
	display: grid;
	grid-template-columns: minmax(0, 6.5em) minmax(0, 1fr) auto auto;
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

.last {
	position: absolute;
	inset-block: -4px;
	width: 2px;
	background: var(--text-0);
	border-radius: 1px;
}

@media (min-width: 761px) {
	.row {
		grid-template-columns: minmax(0, 14em) minmax(0, 1fr) 5em 4em;
	}

	.facts {
		grid-column: 2 / -1;
	}
}
</style>
