<script lang="ts">
import type { RangeSummary } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { ApiError } from "../../../api/api-error.ts";
import { readSummary } from "../../../api/measure-api.ts";
import type { AttributeTrack } from "../../../charts/trend/data/attribute-track.svelte.ts";
import { trendData } from "../../../charts/trend/data/trend-data.ts";
import type { TrendGap } from "../../../charts/trend/data/trend-segment.ts";
import type { PanelGroup } from "../../../charts/trend/panel-groups.ts";
import { gapStats, type TrendStats, trendStats } from "../../../charts/trend/trend-stats.ts";
import { unconfirmedMs } from "../../../stores/clock/sensor-clock.ts";
import { pulse } from "../../../stores/pulse.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import { duration } from "../../../text/duration.ts";
import { numberText } from "../../../text/number-text.ts";
import { toShown } from "../../../text/shown-unit.ts";
import { word } from "../../../text/word.ts";
import { type Measured, measureQuery } from "./measured.ts";
import { meanDigits, neededDigits, selectionStatistics } from "./selection-statistics.ts";

interface Props extends Measured {
	track: AttributeTrack;
	group: PanelGroup;
	/** Returns the decimals to show, given those that the values in the range need. */
	digitsFor: (needed: number) => number;
	/** A selection gets exact statistics from the server. The visible window only uses the loaded samples. */
	isSelection: boolean;
}

const { sensor, attribute, filter, track, group, digitsFor, range, isSelection }: Props = $props();

/** A selection is requested after it has rested this long, in ms, so that a drag sends no requests. */
const REST_MS = 150;
/** Samples of this age have been stored, in ms. */
const STORED_MS = 2_500;

let stored = $state.raw<readonly RangeSummary[]>([]);
/** The gaps that a plot of the selection shows. They are read only if `stored` does not suffice. */
let plottedGaps = $state.raw<readonly TrendGap[]>([]);
let problem = $state("");

// The props are new objects after each update of the directory, which must not cause any work.
const fromMs = $derived(range.fromMs);
const toMs = $derived(range.toMs);
const subject = $derived(
	[sensor.sensor_id, attribute.attribute_id, group.components[0]?.index, isSelection].join(),
);
const second = $derived(Math.floor(pulse.tick / 4));
const version = $derived.by(() => {
	void second;
	return track.version();
});
const segments = $derived.by(() => {
	// The live segment refers to positions in a ring buffer, so it cannot be kept for the next range.
	[version, fromMs, toMs, group, track];
	return untrack(() => track.segments());
});
const loaded = $derived(
	group.components.map(({ index }) => trendStats(segments, index, fromMs, toMs, attribute)),
);
const isCovered = $derived(
	segments.some((each) => each.length > 0 && each.time(0) <= fromMs && each.time(each.length - 1) >= toMs),
);
const columns = $derived(
	loaded.map((stats, column): TrendStats => {
		if (!isSelection) return stats;
		if (stored[column]) return selectionStatistics(stats, stored[column]);
		return isCovered ? stats : { ...stats, approximate: true };
	}),
);
const digits = $derived(digitsFor(neededDigits(columns, group.shown)));
const isPending = $derived(isSelection && stored.length === 0 && problem === "");
const isApproximate = $derived(columns.some(({ approximate }) => approximate));
const gapText = $derived.by(() => {
	const view = { fromMs, toMs, pixelMs: (toMs - fromMs) / 400, stride: 1 };
	const gaps = isSelection ? plottedGaps : trendData(segments, view).gaps;
	const drawn = gapStats(gaps, fromMs, toMs);
	const textOf = (count: number, ms: number): string =>
		`${count} (${duration(ms)})${drawn.reason === undefined ? "" : `: ${word(drawn.reason)}`}`;
	const hasUnknown =
		loaded.some((stats) => stats.n > 0 && stats.hasUnknown) || loaded.every((stats) => stats.hasUnknown);
	if (!isSelection) {
		if (drawn.count > 0) return textOf(drawn.count, drawn.ms);
		return hasUnknown ? word("unknown values") : word("none");
	}
	if (isPending) return "…";
	// A component without any value, such as a missing altitude, does not interrupt the others.
	const measured = stored.some(({ count }) => count > 0) ? stored.filter(({ count }) => count > 0) : stored;
	const [worst] = measured.flatMap(({ details }) => details ?? []).sort((a, b) => b.gaps_ms - a.gaps_ms);
	// Only the history knows the outages that interrupt a held value.
	const prefersDrawn = worst === undefined || (track.isStepped && drawn.ms > worst.gaps_ms);
	if (prefersDrawn) return drawn.count > 0 ? `≈ ${textOf(drawn.count, drawn.ms)}` : "—";
	return worst.gaps > 0 ? textOf(worst.gaps, worst.gaps_ms) : word("none");
});
const isTooLong = $derived(stored.some(({ details, exact }) => exact && details === null));
const maxGapMs = $derived(
	track.usualSilenceMs && Math.min(Number.MAX_SAFE_INTEGER, Math.ceil(track.usualSilenceMs)),
);

