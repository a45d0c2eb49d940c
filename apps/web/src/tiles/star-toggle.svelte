<script lang="ts">
import Star from "@lucide/svelte/icons/star";
import { Attempt } from "../api/attempt.svelte.ts";
import { favorites } from "../stores/account/favorites.svelte.ts";
import Problem from "../ui/problem.svelte";

const { sensorId, name }: { sensorId: string; name: string } = $props();

const attempt = new Attempt();
const isStarred = $derived(favorites.has(sensorId));
$effect(() => void favorites.load());
</script>

{#if favorites.areAvailable}
	<button
		type="button"
		class="btn btn-sm btn-ghost star"
		aria-pressed={isStarred}
		aria-label="Favourite: {name}"
		title={isStarred ? "One of your favourites" : "Add to your favourites"}
		data-testid="star"
		onclick={() => attempt.run(() => favorites.toggle(sensorId))}
	>
		<Star size={16} fill={isStarred ? "currentColor" : "none"} aria-hidden="true" />
	</button>
	<Problem message={attempt.problem} class="text-xs" />
{/if}

<style>
.star[aria-pressed="true"] {
	color: var(--accent-text);
}

@media (pointer: coarse), (max-width: 760px) {
	.star {
		min-width: var(--touch);
		min-height: var(--touch);
	}
}
</style>
