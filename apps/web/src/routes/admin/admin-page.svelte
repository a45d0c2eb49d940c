<script lang="ts">
import { adminApi } from "../../api/admin-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { router } from "../../stores/navigation/router.svelte.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import AttentionCard from "./attention-card.svelte";
import BackupsCard from "./backups-card.svelte";
import BreakersCard from "./breakers-card.svelte";
import BudgetCard from "./budget-card.svelte";
import ChecksCard from "./checks-card.svelte";
import { DashboardState } from "./dashboard-state.svelte.ts";
import EventsCard from "./events-card.svelte";
import FeaturesCard from "./features-card.svelte";
import JobsCard from "./jobs-card.svelte";
import LoadCard from "./load-card.svelte";
import ModulesCard from "./modules-card.svelte";
import NodesCard from "./nodes-card.svelte";
import ThroughputCard from "./throughput-card.svelte";
import TreeCard from "./tree-card.svelte";
import UpgradeCard from "./upgrade-card.svelte";

const board = new DashboardState();
$effect(() => board.watch());

const overview = $derived(board.overview);
const isUsed = $derived(overview?.modules.find(({ module }) => module === "ResourceArbiter")?.mode === "on");
const sub = $derived(
	overview === undefined ? "" : `${overview.sensors.online} of ${overview.sensors.known} sensors online`,
);

const attempt = new Attempt();
const change = (work: () => Promise<unknown>) => attempt.run(() => work().then(() => board.refresh()));

async function crash(workerId: string): Promise<void> {
	await adminApi.crashWorker(workerId, board.node);
	await board.refresh();
}

function showLinkedCard(): void {
	router.arrivals;
	document.getElementById(location.hash.slice(1))?.scrollIntoView({ block: "center" });
}
</script>

<PageHeader title="Operations" {sub}>
	<a class="btn btn-sm" href="/iroh-gossip">Other servers</a>
	<a class="btn btn-sm" href="/admin/resources">Tables</a>
</PageHeader>

{#if overview === undefined}
	{#if board.error}
		<EmptyState title="Could not load the server status">
			<span role="alert">{board.error.message}</span>
			{#snippet actions()}
				<button type="button" class="btn btn-primary" onclick={() => board.refresh()}>Try again</button>
			{/snippet}
		</EmptyState>
	{:else}
		<Loading class="page">Loading server status …</Loading>
	{/if}
{:else}
	<Problem class="px-5.5 pt-2" message={attempt.problem || board.error?.message} />
	<div class="page cards" {@attach showLinkedCard}>
		<UpgradeCard />
		{#if board.nodes.length > 0}
			<NodesCard nodes={board.nodes} selected={board.node} onselect={(node) => board.show(node)} />
		{/if}
		<TreeCard tree={overview.tree} {crash} />
		<div class="column vstack gap-3.5">
			{#if overview.checks}
				<ChecksCard checks={overview.checks} />
			{/if}
			{#if overview.load}
				<LoadCard
					load={overview.load}
					setPoint={overview.budget?.set_point ?? null}
					course={board.course}
					oninject={(label) => change(() => adminApi.setLoad(label, board.node))}
				/>
			{/if}
			{#if overview.budget}
				<BudgetCard
					budget={overview.budget}
					day={overview.day}
					outcome={overview.outcome}
					used={isUsed}
					label={overview.load?.label ?? "normal"}
				/>
			{/if}
			<ThroughputCard {overview} rates={board.rates} />
			<FeaturesCard features={overview.features} />
			{#if overview.breakers.length > 0}
				<BreakersCard breakers={overview.breakers} />
			{/if}
			<EventsCard wires={overview.wires} />
		</div>
		<div class="column vstack gap-3.5">
			<AttentionCard {overview} />
			<ModulesCard
				modules={overview.modules}
				onmode={(module, mode) => change(() => adminApi.setMode(module, mode))}
			/>
			<BackupsCard />
			<JobsCard jobs={overview.jobs} now={overview.at} />
		</div>
	</div>
{/if}

<style>
.cards {
	display: grid;
	grid-template-columns: repeat(2, minmax(0, 1fr));
	align-items: start;
	gap: 14px;
}

.cards :global(section) {
	display: flex;
	flex-direction: column;
	gap: 10px;
	padding: 14px 16px;
	min-width: 0;
}

.cards :global(section > header) {
	display: flex;
	align-items: center;
	justify-content: space-between;
	gap: 10px;
}

.cards :global(.note) {
	color: var(--text-2);
	font-size: 12.5px;
}

@media (max-width: 1080px) {
	.cards {
		grid-template-columns: minmax(0, 1fr);
	}

	/* In the single-column layout, the expert card comes last. */
	.column {
		display: contents;
	}

	.cards :global([data-testid="wires-card"]) {
		order: 1;
	}
}
</style>
