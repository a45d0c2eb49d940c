<script lang="ts">
import type { DashboardNode } from "@sensocto/protocol";
import { startsOpen } from "../../ui/starts-open.ts";
import TreeBranch from "./tree-branch.svelte";

interface Props {
	node: DashboardNode;
	/** The IDs from below the root down to this node. */
	path: readonly string[];
	selected: DashboardNode | undefined;
	onselect: (path: readonly string[]) => void;
}

const { node, path, selected, onselect }: Props = $props();

const hasCrashable = $derived(node.children?.some(({ can_crash }) => can_crash) === true);
</script>

{#snippet line()}
	<span class="dot size-2 rounded-full bg-crit" class:up={node.state === "up"} aria-hidden="true"></span>
	<span class="name">{node.id}</span>
	{#if node.strategy}
		<small class="text-caption">{node.strategy}</small>
	{/if}
	{#if node.state !== "up"}
		<span class="text-warn">{node.state}</span>
	{/if}
	{#if node.restarts > 0}
		<span class="text-warn">restarted {node.restarts}×</span>
	{/if}
	{#if node.mailbox}
		<small class="text-caption">{node.mailbox} waiting</small>
	{/if}
	{#if node.last_error}
		<small class="max-w-[40ch] overflow-hidden text-caption text-ellipsis">{node.last_error}</small>
	{/if}
{/snippet}

<li class:w-full={node.children?.length}>
	{#if node.children && node.children.length > 0}
		<details {@attach startsOpen(() => path.length === 0 || hasCrashable)}>
			<summary>
				{@render line()}
				<small class="text-caption">{node.children.length + (node.more ?? 0)}</small>
			</summary>
			<ul class="flex flex-wrap gap-x-1">
				{#each node.children as child (child.id)}
					<TreeBranch node={child} path={[...path, child.id]} {selected} {onselect} />
				{/each}
				{#if node.more}
					<li class="leaf pl-4.5"><small class="text-caption">and {node.more} more, all running</small></li>
				{/if}
			</ul>
		</details>
	{:else}
		<button
			type="button"
			class="leaf min-w-11 rounded-lg px-2 hover:bg-surface-2 aria-pressed:bg-surface-2 aria-pressed:inset-ring aria-pressed:inset-ring-(--accent)"
			class:font-semibold={node.can_crash}
			class:text-soft={!node.can_crash}
			aria-pressed={node === selected}
			onclick={() => onselect(path)}
		>
			{@render line()}
		</button>
	{/if}
</li>

<style>
ul {
	padding-left: 10px;
	margin-left: 5px;
	border-left: 1px solid var(--line);
}

summary,
.leaf {
	display: flex;
	align-items: center;
	flex-wrap: wrap;
	gap: 0 8px;
	min-height: 28px;
	white-space: nowrap;
}

summary::before {
	content: "▸";
	color: var(--text-2);
	width: 10px;
}

details[open] > summary::before {
	content: "▾";
}

.dot.up {
	background: var(--ok);
}

@media (max-width: 760px) {
	summary,
	.leaf {
		min-height: var(--touch);
	}
}
</style>
