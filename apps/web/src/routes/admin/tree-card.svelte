<script lang="ts">
import type { DashboardNode } from "@sensocto/protocol";
import { untrack } from "svelte";
import { counted } from "../../text/counted.ts";
import TreeBranch from "./tree-branch.svelte";
import WorkerDetails from "./worker-details.svelte";

const { tree, crash }: { tree: DashboardNode; crash: (workerId: string) => Promise<void> } = $props();

let path = $state.raw<readonly string[]>(untrack(() => firstCrashable(tree)) ?? []);
const supervisor = $derived(path.slice(0, -1).reduce(childOf, tree));
const worker = $derived(childOf(supervisor, path.at(-1)!));

function firstCrashable({ children = [] }: DashboardNode): string[] | undefined {
	return children.flatMap((layer) =>
		(layer.children ?? []).filter(({ can_crash }) => can_crash).map(({ id }) => [layer.id, id]),
	)[0];
}

function childOf(node: DashboardNode | undefined, id: string): DashboardNode | undefined {
	return node?.children?.find((child) => child.id === id);
}

function restarts(node: DashboardNode): number {
	return node.restarts + (node.children ?? []).reduce((sum, child) => sum + restarts(child), 0);
}

const total = $derived(restarts(tree));
</script>

<section class="card-surface col-span-full" aria-labelledby="tree-title" data-testid="tree-card">
	<header>
		<h2 id="tree-title">Supervision tree</h2>
		<span class="tag">{total === 0 ? "no restarts" : counted(total, "restart")}</span>
	</header>
	<div class="grid grid-cols-1 items-start gap-3.5 min-[1081px]:grid-cols-[minmax(0,1fr)_340px]">
		<ul class="max-h-104 overflow-auto phone:max-h-72">
			<TreeBranch node={tree} path={[]} selected={worker} onselect={(selected) => (path = selected)} />
		</ul>
		{#if supervisor && worker}
			{#key path}
				<WorkerDetails {supervisor} {worker} {crash} />
			{/key}
		{/if}
	</div>
	<p class="note">
		A failed worker is restarted, either alone (one_for_one) or with all workers started after it
		(rest_for_one).
	</p>
</section>
