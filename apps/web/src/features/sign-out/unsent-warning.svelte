<script lang="ts">
import { unsentText } from "./unsent-text.ts";

const text = $derived(unsentText());
</script>

{#if text}
	<p class="text-sm font-semibold" role="alert" data-testid="unsent-warning">{text}</p>
{/if}