$effect.pre(() => {
	// A failed request is repeated after a reconnection.
	[subject, fromMs, toMs, maxGapMs, session.state];
	stored = [];
	plottedGaps = [];
	problem = "";
	return untrack(() => {
		if (!isSelection) return;
		const controller = new AbortController();
		const ageMs = Math.abs(session.serverNow() - unconfirmedMs(sensor) - toMs);
		const timer = setTimeout(() => void request(controller.signal), Math.max(REST_MS, STORED_MS - ageMs));
		return () => {
			clearTimeout(timer);
			controller.abort();
		};
	});
});

async function request(signal: AbortSignal): Promise<void> {
	try {
		const measured = { sensor, attribute, filter, range };
		const summaries = await Promise.all(
			group.components.map(({ index }) => readSummary(measureQuery(measured, index, signal), maxGapMs)),
		);
		const needsPlot = track.isStepped || summaries.some(({ details }) => details?.gaps !== 0);
		const gaps = needsPlot ? await track.readGaps(range, signal) : [];
		if (signal.aborted) return;
		stored = summaries;
		plottedGaps = gaps;
	} catch (error) {
		if (!signal.aborted) problem = ApiError.from(error).message;
	}
}

type Statistic = Exclude<keyof TrendStats, "approximate" | "hasUnknown">;

function valueText(statistic: Statistic, value: number): string {
	if (statistic === "n") return numberText(value, 0);
	// A difference of 1 °C is 1.8 °F, without the offset.
	if (statistic === "change") return numberText(value * group.shown.scale, digits);
	const shown = toShown(group.shown, value);
	return numberText(shown, statistic === "mean" ? meanDigits(shown, digits) : digits);
}

function cellText(statistic: Statistic, stats: TrendStats): string {
	const value = stats[statistic];
	if (stats.n === 0 && track.loading) return "…";
	if (value === undefined) return isPending ? "…" : "—";
	return `${stats.approximate ? "≈ " : ""}${valueText(statistic, value)}`;
}

function deviationText(column: number): string {
	const sd = stored[column]?.details?.sd;
	if (typeof sd !== "number") return isPending ? "…" : "—";
	return numberText(sd * group.shown.scale, meanDigits(sd * group.shown.scale, digits));
}
</script>

{#snippet row(label: string, statistic: Statistic)}
	<tr>
		<th scope="row">{label}</th>
		{#each columns as stats, column (column)}
			<td>{cellText(statistic, stats)}</td>
		{/each}
	</tr>
{/snippet}

<div class="text-note" data-testid="range-statistics" aria-busy={isPending}>
	<table class="w-full" class:several={columns.length > 1} aria-label="Statistics for the time range">
		{#if columns.length > 1}
			<thead>
				<tr>
					<td></td>
					{#each group.components as { index, label } (index)}
						<th scope="col">{label}</th>
					{/each}
				</tr>
			</thead>
		{/if}
		<tbody>
			{#if isSelection}
				{@render row(word("change"), "change")}
			{/if}
			{@render row(word("min"), "min")}
			{@render row(word("mean"), "mean")}
			{@render row(word("max"), "max")}
			{@render row("n", "n")}
			{#if isSelection}
				<tr>
					<th scope="row"><abbr title="Standard deviation">SD</abbr></th>
					{#each columns as _, column (column)}
						<td>{deviationText(column)}</td>
					{/each}
				</tr>
			{/if}
			<tr>
				<th scope="row">gaps</th>
				<td colspan={columns.length}>{gapText}</td>
			</tr>
		</tbody>
	</table>
	{#if isApproximate && !isSelection}
		<p class="text-muted">Select a range for exact statistics.</p>
	{:else if isApproximate && !isPending}
		<p class="text-muted" role="status">
			<span>These statistics are not exact.</span>
			<span>{problem || word("Some samples have expired or are not stored.")}</span>
		</p>
	{:else if isTooLong}
		<p class="text-muted">Select at most a million samples for the SD and all gaps.</p>
	{/if}
</div>

<style>
th {
	color: var(--text-2);
	font-weight: 400;
	text-align: left;
	vertical-align: baseline;
}

td,
thead th {
	padding: 1px 0 1px 6px;
	font-variant-numeric: tabular-nums;
	text-align: right;
	vertical-align: baseline;
	overflow-wrap: anywhere;
}

.several {
	font-size: 11.5px;
}
</style>
