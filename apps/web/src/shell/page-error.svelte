<script lang="ts">
import PageHeader from "../features/page-header/page-header.svelte";
import EmptyState from "../ui/empty-state.svelte";

const { error, reset }: { error: unknown; reset?: () => void } = $props();

const message = $derived(error instanceof Error ? error.message : String(error));
</script>

<PageHeader title="Something went wrong" />
<EmptyState title="This page stopped with an error">
	<span role="alert">Try again, or reload the page. If the error returns, report these details:</span>
	<samp class="mt-2 block text-xs wrap-anywhere" lang="en">{message}</samp>
	{#snippet actions()}
		{#if reset}
			<button type="button" class="btn btn-primary" onclick={reset}>Try again</button>
		{/if}
		<button type="button" class="btn" onclick={() => location.reload()}>Reload</button>
	{/snippet}
</EmptyState>
