<script lang="ts">
import { dateTimeText } from "../../text/date-text.ts";
import { outbox } from "../outbox/outbox.svelte.ts";

/** Lists the practice that the server does not have yet. */
const running = $derived(outbox.unsent.find(({ state }) => state.kind === "running"));
const waiting = $derived(outbox.unsent.filter((practice) => practice !== running).reverse());
const hasRefused = $derived(waiting.some(({ state }) => state.kind === "refused"));
let isOpen = $derived(hasRefused);
</script>

{#if running}
	<a class="btn h-12" href="/practice">Continue the unfinished practice</a>
{/if}
{#if waiting.length > 0}
	<details class="text-sm" bind:open={isOpen} data-testid="waiting-practice">
		<summary class="touch-target cursor-pointer content-center text-soft">
			{waiting.length === 1
				? "1 practice is waiting to be sent"
				: `${waiting.length} practices are waiting to be sent`}
		</summary>
		<ul>
			{#each waiting as { id, start, state, trueStart } (id)}
				<li class="hstack justify-between gap-2">
					<a class="grid touch-target items-center text-link" href="/practice/{id}">
						{dateTimeText(trueStart?.fromMs ?? start.wallMs)}
					</a>
					{#if state.kind === "refused"}
						<span class="text-warn">Not accepted</span>
					{/if}
				</li>
			{/each}
		</ul>
	</details>
{/if}
