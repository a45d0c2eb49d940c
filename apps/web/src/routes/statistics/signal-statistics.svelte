<script lang="ts">
import Download from "@lucide/svelte/icons/download";
import { type AttributeSummary, typeOfAttribute } from "@sensocto/protocol";
import type { SignalStatistics } from "@sensocto/protocol/schemas";
import { ApiError } from "../../api/api-error.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { saveDownload } from "../../api/export-api.ts";
import { rest } from "../../api/rest-client.ts";
import { localZone } from "../../features/recipes/recipe-edits.ts";
import { changes } from "../../stores/changes.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import EmptyState from "../../ui/empty-state.svelte";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import PeriodBars from "./period-bars.svelte";
import PeriodTable from "./period-table.svelte";
import StatisticsChoices from "./statistics-choices.svelte";
import { statisticsQuery, withStatedMeter } from "./statistics-query.ts";
import { columnOf, type Measure, rowsOf } from "./statistics-rows.ts";

interface Props {
	sensorId: string;
	attribute: AttributeSummary;
	/** All signals of the sensor. */
	signals: readonly AttributeSummary[];
	/** The time of the last sample in ms, if it is known. */
	lastMs?: number | null | undefined;
}

const { sensorId, attribute, signals, lastMs }: Props = $props();

/** The measures that the table shows together. */
const LEVELS: readonly Measure[] = ["mean", "min", "max"];
const MEASURES: readonly Measure[] = [...LEVELS, "sum", "integral"];

const choices = $derived(withStatedMeter(router.query, attribute.attribute_id, signals));
const query = $derived(statisticsQuery(choices, lastMs ?? Date.now(), localZone()));
const path = $derived(
	`/api/sensors/${encodeURIComponent(sensorId)}/attributes/${encodeURIComponent(attribute.attribute_id)}/statistics?${query}`,
);
const chosen = $derived(MEASURES.find((each) => each === router.query.get("show")) ?? "mean");
const measure = $derived(query.has("meter") ? "increase" : chosen);
const type = $derived(typeOfAttribute(attribute));
const changeCount = $derived(changes.sensors.of([sensorId]));
const loaded = $derived.by(() => {
	void changeCount;
	return new Loaded(rest.request<SignalStatistics>(path));
});
const attempt = new Attempt();
const save = () => attempt.run(() => saveDownload(`${path}&format=csv`));
</script>

<StatisticsChoices {query} {measure} fields={type.fields.map(({ name }) => name)} />
{#if loaded.value === undefined}
	<Loading problem={loaded.error ? ApiError.from(loaded.error).message : ""} />
{:else if loaded.value.periods.every(({ min }) => min === null)}
	<EmptyState title="No data">This signal has no samples on these days.</EmptyState>
{:else}
	{@const statistics = loaded.value}
	{@const rows = rowsOf(statistics)}
	{@const column = columnOf(statistics, measure, type.hasFixedUnit)}
	{#if column.values.some(Number.isFinite)}
		<PeriodBars
			{column}
			{rows}
			band={LEVELS.includes(measure)
				? [columnOf(statistics, "min", type.hasFixedUnit), columnOf(statistics, "max", type.hasFixedUnit)]
				: undefined}
		/>
	{:else if measure === "mean"}
		<p>An angle has no mean.</p>
	{/if}
	<button type="button" class="btn justify-self-start touch-target" onclick={save}>
		<Download size={16} aria-hidden="true" />Export CSV
	</button>
	<Problem message={attempt.problem} />
	<PeriodTable
		{rows}
		columns={LEVELS.includes(measure)
			? LEVELS.map((each) => columnOf(statistics, each, type.hasFixedUnit))
			: [column]}
	/>
{/if}
