<script lang="ts">
import type { ConditionReport } from "@sensocto/protocol/schemas";
import { ApiError } from "../../api/api-error.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { saveDownload } from "../../api/export-api.ts";
import { rest } from "../../api/rest-client.ts";
import DetrendToggle from "../../features/analysis/detrend-toggle.svelte";
import PageHeader from "../../features/page-header/page-header.svelte";
import { directory } from "../../stores/directory.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { duration } from "../../text/duration.ts";
import EmptyState from "../../ui/empty-state.svelte";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import { personColumns, problemTexts } from "../report/report-labels.ts";
import ResultsTable from "../report/results-table.svelte";

const BANDS = ["lf", "hf"].map((key) => ({ key, title: key.toUpperCase(), unit: "ms²", digits: 0 }));
let chosen = $state<string[]>([]);
let events = $state.raw<string[]>([]);
const query = $derived(new URLSearchParams([...router.query, ...chosen.map((name) => ["event", name])]));
const hasSensors = $derived(query.has("sensors"));
const loaded = $derived(
	new Loaded<ConditionReport>(
		hasSensors ? rest.request(`/api/reports/conditions?${query}`) : Promise.resolve({ events: [], rows: [] }),
	),
);
// The names stay while the next result loads, so that their checkboxes keep the focus.
$effect(() => {
	if (loaded.value) events = loaded.value.events;
});
const attempt = new Attempt();
const save = () => attempt.run(() => saveDownload(`/api/reports/conditions/csv?${query}`));

const phasesOf = (rows: ConditionReport["rows"]) =>
	Array.from(Map.groupBy(rows, (row) => row.phase_number).values(), (cells) => ({
		label: cells[0]!.phase!,
		detail: duration(Date.parse(cells[0]!.to!) - Date.parse(cells[0]!.from!)),
		cells: Object.fromEntries(cells.map((cell) => [cell.measure, cell])),
	}));
function choose(markers: string): void {
	chosen = [];
	router.setQuery({ markers });
}
</script>

<PageHeader title="Results by condition" sub="Not a medical device">
	<button type="button" class="btn btn-primary" disabled={!hasSensors} onclick={save}>Export CSV</button>
</PageHeader>

{#if !hasSensors}
	<EmptyState title="No sensors chosen">
		On Sensors, filter the list to your participants and select “Results by condition”.
		{#snippet actions()}
			<a class="btn btn-primary" href="/sensors">Sensors</a>
		{/snippet}
	</EmptyState>
{/if}
<div class="page vstack max-w-240 gap-3" hidden={!hasSensors}>
	<Problem message={attempt.problem} />
	<select class="select" aria-label="Events" bind:value={() => query.get("markers") ?? "", choose}>
		<option value="">Each sensor's own events</option>
		{#each directory.sensors as { sensor_id, sensor_name } (sensor_id)}
			<option value={sensor_id}>Events of {sensor_name}</option>
		{/each}
	</select>
	<fieldset class="cluster gap-x-4" hidden={events.length === 0}>
		<legend class="text-caption">Use only these events. The others neither start nor end a phase.</legend>
		{#each events as name (name)}
			<label class="hstack touch-target gap-2"
				><input
					type="checkbox"
					value={name}
					bind:checked={
						() => chosen.includes(name),
						(isOn) => (chosen = isOn ? [...chosen, name] : chosen.filter((other) => other !== name))
					}
				>{name}</label
			>
		{/each}
	</fieldset>
	<DetrendToggle value={query.get("detrend")} onchange={(detrend) => router.setQuery({ detrend })} />
	{#each Map.groupBy(loaded.value?.rows ?? [], (row) => row.sensor_id) as [id, rows] (id)}
		{@const { beat_source, phase, problem, sensor } = rows[0]!}
		<h2>{sensor}</h2>
		{#if phase === undefined}
			<p>{problemTexts()[problem!].join(": ")}</p>
		{:else}
			{@const columns = personColumns().toSpliced(3, 0, ...BANDS)}
			<ResultsTable label={sensor} heading="Phase" {columns} rows={phasesOf(rows)} source={beat_source} />
		{/if}
	{:else}
		<Loading problem={loaded.error ? ApiError.from(loaded.error).message : ""}>Analysing …</Loading>
	{/each}
</div>
