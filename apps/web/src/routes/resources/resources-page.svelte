<script lang="ts">
import { ApiError } from "../../api/api-error.ts";
import { type ResourceEntry, resourceApi, resourceHref } from "../../api/resource-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { word } from "../../text/word.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import type { PageProps } from "../pages.ts";
import ResourceDetail from "./resource-detail.svelte";
import ResourceTable from "./resource-table.svelte";

const { params }: PageProps = $props();

let tables = $state.raw<readonly ResourceEntry[]>();
let problem = $state("");
resourceApi
	.tables()
	.then((answer) => {
		tables = answer;
	})
	.catch((error: unknown) => {
		problem = ApiError.from(error).message;
	});

const current = $derived(tables?.find(({ name }) => name === params.resource));
</script>

<PageHeader
	title={word(current?.title ?? "Tables")}
	sub={word(current?.about ?? "Browse and edit stored data")}
>
	<a class="btn btn-sm" href="/admin/dashboard">Operations</a>
</PageHeader>

{#if problem}
	<EmptyState title="Only operators can view the tables"><span role="alert">{problem}</span></EmptyState>
{:else if tables}
	<div class="page parts" class:chosen={params.resource !== undefined}>
		<nav class="card-grid-260 gap-2" aria-label="Tables">
			{#each tables as table (table.name)}
				<a
					class="block px-3.5 py-3 bg-surface-1 border border-line rounded-box"
					href={resourceHref(table.name)}
					aria-current={table === current ? "page" : undefined}
				>
					{word(table.title)}
					{#if current === undefined}
						<small class="block text-soft">{word(table.about)}</small>
					{/if}
				</a>
			{/each}
		</nav>
		{#if params.resource !== undefined}
			<div class="content">
				{#if params.row === undefined}
					<ResourceTable resource={params.resource} />
				{:else}
					<ResourceDetail resource={params.resource} row={params.row} />
				{/if}
			</div>
		{/if}
	</div>
{:else}
	<Loading class="page">Loading tables …</Loading>
{/if}

<style>
nav a:hover {
	border-color: var(--accent);
}

.chosen {
	display: grid;
	grid-template-columns: 180px minmax(0, 1fr);
	gap: 18px;
	align-items: start;
}

.chosen nav {
	grid-template-columns: minmax(0, 1fr);
	gap: 0;
}

.chosen nav a {
	padding: 7px 10px;
	color: var(--text-1);
	background: none;
	border: 0;
	border-radius: 10px;
}

.chosen nav a[aria-current] {
	color: var(--text-0);
	background: var(--surface-2);
}

@media (max-width: 760px) {
	.chosen {
		grid-template-columns: minmax(0, 1fr);
	}

	.chosen nav {
		display: flex;
		overflow-x: auto;
	}

	.chosen nav a {
		flex: none;
		min-height: var(--touch);
	}
}
</style>
