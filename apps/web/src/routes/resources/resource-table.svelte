<script lang="ts">
import { innerHeight } from "svelte/reactivity/window";
import { ApiError } from "../../api/api-error.ts";
import { type ResourceList, resourceApi, resourceHref } from "../../api/resource-api.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { word } from "../../text/word.ts";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import ScrollRegion from "../../ui/scroll-region.svelte";
import { cellText, columnTitle } from "./cell-text.ts";
import ResourceCell from "./resource-cell.svelte";
import ResourceForm from "./resource-form.svelte";

const { resource }: { resource: string } = $props();

const PAGE = 50;

let list = $state.raw<ResourceList>();
let problem = $state("");
let isCreating = $state(false);

/** The label column comes first. */
const columns = $derived(
	(list?.columns ?? []).toSorted((a, b) => Number(b.name === list?.label) - Number(a.name === list?.label)),
);
const search = $derived(router.query.toString());
const query = $derived(new URLSearchParams(search));
const sort = $derived(query.get("sort") ?? "");
const offset = $derived(Number(query.get("offset") ?? 0));

$effect(() => {
	const controller = new AbortController();
	resourceApi
		.rows(resource, new URLSearchParams(search), controller.signal)
		.then((answer) => {
			list = answer;
			problem = "";
		})
		.catch((error: unknown) => {
			if (!controller.signal.aborted) problem = ApiError.from(error).message;
		});
	return () => controller.abort();
});

// Clear the rows, or the previous table's rows would appear under the new name until the response arrives.
$effect(() => {
	resource;
	list = undefined;
	isCreating = false;
});

async function create(values: object): Promise<void> {
	const { id } = await resourceApi.create(resource, values);
	router.navigate(resourceHref(resource, id));
}

function filter(change: Record<string, string | null>): void {
	router.setQuery({ ...change, is: null, offset: null });
}

function sortBy(name: string): void {
	router.setQuery({ sort: sort === name ? `-${name}` : name, offset: null });
}
</script>

<Problem message={problem} />
{#if list}
	{#if Object.keys(list.creatable).length > 0}
		<div class="grid gap-3 mb-3 max-w-md">
			<button
				type="button"
				class="btn justify-self-start"
				class:btn-primary={!isCreating}
				aria-expanded={isCreating}
				data-testid="resource-new"
				onclick={() => (isCreating = !isCreating)}
			>
				{#if isCreating}
					Cancel
				{:else}
					New row
				{/if}
			</button>
			{#if isCreating}
				<ResourceForm fields={list.creatable} columns={list.columns} save={create} />
			{/if}
		</div>
	{/if}
	<search class="flex gap-2 mb-3">
		<select
			class="select w-auto phone:touch-square"
			aria-label="Column"
			value={query.get("column") ?? list.label}
			onchange={(event) => filter({ column: event.currentTarget.value })}
		>
			{#each list.columns as column (column.name)}
				<option value={column.name}>{columnTitle(column.name)}</option>
			{/each}
		</select>
		<input
			class="input phone:min-w-0"
			type="search"
			placeholder="Filter by text"
			aria-label="Text in this column"
			value={query.get("is") ?? query.get("contains") ?? ""}
			data-testid="resource-filter"
			oninput={(event) =>
				filter({ column: query.get("column") ?? list?.label ?? null, contains: event.currentTarget.value })}
		>
	</search>
	<ScrollRegion label={word(list.title)} maxHeight={Math.max(300, (innerHeight.current ?? 900) - 230)}>
		<table>
			<thead>
				<tr>
					{#each columns as { name } (name)}
						<th
							class="sticky top-0 bg-surface-1 font-medium text-left whitespace-nowrap"
							scope="col"
							aria-sort={sort === name ? "ascending" : sort === `-${name}` ? "descending" : undefined}
						>
							<button
								type="button"
								class="px-3 py-2.5 text-soft phone:touch-square"
								onclick={() => sortBy(name)}
							>
								{columnTitle(name)}
								{sort === name ? "↑" : sort === `-${name}` ? "↓" : ""}
							</button>
						</th>
					{/each}
				</tr>
			</thead>
			<tbody>
				{#each list.rows as row (row.id)}
					<tr>
						{#each columns as column, index (column.name)}
							<td class="max-w-75 px-3 py-2 border-t border-t-line truncate">
								{#if index === 0}
									<a href={resourceHref(resource, row.id)} data-testid="resource-row">
										{cellText(column, row.values[column.name] ?? row.id)}
									</a>
								{:else}
									<ResourceCell {column} value={row.values[column.name]} labels={list.labels} />
								{/if}
							</td>
						{/each}
					</tr>
				{/each}
			</tbody>
		</table>
	</ScrollRegion>
	{#if list.rows.length === 0}
		<p role="status">No row matches.</p>
	{/if}
	{#if offset > 0 || list.is_more}
		<nav class="flex gap-2 mt-3" aria-label="Pages">
			<button
				type="button"
				class="btn phone:touch-square"
				disabled={offset === 0}
				onclick={() => router.setQuery({ offset: String(Math.max(0, offset - PAGE)) })}
			>
				Previous page
			</button>
			<button
				type="button"
				class="btn phone:touch-square"
				disabled={!list.is_more}
				onclick={() => router.setQuery({ offset: String(offset + PAGE) })}
			>
				Next page
			</button>
		</nav>
	{/if}
{:else if !problem}
	<Loading>Loading the table …</Loading>
{/if}

<style>
table {
	background: var(--surface-1);
	font-size: 13px;
}

td a {
	display: inline-block;
	max-width: 220px;
	overflow: hidden;
	text-overflow: ellipsis;
	color: var(--accent-text);
	vertical-align: bottom;
}
</style>
