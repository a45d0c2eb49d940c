<script lang="ts">
import { ApiError } from "../../api/api-error.ts";
import { type ResourceColumn, resourceApi } from "../../api/resource-api.ts";
import Problem from "../../ui/problem.svelte";

interface Props {
	id: string;
	/** The table to choose a row from, and the column that provides the value. */
	target: NonNullable<ResourceColumn["refersTo"]>;
	required: boolean;
	/** Label of the initial value. */
	currentLabel: string | undefined;
	value: string;
}

let { id, target, required, currentLabel, value = $bindable() }: Props = $props();

let search = $state("");
let problem = $state("");
let found = $state.raw(new Map<string, string>());
/** Whether the table has more rows than one page. */
let needsSearch = $state(false);
let labelColumn: string | undefined;

$effect(() => {
	const controller = new AbortController();
	const contains = search;
	const query = new URLSearchParams(labelColumn ? { column: labelColumn, contains } : {});
	resourceApi
		.rows(target.table, query, controller.signal)
		.then(({ is_more, label, rows }) => {
			labelColumn = label;
			needsSearch ||= is_more;
			const options = rows.map(({ values }): [string, string] => {
				// Names are not unique.
				const names = new Set([values[label], values.email ?? values.external_id].filter(Boolean));
				return [String(values[target.column]), [...names].join(" · ")];
			});
			if (value !== "") options.unshift([value, found.get(value) ?? currentLabel ?? value]);
			found = new Map(options);
			problem = "";
		})
		.catch((error: unknown) => {
			if (!controller.signal.aborted) problem = ApiError.from(error).message;
		});
	return () => controller.abort();
});
</script>

{#if needsSearch}
	<input
		class="input w-full"
		type="search"
		placeholder="Filter by text"
		aria-label="Filter by text"
		bind:value={search}
	>
{/if}
<select class="select w-full" {id} {required} bind:value>
	<option value="">—</option>
	{#each found as [option, label] (option)}
		<option value={option}>{label}</option>
	{/each}
</select>
<Problem message={problem} />
