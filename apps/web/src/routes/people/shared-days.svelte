<script lang="ts">
import { dayText } from "../../text/date-text.ts";
import type { SharedDay } from "./shared-week.ts";

/** A dot for each day. A paused day is a dash. */
const { days }: { days: readonly SharedDay[] } = $props();
</script>

<span class="hstack h-4 flex-none gap-1" aria-hidden="true">
	{#each days as { at, state } (at)}
		<i class={state} title={dayText(at)}></i>
	{/each}
</span>

<style>
i {
	width: 10px;
	height: 10px;
	border: 1px solid var(--text-2);
	border-radius: 5px;
}

.practised {
	border: 5px solid var(--accent);
}

.paused {
	height: 0;
}
</style>
