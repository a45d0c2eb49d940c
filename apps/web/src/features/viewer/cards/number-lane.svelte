<script lang="ts">
import type { Lane } from "@sensocto/protocol";
import { untrack } from "svelte";
import BarDisplay from "../../../charts/dashboard/bar-display.svelte";
import GaugeDisplay from "../../../charts/dashboard/gauge-display.svelte";
import { scaleOf } from "../../../charts/dashboard/reading.ts";
import ValueDisplay from "../../../charts/dashboard/value-display.svelte";
import { panelData } from "../../../charts/trend/panel-data.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { alarmLines, limitOf, readingOf, type SignalPart, usualRange } from "./card-reading.ts";

/** Shows one component of a signal as a value, a gauge or a bar. */
const { viewer, lane, part }: { viewer: ViewerState; lane: Lane; part: SignalPart } = $props();

/** A trend has about this many columns for each quarter of a row. */
const COLUMNS = 120;

const { kind, key, token } = $derived(part.signal);
const reader = $derived(viewer.readers.get(key));

const trend = $derived.by(() => {
	reader?.version;
	const { window, windowMs } = viewer.axis;
	const segments = untrack(() => reader?.segments() ?? []);
	const line = { component: part.component, shown: part.group.shown, source: { segments: () => segments } };
	const { x, ys } = panelData([line], { ...window, pixelMs: windowMs / (COLUMNS * lane.width) });
	return { ...window, x, y: ys[0]! };
});

const reading = $derived.by(() => {
	const own = readingOf(viewer, part, trend.y);
	const rejection = reader?.samples?.isRejected ? reader.samples.error : undefined;
	return rejection ? { ...own, note: rejection.message } : own;
});
const alarms = $derived(alarmLines(viewer, part));
const scale = $derived(
	scaleOf(
		limitOf(part, lane.low, "min"),
		limitOf(part, lane.high, "max"),
		[...trend.y, reading.value, ...alarms.map(({ value }) => value)],
		usualRange(part),
	),
);
</script>

{#if kind === "gauge"}
	<GaugeDisplay {reading} {token} {alarms} {scale} />
{:else if kind === "bar"}
	<BarDisplay {reading} {token} {alarms} {scale} />
{:else}
	<ValueDisplay {reading} {token} {alarms} {trend} cursorMs={viewer.axis.cursorMs} />
{/if}
