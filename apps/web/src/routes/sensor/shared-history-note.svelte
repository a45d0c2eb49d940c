<script lang="ts">
import { person } from "../../stores/account/me.svelte.ts";
import { dateTimeText } from "../../text/date-text.ts";
import type { SensorPermissions } from "./edit/sensor-permissions.ts";

const { permissions }: { permissions: SensorPermissions } = $props();

const access = $derived(person.isOperator ? undefined : permissions.access);
</script>

{#await access then known}
	{#if known?.shared_from === null}
		<p data-testid="shared-history">You can see this sensor live. Its history is not shared with you.</p>
	{:else if known?.shared_from !== undefined}
		<p data-testid="shared-history">History is shared from {dateTimeText(known.shared_from)}</p>
	{/if}
{/await}

<style>
p {
	color: var(--text-2);
}
</style>
