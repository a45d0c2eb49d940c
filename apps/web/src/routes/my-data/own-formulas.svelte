<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { formulaApi, type SavedFormula } from "../../api/formula-api.ts";
import FormulaList from "../../features/formulas/formula-list.svelte";
import SettingsCard from "../../ui/settings-card.svelte";

const attempt = new Attempt();
let formulas = $state.raw<readonly SavedFormula[]>([]);

async function reload(): Promise<void> {
	formulas = await formulaApi.list();
}
void attempt.load(reload);
</script>

{#if formulas.length > 0 || attempt.problem}
	<SettingsCard title="Formulas" problem={attempt.problem}>
		<p>Only you can see your formulas. Their results are never stored.</p>
		<FormulaList {formulas} {reload} />
	</SettingsCard>
{/if}
