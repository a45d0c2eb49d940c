<script lang="ts">
import { person } from "../../stores/account/me.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import EmptyState from "../../ui/empty-state.svelte";
import { pageLoader } from "../pages.ts";
</script>

{#if directory.hidden.length > 0}
	<EmptyState title="All sensors are hidden">
		To show a sensor again, open its settings.
		{#snippet actions()}
			<a class="btn btn-primary" href="/sensors?state=hidden">Show hidden sensors</a>
		{/snippet}
	</EmptyState>
{:else}
	<EmptyState title="No sensors yet">
		{#if person.isOperator}
			To see live signals, start the simulator or connect a device, such as the one you are using now.
		{:else}
			To see live signals, connect a device, such as the one you are using now.
		{/if}
		{#snippet actions()}
			{#if person.isOperator && pageLoader("simulator")}
				<a class="btn btn-primary" href="/simulator">Start the simulator</a>
			{/if}
			<a class="btn" href="/sense">Use this device</a>
			{#if pageLoader("sensors")}
				<a class="btn" href="/sensors?connect">Connect a device</a>
			{/if}
		{/snippet}
	</EmptyState>
{/if}
