<script lang="ts">
import { router } from "../../stores/navigation/router.svelte.ts";
import { duration } from "../../text/duration.ts";
import { type Measure, measureTitles } from "./statistics-rows.ts";

interface Props {
	/** The API's query. */
	query: URLSearchParams;
	measure: Measure;
	fields: readonly string[];
}

const { query, measure, fields }: Props = $props();

const GAPS_S = ["60", "900", "7200", "21600", "172800", "3456000"];

const zones = $derived(new Set([query.get("zone")!, "UTC", ...Intl.supportedValuesOf("timeZone")].sort()));
const gaps = $derived(new Set([...GAPS_S, ...query.getAll("max_gap_s")]));

/** Returns a handler that writes a control's value to the URL. */
const choose =
	(name: string, others = {}) =>
	({ currentTarget }: { currentTarget: { value: string } }): void =>
		router.setQuery({ [name]: currentTarget.value, ...others });

/** A date is incomplete or ancient while the user types it. */
function chooseDate({ currentTarget: input }: { currentTarget: HTMLInputElement }): void {
	if (input.validity.valid) router.setQuery({ [input.name]: input.value });
}

function show(choice: string): void {
	const isMeter = choice === "lifetime" || choice === "resetting";
	router.setQuery(isMeter ? { meter: choice, show: null } : { meter: null, show: choice });
}
</script>

{#snippet day(name: string, label: string)}
	<label>
		<span class="text-caption">{label}</span>
		<input
			class="input w-full touch-target"
			type="date"
			{name}
			min="1970-01-01"
			required
			value={query.get(name)}
			onchange={chooseDate}
		>
	</label>
{/snippet}

<div class="grid grid-cols-4 phone:grid-cols-2 gap-2">
	<label class="col-span-2">
		<span class="text-caption">Value</span>
		<select
			class="select w-full touch-target"
			data-testid="statistics-value"
			bind:value={() => query.get("meter") ?? measure, show}
		>
			{#each Object.entries(measureTitles()).filter(([key]) => key !== "increase") as [key, title] (key)}
				<option value={key}>{title}</option>
			{/each}
			<option value="lifetime">Increase of a lifetime meter</option>
			<option value="resetting">Increase of a resetting meter</option>
		</select>
	</label>
	<label class:col-span-2={fields.length <= 1}>
		<span class="text-caption">Period</span>
		<select
			class="select w-full touch-target"
			data-testid="statistics-period"
			value={query.get("every")}
			onchange={choose("every", { from: null })}
		>
			<option value="hour">Hour</option>
			<option value="day">Day</option>
			<option value="month">Month</option>
		</select>
	</label>
	{#if fields.length > 1}
		<label>
			<span class="text-caption">Field</span>
			<select
				class="select w-full touch-target"
				value={query.get("field") ?? fields[0]}
				onchange={choose("field")}
			>
				{#each fields as field (field)}
					<option value={field}>{field}</option>
				{/each}
			</select>
		</label>
	{/if}
	{@render day("from", "First day")}
	{@render day("to", "Last day")}
	<label>
		<span class="text-caption">Time zone</span>
		<select class="select w-full touch-target" value={query.get("zone")} onchange={choose("zone")}>
			{#each zones as zone (zone)}
				<option value={zone}>{zone}</option>
			{/each}
		</select>
	</label>
	<label>
		<span class="text-caption">Maximum gap</span>
		<select
			class="select w-full touch-target"
			value={query.get("max_gap_s") ?? ""}
			onchange={choose("max_gap_s")}
		>
			<option value="">Default</option>
			{#each gaps as seconds (seconds)}
				<option value={seconds}>{duration(1_000 * Number(seconds))}</option>
			{/each}
		</select>
	</label>
</div>
