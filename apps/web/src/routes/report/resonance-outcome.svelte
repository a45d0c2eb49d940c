<script lang="ts">
import type { Report } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { valueTicks } from "../../charts/chart-scale.ts";
import { paceText } from "../../features/practice/condition-texts.ts";
import { personColors } from "../../lenses/people/sensor-colors.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { roundedText } from "../../text/number-text.ts";
import type { ReportPerson } from "./earlier-results.ts";

/** A resonance test as one chart: the heart rate's swing at each of the pacer's rates. */
const { report }: { report: Report } = $props();

/** Dash patterns that distinguish people of the same colour. */
const DASHES = [undefined, "7 4", "2 4", "10 4 2 4"];

const { people, phases } = $derived(report);
const isAlone = $derived(people.length === 1);
/** The tested phases, slowest first. */
const trials = $derived(
	phases
		.flatMap(({ pacer_rate: rate }, index) =>
			rate && people[0]!.phases[index]!.own_rate ? { rate: rate.min, index } : [],
		)
		.sort((a, b) => a.rate - b.rate),
);
const rates = $derived([...new Set(trials.map(({ rate }) => rate))]);
const tokens = $derived.by(() => {
	const ids = people.map(({ id }) => id);
	return [...untrack(() => personColors(ids, directory.sensors)).values()];
});
const lines = $derived(
	people.map((person, number) => ({
		person,
		color: `var(${tokens[number]})`,
		dash: DASHES[tokens.slice(0, number).filter((token) => token === tokens[number]).length % DASHES.length],
		points: trials.flatMap(({ index, rate }) => {
			const swing = person.phases[index]!.heart_swing.value;
			return swing === null ? [] : { rate, swing };
		}),
	})),
);
const swings = $derived(lines.flatMap(({ points }) => points.map(({ swing }) => swing)));
const ticks = $derived(valueTicks(swings, 6));

const left = (rate: number): number => (100 * (rates.indexOf(rate) + 0.5)) / rates.length;
const top = (swing: number): number => (100 * (ticks.at(-1)! - swing)) / (ticks.at(-1)! - ticks[0]!);

/** A rate can be tested more than once. */
function ownRatesText(pacerRate: number): string {
	const own = trials.flatMap(({ index, rate }) =>
		rate === pacerRate ? (people[0]!.phases[index]!.own_rate!.value ?? []) : [],
	);
	return own.map((rate) => roundedText(rate, 1)).join(" / ") || "—";
}

function resultText({ resonance }: ReportPerson): string {
	if (resonance!.rate !== null) return `${roundedText(resonance!.rate, 1)} breaths per minute`;
	if (resonance!.ignored_steps) return "Breathing did not follow the pacer";
	return resonance!.problem === null ? "No rate stood out" : "Too little clear signal";
}
</script>

<section
	class="card-surface vstack break-inside-avoid gap-2 p-4"
	aria-label="Result"
	data-testid="report-outcome"
>
	<h3 class="font-heading">
		{#if isAlone}
			<span class="block text-sm font-normal text-soft">Resonance rate</span>
			<span class="text-[24px]">{resultText(people[0]!)}</span>
		{:else}
			<span class="text-xl">Resonance rate</span>
		{/if}
	</h3>
	{#if swings.length > 0}
		<figure data-testid="resonance-chart">
			<figcaption class="text-caption">Heart rate swing (bpm) at each breathing rate</figcaption>
			<div class="pt-4 pb-6 pl-7">
				<svg class="h-40 w-full overflow-visible fill-muted text-[11px]" aria-hidden="true">
					{#each ticks as tick (tick)}
						<line class="stroke-line" x2="100%" y1="{top(tick)}%" y2="{top(tick)}%" />
						<text x="-6" y="{top(tick)}%" dy="3.5" text-anchor="end">{roundedText(tick, 1)}</text>
					{/each}
					{#each rates as rate (rate)}
						<text x="{left(rate)}%" y="100%" dy="18" text-anchor="middle">{roundedText(rate, 1)}/min</text>
					{/each}
					{#each lines as { color, dash, person, points } (person.id)}
						<svg class="overflow-visible" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
							<polyline
								class="fill-none stroke-2"
								stroke={color}
								stroke-dasharray={dash}
								vector-effect="non-scaling-stroke"
								points={points.map(({ rate, swing }) => [left(rate), top(swing)]).join(" ")}
							/>
						</svg>
						{#each points as { rate, swing }, index (index)}
							{#if rate === person.resonance!.rate}
								<circle cx="{left(rate)}%" cy="{top(swing)}%" r="11" fill={color} opacity="0.3" />
							{/if}
							<circle cx="{left(rate)}%" cy="{top(swing)}%" r="4" fill={color} />
						{/each}
					{/each}
				</svg>
			</div>
		</figure>
	{/if}
	{#if isAlone}
		<div data-testid="own-rates">
			<p class="text-caption">Own breathing rate (per minute)</p>
			<ul class="grid auto-cols-fr grid-flow-col pl-7 text-center text-sm">
				{#each rates as rate (rate)}
					<li><span class="sr-only">{paceText({ min: rate, max: rate })}:</span> {ownRatesText(rate)}</li>
				{/each}
			</ul>
		</div>
	{/if}
	{#if !isAlone}
		<ul class="card-grid-260 gap-x-6">
			{#each lines as { color, dash, person } (person.id)}
				<li>
					<a class="hstack touch-target gap-2" href="?person={encodeURIComponent(person.id)}">
						<svg class="h-1 w-6.5 flex-none" aria-hidden="true">
							<line class="stroke-3" x2="26" y1="2" y2="2" stroke={color} stroke-dasharray={dash} />
						</svg>
						<span class="flex-1 truncate font-semibold text-link">{person.name}</span>
						<span class="text-sm text-soft">{resultText(person)}</span>
					</a>
				</li>
			{/each}
		</ul>
	{/if}
</section>
