<script lang="ts">
import { weekdayText } from "../../text/date-text.ts";
import type { PracticeDay } from "./practice-week.ts";

/** The user's last seven days as dots, which are filled on the days with practice. */
const { days }: { days: readonly PracticeDay[] } = $props();

const practised = $derived(days.filter(({ hasPractice }) => hasPractice).map(({ at }) => weekdayText(at)));
</script>

<div
	class="flex justify-between gap-1"
	role="img"
	aria-label={practised.length === 0
		? "No practice in the last 7 days"
		: `Practised in the last 7 days: ${practised.join(", ")}`}
>
	{#each days as { at, hasPractice } (at)}
		<span class:practised={hasPractice}>{weekdayText(at).slice(0, 2)}</span>
	{/each}
</div>

<style>
span {
	display: grid;
	flex: 0 1 36px;
	place-items: center;
	aspect-ratio: 1;
	color: var(--text-2);
	font-size: 12px;
	border: 2px solid var(--line);
	border-radius: 50%;
}

/* Today. */
span:last-child {
	font-weight: 650;
	border-color: var(--accent);
}

.practised {
	color: var(--accent-ink);
	background: var(--accent);
	border-color: var(--accent);
	forced-color-adjust: none;
}
</style>
