<script lang="ts">
import "uplot/dist/uPlot.min.css";
import type { HistoryResponse } from "../../api/history-api.ts";
import { settledRange } from "../../charts/trend/data/settled-range.ts";
import { trendData } from "../../charts/trend/data/trend-data.ts";
import { historySegment } from "../../charts/trend/data/trend-segment.ts";
import { VALUE_AXIS_PX } from "../../charts/trend/plot-canvas.ts";
import { timeTicks } from "../../charts/trend/time-ticks.ts";
import { TrendPlot } from "../../charts/trend/trend-plot.ts";
import { extentInView } from "../../charts/trend/value-scale.ts";
import { color, theme } from "../../stores/account/theme.svelte.ts";

interface Props {
	history: HistoryResponse;
	/** Whether each value holds until the next one. */
	isStepped: boolean;
	isDimmed: boolean;
}

const { history, isStepped, isDimmed }: Props = $props();

/** A label that is closer to the right edge would be cut off. */
const EDGE_PX = 28;

let host: HTMLElement;
let width = $state(0);
let height = $state(0);

const range = $derived({ fromMs: history.from, toMs: history.to });
const pixelMs = $derived((history.to - history.from) / (width - VALUE_AXIS_PX));
const ticks = $derived(pixelMs > 0 ? timeTicks(range, width - VALUE_AXIS_PX, undefined) : []);
const xOf = (timeMs: number): number => VALUE_AXIS_PX + (timeMs - history.from) / pixelMs;

$effect(() => {
	theme.resolved;
	if (!(pixelMs > 0)) return;
	// The server lists a formula's gaps, so no interval counts as one.
	const segment = historySegment(history, Number.POSITIVE_INFINITY);
	const held = isStepped ? { ...segment, heldUntilMs: history.to } : segment;
	const data = trendData([held], { ...range, pixelMs, stride: 1 });
	const extent = extentInView(data.x, data.ys, range);
	const minSpan = extent?.[0] === extent?.[1] ? 1 : 0;
	const plot = new TrendPlot(host, width, height, [{ axis: 0, dash: [], stroke: color("--s1"), isStepped }]);
	plot.show({
		data,
		backdrop: { window: range, ticks, marks: [], palette: color },
		axes: [{ unit: "", range: extent && settledRange(undefined, ...extent, minSpan), isLog: false }],
		alarmLimits: [],
	});
	return () => plot.destroy();
});
</script>

<!-- The summary below the plot is its text alternative. -->
<div class="rounded-lg bg-plot pt-2" aria-hidden="true">
	<div
		class="h-58 phone:h-36 overflow-hidden"
		class:opacity-35={isDimmed}
		bind:this={host}
		bind:clientWidth={width}
		bind:clientHeight={height}
	></div>
	<div class="relative h-6 overflow-hidden text-caption">
		{#each ticks.filter(({ atMs }) => xOf(atMs) < width - EDGE_PX) as { atMs, text } (atMs)}
			<span class="absolute top-0.5 -translate-x-1/2 whitespace-nowrap" style:left="{xOf(atMs)}px"
				>{text}</span
			>
		{/each}
	</div>
</div>
