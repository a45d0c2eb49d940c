<script lang="ts">
import type { SavedFormula } from "../../api/formula-api.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import DeleteFormula from "./delete-formula.svelte";
import { statusText } from "./formula-text.ts";

const { formulas, reload }: { formulas: readonly SavedFormula[]; reload: () => Promise<void> } = $props();
</script>

<ul class="vstack divide-y divide-line" data-testid="formulas">
	{#each formulas as formula (formula.id)}
		{@const problem = statusText(formula)}
		<li class="hstack gap-2 py-2.5">
			<div class="vstack flex-1 min-w-0 gap-0.5 wrap-anywhere">
				<div>
					<a class="font-semibold text-link underline" href={sensorHref(formula.sensor_id)}>{formula.name}</a>
					<span class="text-muted">{formula.unit}</span>
				</div>
				<code class="line-clamp-2 text-sm text-soft">{formula.expression}</code>
				{#if problem}
					<div class="text-sm text-warn">{problem}</div>
				{/if}
			</div>
			<a class="btn btn-sm" href="/formulas/{formula.id}" aria-label="Edit {formula.name}">Edit</a>
			<DeleteFormula id={formula.id} name={formula.name} deleted={reload} />
		</li>
	{/each}
</ul>
