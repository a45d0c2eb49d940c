<script lang="ts">
import type { AttributeTrack } from "../../charts/trend/data/attribute-track.svelte.ts";
import { mergeGaps, trendData } from "../../charts/trend/data/trend-data.ts";
import type { TrendAxis } from "../../charts/trend/trend-axis.svelte.ts";
import { gapStats, trendStats } from "../../charts/trend/trend-stats.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { duration } from "../../text/duration.ts";
import { numberText, roundedText } from "../../text/number-text.ts";
import { type ShownUnit, toShown } from "../../text/shown-unit.ts";
import { word } from "../../text/word.ts";

interface Props {
	track: AttributeTrack;
	axis: TrendAxis;
	component: number;
	/** Component name. Empty for a scalar. */
	name: string;
	digits: number;
	shown: ShownUnit;
	/** Whether samples are events. Events have no meaningful mean, and a pause between them is not a gap. */
	events: boolean;
}

const { track, axis, component, name, digits, shown, events }: Props = $props();

/** Statistics over a long window change slowly, so they are computed once per second. */
const moment = $derived.by(() => {
	if (axis.live) return Math.floor(pulse.tick / 4);
	const { fromMs, toMs } = axis.span();
	return `${fromMs} ${toMs}`;
});
const summary = $derived.by(() => {
	moment;
	track.loading;
	track.error;
	const { fromMs, toMs } = axis.span();
	const segments = track.segments();
	const stats = trendStats(segments, component, fromMs, toMs);
	const drawn = trendData(segments, { fromMs, toMs, pixelMs: axis.windowMs / 400, stride: 1 });
	return { ...stats, gaps: gapStats(mergeGaps(drawn.gaps), fromMs, toMs) };
});
const about = $derived(summary.approximate ? "≈ " : "");
const gapText = $derived.by(() => {
	const { count, ms, reason } = summary.gaps;
	if (count === 0) return word("none");
	return `${count} (${duration(ms)})${reason === undefined ? "" : `: ${reason}`}`;
});
const value = (number: number | undefined): string =>
	numberText(toShown(shown, number ?? Number.NaN), digits);
</script>

<dl
	class="flex flex-wrap gap-y-0.5 gap-x-4.5 text-note"
	aria-label="Statistics for the time range{name ? `, ${name}` : ""}"
>
	{#if name}
		<div class="name min-w-4.5 font-semibold">
			<dt class="hint">Component</dt>
			<dd>{name}</dd>
		</div>
	{/if}
	{#if !events}
		<div>
			<dt>min</dt>
			<dd>{value(summary.min)}</dd>
		</div>
		<div>
			<dt>mean</dt>
			<dd>
				{#if summary.approximate}
					<small>needs a shorter time range</small>
				{:else}
					{value(summary.mean)}
				{/if}
			</dd>
		</div>
		<div>
			<dt>max</dt>
			<dd>{value(summary.max)} <small>{shown.unit}</small></dd>
		</div>
	{/if}
	<div>
		<dt>n</dt>
		<dd>{summary.n === 0 && track.loading ? "…" : `${about}${roundedText(summary.n)}`}</dd>
	</div>
	{#if !events}
		<div>
			<dt>gaps</dt>
			<dd>{gapText}</dd>
		</div>
	{/if}
</dl>

<style>
div {
	display: flex;
	gap: 6px;
}

dt,
small {
	color: var(--text-2);
}
</style>
