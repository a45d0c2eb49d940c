<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { formulaApi, type SavedFormula } from "../../api/formula-api.ts";
import FormulaList from "../../features/formulas/formula-list.svelte";
import PageHeader from "../../features/page-header/page-header.svelte";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";

const attempt = new Attempt();
let formulas = $state.raw<readonly SavedFormula[]>();

async function reload(): Promise<void> {
	formulas = await formulaApi.list();
}
void attempt.load(reload);
</script>

<PageHeader title="Formulas">
	{#if formulas?.length}
		<a class="btn btn-sm btn-primary" href="/formulas/new">New formula</a>
	{/if}
</PageHeader>

<div class="page">
	{#if formulas === undefined}
		<Loading problem={attempt.problem} />
	{:else if formulas.length > 0}
		<div class="card-surface max-w-200 px-4 py-1"><FormulaList {formulas} {reload} /></div>
	{:else}
		<EmptyState title="No formulas yet">
			Compute a signal from others, such as a dew point or a band power. It has its whole past immediately,
			and can have alarms.
			{#snippet actions()}
				<a class="btn btn-primary" href="/formulas/new">New formula</a>
			{/snippet}
		</EmptyState>
	{/if}
</div>
