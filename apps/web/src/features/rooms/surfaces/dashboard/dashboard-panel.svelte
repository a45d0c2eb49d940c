<script lang="ts">
import { Attempt } from "../../../../api/attempt.svelte.ts";
import { viewApi } from "../../../../api/view-api.ts";
import { changes } from "../../../../stores/changes.svelte.ts";
import { word } from "../../../../text/word.ts";
import Loading from "../../../../ui/loading.svelte";
import Problem from "../../../../ui/problem.svelte";
import { savedViews } from "../../../viewer/saved/saved-views.svelte.ts";
import type { SurfaceProps } from "../surface.ts";
import DashboardLanes from "./dashboard-lanes.svelte";

const { live }: Pick<SurfaceProps, "live"> = $props();

const attempt = new Attempt();

const { dashboard, mayChange } = $derived(live);
const own = $derived(savedViews.all.filter(({ id }) => id !== undefined));
const isOwn = $derived(own.some(({ id }) => id === dashboard?.id));

$effect(() => {
	if (mayChange) void savedViews.refresh();
});

function choose(viewId: string): Promise<void> {
	const roomId = live.room!.id;
	const work = async (): Promise<void> => {
		await (viewId === "" ? viewApi.hideInRoom(roomId) : viewApi.showInRoom(roomId, viewId));
		changes.rooms.report(roomId);
	};
	return attempt.run(work, { previous: dashboard?.id ?? "" });
}
</script>

<section class="vstack min-w-0 content-start gap-2" aria-label="Dashboard">
	<div class="cluster justify-between gap-2">
		<h2 class="wrap-anywhere">{dashboard?.name ?? word("Dashboard")}</h2>
		{#if mayChange && dashboard !== undefined}
			<div class="cluster gap-2" data-tools>
				{#if own.length > 0 || dashboard}
					<select
						class="select select-sm w-52 phone:touch-target"
						aria-label="View to show"
						value={dashboard?.id ?? ""}
						onchange={({ currentTarget }) => choose(currentTarget.value)}
					>
						<option value="">No view</option>
						{#if dashboard && !isOwn}
							<option value={dashboard.id}>Another host's view</option>
						{/if}
						{#each own as { id, name } (id)}
							<option value={id}>{name}</option>
						{/each}
					</select>
				{/if}
				{#if isOwn}
					<a class="btn btn-sm phone:touch-target" href="/views/{dashboard?.id}">Edit</a>
				{:else if !savedViews.isLocal}
					<a class="btn btn-sm phone:touch-target" href="/views/new">New dashboard</a>
				{/if}
			</div>
		{/if}
	</div>
	<Problem message={attempt.problem} />
	{#if dashboard === undefined}
		<Loading />
	{:else if dashboard === null}
		<p class="text-soft">A host can show one of their saved views here.</p>
	{:else}
		{#if dashboard.lanes.length > 0}
			<DashboardLanes view={dashboard} />
		{/if}
		{#if dashboard.name === null}
			<p class="text-sm text-soft">Signals that are not shared with you are left out.</p>
		{:else if isOwn}
			<p class="text-sm text-soft" data-tools>
				Members see only the signals that are shared with them, and no formulas.
			</p>
		{/if}
	{/if}
</section>
