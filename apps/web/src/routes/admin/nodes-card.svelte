<script lang="ts">
import type { ClusterNode } from "@sensocto/protocol/schemas";
import { word } from "../../text/word.ts";

interface Props {
	nodes: readonly ClusterNode[];
	/** Id of the node that the other cards show. */
	selected: string | undefined;
	onselect: (node: string) => void;
}

const { nodes, onselect, selected }: Props = $props();
</script>

<section class="card-surface col-span-full" aria-labelledby="nodes-title" data-testid="nodes-card">
	<header>
		<h2 id="nodes-title">Cluster nodes</h2>
	</header>
	<div class="overflow-x-auto">
		<table class="w-full">
			<thead>
				<tr>
					<th scope="col">Node</th>
					<th scope="col">Version</th>
					<th scope="col">Status</th>
					<th scope="col">Load</th>
					<th scope="col">Links to other nodes</th>
					<th scope="col">Connections</th>
					<th scope="col">Sensors</th>
					<th scope="col">Mirrors</th>
					<th scope="col">Rooms</th>
					<th scope="col">Cluster-wide tasks</th>
				</tr>
			</thead>
			<tbody>
				{#each nodes as { address, id, status, version } (id)}
					<tr data-testid="node">
						<th scope="row">
							<button
								type="button"
								class="btn btn-sm"
								class:btn-primary={id === selected}
								aria-pressed={id === selected}
								disabled={status === null}
								onclick={() => onselect(id)}
							>
								{address}
							</button>
						</th>
						<td>{version}</td>
						{#if status === null}
							<td class="problem" colspan="8">Unreachable</td>
						{:else}
							{#if status.nats_problem !== null}
								<td class="problem" title={status.nats_problem}>NATS is unreachable</td>
							{:else if status.draining}
								<td>Shutting down</td>
							{:else}
								<td>Running</td>
							{/if}
							<td>{word(status.load)} · {Math.round(status.pressure * 100)} %</td>
							<td class:problem={status.links.length < nodes.length - 1}>
								{status.links.length}
								/ {nodes.length - 1}
							</td>
							<td>{status.connections}</td>
							<td>{status.sensors}</td>
							<td>{status.mirrors}</td>
							<td>{status.rooms}</td>
							<td class="tasks">{status.singletons.join(", ")}</td>
						{/if}
					</tr>
				{/each}
			</tbody>
		</table>
	</div>
	<p class="note">The cards below show the selected node.</p>
</section>

<style>
th,
td {
	padding: 4px 14px 4px 0;
	text-align: left;
	white-space: nowrap;
}
thead th {
	color: var(--text-2);
	font-size: 12.5px;
	font-weight: 500;
}
.tasks {
	min-width: 12em;
	white-space: normal;
}
.problem {
	color: var(--warn);
}
</style>
