<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { type ResourceDetail, resourceApi, resourceHref } from "../../api/resource-api.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { word } from "../../text/word.ts";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import { cellText, columnTitle } from "./cell-text.ts";
import ResourceCell from "./resource-cell.svelte";
import ResourceForm from "./resource-form.svelte";

const { resource, row }: { resource: string; row: string } = $props();

const attempt = new Attempt();
let detail = $state.raw<ResourceDetail>();

$effect(() => {
	const [table, id] = [resource, row];
	detail = undefined;
	void attempt.load(async () => {
		const answer = await resourceApi.row(table, id);
		if (table === resource && id === row) detail = answer;
	});
});

async function change(values: object): Promise<void> {
	detail = await resourceApi.change(resource, row, values);
}

const remove = () =>
	attempt.run(
		async () => {
			await resourceApi.remove(resource, row);
			router.navigate(resourceHref(resource), { replace: true });
		},
		{
			question: {
				title: `Delete “${detail?.label}”?`,
				loss: "The row is permanently deleted.",
				action: "Delete",
			},
		},
	);
</script>

<Problem message={attempt.problem} />
{#if detail}
	<p class="mb-3"><a href={resourceHref(resource)}>{word(detail.title)}</a> › {detail.label}</p>
	<div class="parts">
		<dl class="card-surface">
			{#each detail.columns as column (column.name)}
				<dt class="text-muted">{columnTitle(column.name)}</dt>
				<dd><ResourceCell {column} value={detail.values[column.name]} labels={detail.labels} /></dd>
			{/each}
		</dl>
		<div class="grid gap-3.5">
			{#if Object.keys(detail.editable).length > 0}
				{#key detail}
					<ResourceForm fields={detail.editable} columns={detail.columns} row={detail} save={change} />
				{/key}
			{/if}
			{#if detail.related.length > 0}
				<section class="card-surface grid gap-2 p-4" aria-label="Related rows">
					<h2>Related rows</h2>
					<ul class="grid gap-2">
						{#each detail.related as { resource: table, title, column, is, count } (`${table} ${column}`)}
							<li>
								<a href={resourceHref(table, { column, is })}>{title}</a>
								<span>{count}</span>
							</li>
						{/each}
					</ul>
				</section>
			{/if}
			<section class="card-surface grid gap-2 p-4" aria-label="Change history">
				<h2>Change history</h2>
				{#if detail.trail.length === 0}
					<p>No changes yet.</p>
				{/if}
				<ul class="grid gap-2">
					{#each detail.trail as { at, actor, action, changes } (at)}
						<li>
							<span>
								{actor}: {action}
								<small class="block flex-none text-muted"
									>{Object.keys(changes).length > 0 ? cellText({ kind: "json" }, changes) : ""}</small
								>
							</span>
							<small class="block flex-none text-muted">{cellText({ kind: "time" }, at)}</small>
						</li>
					{/each}
				</ul>
			</section>
			{#if detail.can_remove}
				<button type="button" class="btn" onclick={remove}>Delete …</button>
			{/if}
		</div>
	</div>
{:else if !attempt.problem}
	<Loading>Loading the row …</Loading>
{/if}

<style>
a {
	color: var(--accent-text);
}

.parts {
	display: grid;
	grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
	gap: 14px;
	align-items: start;
}

dl {
	display: grid;
	grid-template-columns: minmax(90px, auto) minmax(0, 1fr);
	gap: 10px 18px;
	padding: 16px;
	overflow-wrap: anywhere;
}

li {
	display: flex;
	justify-content: space-between;
	gap: 12px;
	overflow-wrap: anywhere;
}

@media (max-width: 1080px) {
	.parts {
		grid-template-columns: minmax(0, 1fr);
	}
}
</style>
