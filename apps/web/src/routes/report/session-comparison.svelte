<script lang="ts">
import type { Comparison, Measures } from "@sensocto/protocol/schemas";
import { lengthOf, minuteTicks, type Point, stepPoints } from "../../charts/chart-scale.ts";
import { paceText } from "../../features/practice/condition-texts.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { dateText, dateTimeText, dayText, timeText } from "../../text/date-text.ts";
import { rangeText } from "../../text/number-text.ts";
import { alignByPhase } from "./align-sessions.ts";
import ReportChart from "./report-chart.svelte";
import { chartedMeasures, personColumns } from "./report-labels.ts";
import ResultsTable, { type Row } from "./results-table.svelte";

const { comparison }: { comparison: Comparison } = $props();

/** Dashes keep the lines apart in a print without colour. */
const DASHES = ["none", "7 3", "2 3"];
/** Maximum number of dates on an axis. */
const MAX_DATES = 3;

const { sessions, step_ms } = $derived(comparison);
const isByStart = $derived(router.query.get("align") === "start");
const phases = $derived(alignByPhase(sessions));
const lengthMs = $derived(Math.max(...sessions.map(lengthOf)));
const days = $derived(new Set(sessions.map(({ from }) => dateText(from))).size);
const names = $derived(sessions.map(({ from }) => (days < sessions.length ? dateTimeText : dateText)(from)));
const place = (number: number): number => (number + 0.5) / sessions.length;
const styleOf = (index: number) => ({
	color: `var(--s${(index % 10) + 1})`,
	dash: DASHES[index % DASHES.length]!,
});

const xTicks = $derived(
	isByStart
		? minuteTicks(lengthMs)
		: sessions
				.map(({ from }, number) => ({ x: place(number), label: (days === 1 ? timeText : dayText)(from) }))
				.filter((_, number) => (sessions.length - 1 - number) % Math.ceil(sessions.length / MAX_DATES) === 0),
);

function pointsOf(key: keyof Measures): Point[][] {
	if (!isByStart)
		return phases.map(({ results }) =>
			results.map((result, number) => [place(number), result?.measures[key].value ?? null]),
		);
	return sessions.map(({ results }) =>
		stepPoints(
			results.timeline.map((measures) => measures[key].value),
			step_ms,
			lengthMs,
		),
	);
}

const rows = $derived.by((): Row[] => {
	if (!isByStart)
		return phases.flatMap(({ name, results }) =>
			results.flatMap((result, number) => {
				if (result === undefined) return [];
				const { measures, paced, pacerRate } = result;
				const pace = pacerRate && { detail: paceText(pacerRate) };
				return { group: name, label: names[number]!, ...pace, paced, cells: measures };
			}),
		);
	const minutes = step_ms / 60_000;
	return Array.from({ length: Math.ceil(lengthMs / step_ms) }).flatMap((_, step) =>
		sessions.flatMap(({ results }, number) => {
			const cells = results.timeline[step];
			const group = `${rangeText(step * minutes, (step + 1) * minutes, 0)} min`;
			return cells ? { group, label: names[number]!, cells } : [];
		}),
	);
});
</script>

<section class="block" class:long={rows.length > 15} data-testid="report-comparison">
	<h2>Compared with earlier sessions</h2>
	<div class="tools">
		<button
			type="button"
			class="chip"
			aria-pressed={!isByStart}
			onclick={() => router.setQuery({ align: null })}
		>
			By phase
		</button>
		<button
			type="button"
			class="chip"
			aria-pressed={isByStart}
			onclick={() => router.setQuery({ align: "start" })}
		>
			By start
		</button>
	</div>
	<div class="charts">
		{#each chartedMeasures() as { key, title, minSpan } (key)}
			<ReportChart
				{title}
				lines={pointsOf(key).map((points, index) => ({ points, ...styleOf(index) }))}
				{xTicks}
				scale={minSpan}
			/>
		{/each}
	</div>
	<ul class="cluster gap-x-4 gap-y-0.5 text-note">
		{#each isByStart ? names : phases.map(({ name }) => name) as name, index (index)}
			{@const style = styleOf(index)}
			<li class="hstack gap-1.5">
				<svg width="26" height="4" aria-hidden="true">
					<line x2="26" y1="2" y2="2" stroke={style.color} stroke-width="2" stroke-dasharray={style.dash} />
				</svg>
				{name}
			</li>
		{/each}
	</ul>
	<ResultsTable label="Compared with earlier sessions" heading="Session" columns={personColumns()} {rows} />
</section>
