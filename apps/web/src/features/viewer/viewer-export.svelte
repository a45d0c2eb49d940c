<script lang="ts">
import { signalKey } from "@sensocto/protocol";
import type { TimeRange } from "../../charts/trend/trend-axis.svelte.ts";
import { shiftedRange } from "../../charts/trend/trend-window.ts";
import type { ExportRangeKind } from "../export/export-range.ts";
import ExportSignals from "../export/export-signals.svelte";
import type { ViewerState } from "./viewer-state.svelte.ts";

interface Props {
	viewer: ViewerState;
	/** The range on the axis that takes the place of the window. */
	selection?: TimeRange;
	/** Initially selected time range. */
	period?: ExportRangeKind;
}

/** Exports the viewer's lanes. */
const { viewer, selection, period = "shown" }: Props = $props();

/** Maximum number of suggested markers. */
const MAX_MARKERS = 50;

const { axis, timeline, view } = $derived(viewer);
/** A file has each signal once, as its first lane shows it. */
const lanes = $derived.by(() => {
	const all = view.lanes.flatMap(({ signals }) => viewer.signalsOf(signals));
	return [...Map.groupBy(all, signalKey).values()].map(([first]) => first!);
});
const range = (): TimeRange => selection ?? axis.span();
/** Aligned recordings have no date in common, only the time since their starts. */
const ranges = $derived.by(() => {
	if (timeline.mode !== "aligned") return { shown: range };
	return { elapsed: () => shiftedRange(range(), -timeline.originMs!) };
});

function markers(): string[] {
	const lists = [...viewer.readers.values()].filter(({ labels }) => labels?.kind === "events");
	const notes = viewer.notes.all.flatMap((note) => viewer.notes.annotationOf(note)?.data.text ?? []);
	const texts = new Set([...notes, ...lists.flatMap(({ events }) => events.map(({ text }) => text))]);
	return [...texts].slice(0, MAX_MARKERS);
}
</script>

<ExportSignals
	sensors={view.sensors}
	{lanes}
	{...ranges}
	{markers}
	{period}
	isSelection={selection !== undefined}
/>
