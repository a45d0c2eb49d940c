<script lang="ts">
import type { Report } from "@sensocto/protocol/schemas";
import { SvelteMap } from "svelte/reactivity";
import { Attempt } from "../../api/attempt.svelte.ts";
import { numberText } from "../../text/number-text.ts";
import Problem from "../../ui/problem.svelte";
import { earlierResults, isLentSensor } from "./earlier-results.ts";
import { problemTexts } from "./report-labels.ts";

/** Each person's coherence in the paced phases, next to that of their previous session. */
const { report }: { report: Report } = $props();

const attempt = new Attempt();
/** By person id. */
const previous = new SvelteMap<string, number>();

async function loadPrevious(current: Report, signal: AbortSignal): Promise<void> {
	for (const person of current.people) {
		if (isLentSensor(person) || person.paced!.coherence.value === null) continue;
		const [last] = await earlierResults(current, person.id, 1);
		if (signal.aborted) return;
		const value = last?.results.coherence.value ?? null;
		if (value !== null) previous.set(person.id, value);
	}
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
	<h3 id="group-outcome" class="text-xl font-heading">Coherence in paced breathing</h3>
	<ul class="mt-1 divide-y divide-line">
		{#each report.people as { id, name, paced } (id)}
			{@const { problem, value } = paced!.coherence}
			{@const last = previous.get(id)}
			<li>
				<a class="row touch-target" href="?person={encodeURIComponent(id)}">
					<span class="truncate font-semibold text-link">{name}</span>
					{#if value === null}
						<span class="col-span-3 text-sm text-muted">{problemTexts()[problem!][0]}</span>
					{:else}
						<span class="bar" aria-hidden="true">
							<span class="share" style:width="{value}%"></span>
							{#if last !== undefined}
								<span class="last" style:left="{last}%"></span>
							{/if}
						</span>
						<b class="text-right font-semibold tabular-nums">{numberText(value, 0)} %</b>
						<span class="text-right text-caption tabular-nums">
							{last === undefined ? "" : `was ${numberText(last, 0)}`}
						</span>
					{/if}
				</a>
			</li>
		{/each}
	</ul>
	<p class="pb-1.5 text-caption">
		{previous.size > 0 ? "The mark shows the previous session." : ""}
		<span class="print:hidden">Select a person for their own report.</span>
	</p>
	<Problem message={attempt.problem} />
</section>

<style>
.row {
	display: grid;
	grid-template-columns: minmax(0, 7.5em) minmax(0, 1fr) 3.2em 3.3em;
	align-items: center;
	gap: 8px;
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
		grid-template-columns: minmax(0, 14em) minmax(0, 1fr) 4em 4em;
	}
}
</style>
