<script lang="ts">
/** A ring with three parts, of which `level` are filled. Its size and colour follow the text's. */
const { level }: { level: number } = $props();
</script>

<svg viewBox="0 0 40 40" aria-hidden="true">
	{#each [0, 1, 2] as index (index)}
		<circle
			cx="20"
			cy="20"
			r="16"
			pathLength="360"
			transform="rotate({index * 120 - 73} 20 20)"
			class:reached={index < level}
		/>
	{/each}
</svg>

<style>
svg {
	flex: none;
	width: 1.4em;
}

circle {
	fill: none;
	stroke: var(--line);
	stroke-width: 6;
	stroke-dasharray: 86 274;
	stroke-linecap: round;
	transition: stroke 2s;
}

.reached {
	stroke: var(--ok);
}
</style>
