<script lang="ts">
/** Reports the last action of an `Attempt`, and offers to undo it. */
const { offer }: { offer: { text: string; run: () => unknown } | undefined } = $props();
</script>

{#if offer}
	<p class="cluster gap-2 wrap-anywhere" role="status">
		<span>{offer.text}</span>
		<button type="button" class="btn" onclick={offer.run}>Undo</button>
	</p>
{/if}
