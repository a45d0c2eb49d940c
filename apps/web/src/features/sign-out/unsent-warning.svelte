<script lang="ts">
import { outbox } from "../outbox/outbox.svelte.ts";

/** Warns that signing out deletes the practice that the server does not have yet. */
const count = $derived(outbox.unsent.length);
</script>

{#if count > 0}
	<p class="text-sm font-semibold" role="alert" data-testid="unsent-warning">
		{count === 1
			? "1 practice on this device has not been sent, and will be deleted."
			: `${count} practices on this device have not been sent, and will be deleted.`}
	</p>
{/if}
