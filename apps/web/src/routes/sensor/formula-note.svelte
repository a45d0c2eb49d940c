<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { formulaApi, type SavedFormula } from "../../api/formula-api.ts";
import DeleteFormula from "../../features/formulas/delete-formula.svelte";
import { signalText, statusText } from "../../features/formulas/formula-text.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import Problem from "../../ui/problem.svelte";

const { id, name, status }: { id: string; name: string; status: string | undefined } = $props();

const attempt = new Attempt();
let formula = $state.raw<SavedFormula>();

const problem = $derived(formula && statusText(formula));

$effect(() => {
	// Only the formula names the input that a new status is about.
	void status;
	void attempt.load(async () => {
		formula = await formulaApi.show(id);
	});
});

const leave = (): void => router.navigate("/formulas", { replace: true });
</script>

<section
	class="card-surface cluster justify-between gap-x-5 gap-y-2 px-4 py-2.5"
	aria-label="Formula"
	data-testid="formula-note"
>
	<div class="vstack flex-1 basis-60 gap-1 wrap-anywhere">
		<code class="whitespace-pre-wrap">{formula?.expression}</code>
		<ul class="cluster gap-x-4 text-sm text-soft">
			{#each Object.entries(formula?.inputs ?? {}) as [inputName, input] (inputName)}
				{@const source = directory.get(input.sensor_id)}
				<li>
					<code>{inputName}:</code>
					{#if source}
						<a class="underline" href={sensorHref(input.sensor_id)}>{signalText(input, source)}</a>
					{:else}
						<span>not available</span>
					{/if}
				</li>
			{/each}
		</ul>
		{#if problem}
			<p class="text-warn" role="status">{problem}</p>
		{/if}
		<Problem message={attempt.problem} />
	</div>
	<div class="hstack gap-2">
		<a class="btn btn-sm" href="/formulas/{id}">Edit formula</a>
		<DeleteFormula {id} {name} deleted={leave} />
	</div>
</section>
