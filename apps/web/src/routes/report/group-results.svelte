<script lang="ts">
import type { Report } from "@sensocto/protocol/schemas";
import { type Band, lengthOf, minuteTicks, type Point, phaseBands } from "../../charts/chart-scale.ts";
import { counted } from "../../text/counted.ts";
import { phaseRows } from "./phase-rows.ts";
import ReportChart from "./report-chart.svelte";
import ResultsTable from "./results-table.svelte";

const { report, synchrony }: { report: Report; synchrony: Report["synchrony"][number] } = $props();

const title = $derived(
	synchrony.kind === "respiration" ? "The group's breathing" : "The group's heart rhythms",
);
const lengthMs = $derived(lengthOf(report));
const points = $derived(synchrony.points.map(({ at_ms, index }): Point => [at_ms / lengthMs, index]));
const inSync = $derived.by(() => {
	const bands: Band[] = [];
	for (const [index, { in_sync }] of synchrony.points.entries()) {
		if (!in_sync) continue;
		const from = synchrony.points[index - 1]?.in_sync ? bands.pop()!.from : (points[index - 1]?.[0] ?? 0);
		bands.push({ from, to: points[index]![0] });
	}
	return bands;
});
</script>

<section class="block" data-testid="report-group">
	<h2>{title} <span class="remark">{counted(synchrony.people, "person", "people")}</span></h2>
	<ResultsTable
		label={title}
		heading="Phase"
		columns={[
			{ key: "index", title: "Synchrony", unit: "mean, up to 1", digits: 2 },
			{ key: "minutes_in_sync", title: "Time in sync", unit: "min", digits: 1 },
		]}
		rows={phaseRows(report, synchrony.phases)}
	/>
	<ReportChart
		title="Synchrony over time (the bar marks the time in sync)"
		lines={[{ points, color: "var(--s1)" }]}
		xTicks={minuteTicks(lengthMs)}
		scale={[0, 0.5, 1]}
		phases={phaseBands(report)}
		marked={inSync}
	/>
</section>
