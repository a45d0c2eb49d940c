<script lang="ts">
import { session } from "../../stores/session.svelte.ts";
import EmptyState from "../../ui/empty-state.svelte";
</script>

<EmptyState title="You don't have access">
	{session.refusal}
	{#snippet actions()}
		<button type="button" class="btn btn-primary" onclick={() => session.retry()}>Try again</button>
	{/snippet}
</EmptyState>
