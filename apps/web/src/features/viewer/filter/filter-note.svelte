<script lang="ts">
/** States the filter with which the values beside it are computed, if there is one. */
const { filter }: { filter: string | null } = $props();
</script>

{#if filter !== null}
	<p class="text-caption wrap-anywhere" data-testid="filter-note">
		<span>Filtered:</span> <code>{filter}</code>
	</p>
{/if}
