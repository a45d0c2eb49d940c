<script lang="ts">
import type { Report } from "@sensocto/protocol/schemas";
import { lengthOf, minuteTicks, phaseBands, stepPoints } from "../../charts/chart-scale.ts";
import { duration } from "../../text/duration.ts";
import { interruptionFacts } from "./interruption-facts.ts";
import { phaseRows } from "./phase-rows.ts";
import ReportChart from "./report-chart.svelte";
import { chartedMeasures, personColumns } from "./report-labels.ts";
import ResultsTable from "./results-table.svelte";
import { resonanceText } from "./summary.ts";

const { report, person }: { report: Report; person: Report["people"][number] } = $props();

const NOTABLE_SHIFT_MS = 10_000;

const lengthMs = $derived(lengthOf(report));
// The charts are too narrow for names.
const phases = $derived(phaseBands(report).map((band, index) => ({ ...band, name: String(index + 1) })));
</script>

<section class="block" data-testid="report-person">
	<h2>{person.name}</h2>
	{#if person.resonance && report.people.length > 1}
		<p>{resonanceText(person.resonance)}</p>
	{/if}
	<ResultsTable
		label="Results for {person.name}"
		heading="Phase"
		columns={personColumns(person.resonance !== undefined)}
		rows={phaseRows(
			report,
			person.phases.map(({ following: _, ...cells }) => cells),
		)}
		source={person.beat_source}
	/>
	{#each interruptionFacts(person.interruptions) as { text } (text)}
		<p class="remark">{text}</p>
	{/each}
	{#if person.timeline.length > 1}
		<div class="charts">
			{#each chartedMeasures() as { key, title, minSpan } (key)}
				{@const values = person.timeline.map((measures) => measures[key].value)}
				<ReportChart
					{title}
					lines={[{ points: stepPoints(values, report.step_ms, lengthMs), color: "var(--s1)" }]}
					xTicks={minuteTicks(lengthMs)}
					scale={minSpan}
					{phases}
				/>
			{/each}
		</div>
	{/if}
	{#if person.sources.some((source) => source !== person.name)}
		<p class="remark">Measured with: {person.sources.join(", ")}</p>
	{/if}
	{#if person.clock_shift_ms >= NOTABLE_SHIFT_MS}
		<p class="remark">
			The sensor's clock is off by {duration(person.clock_shift_ms)}. Its times were shifted to match the
			session.
		</p>
	{/if}
</section>
