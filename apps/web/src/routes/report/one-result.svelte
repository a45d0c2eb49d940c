<script lang="ts">
import ResultRing from "../../features/practice/result-ring.svelte";
import type { Headline } from "./headline.ts";
import type { Advice } from "./result-advice.ts";

interface Props {
	result: Pick<Headline, "measure" | "title" | "value"> | undefined;
	remark?: string | undefined;
	advice: Advice | undefined;
	testid: string;
}

/** The one result at the end of a practice, or the reason for its absence and a tip. */
const { result, remark, advice, testid }: Props = $props();
</script>

<section class="card-surface vstack gap-2 p-4" aria-label="Result" data-testid={testid}>
	{#if result}
		{@const { measure, title, value } = result}
		<div class="hstack gap-4">
			<ResultRing {measure} {value} isFilled={measure.key === "coherence" && advice === undefined} />
			<div class="min-w-0">
				<h3 class="text-xl font-heading wrap-anywhere">{title}</h3>
				{#if remark}
					<p class="text-soft">{remark}</p>
				{/if}
			</div>
		</div>
	{/if}
	{#if advice}
		<p class="text-soft" class:text-center={!result}>{[advice.reason, advice.tip].join(" ")}</p>
	{/if}
</section>
