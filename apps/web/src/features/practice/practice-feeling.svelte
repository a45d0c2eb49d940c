<script lang="ts">
import type { Feeling } from "@sensocto/protocol/schemas";
import { outbox } from "../outbox/outbox.svelte.ts";
import FeelingScale from "./feeling-scale.svelte";
import { feelingText } from "./feeling-text.ts";

/** How a person felt before and after a practice. It asks on the device on which the practice has just ended. */
const { id, reported }: { id: string; reported?: Feeling | undefined } = $props();

const own = $derived(outbox.all?.find((practice) => practice.id === id));
const isAsking = $derived(own !== undefined && outbox.core.isRecent(own));
const { after, before }: Feeling = $derived(own?.feeling ?? reported ?? {});
</script>

{#if isAsking || before || after}
	<section class="card-surface vstack gap-1 px-4 py-2" aria-label="Feeling" data-testid="report-feeling">
		{#if isAsking}
			<FeelingScale value={after} onchoice={(value) => outbox.setFeelingAfter(id, value)} />
		{/if}
		<p class="cluster gap-x-4 text-sm text-soft empty:hidden" role="status">
			{#if before}
				<span>Feeling before: <b class="font-semibold text-strong">{feelingText(before)}</b></span>
			{/if}
			{#if after}
				<span>Feeling after: <b class="font-semibold text-strong">{feelingText(after)}</b></span>
			{/if}
		</p>
	</section>
{/if}
