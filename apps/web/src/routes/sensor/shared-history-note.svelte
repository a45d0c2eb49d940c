<script lang="ts">
import { person } from "../../stores/account/me.svelte.ts";
import { reader } from "../../text/reader.ts";
import type { SensorPermissions } from "./edit/sensor-permissions.ts";

const { permissions }: { permissions: SensorPermissions } = $props();

const access = $derived(person.isOperator ? undefined : permissions.access);
const timeText = (ms: number): string =>
	new Date(ms).toLocaleString(reader().locale, { dateStyle: "medium", timeStyle: "short" });
</script>

{#await access then known}
	{#if known?.shared_from === null}
		<p data-testid="shared-history">You can see this sensor live. Its history is not shared with you.</p>
	{:else if known?.shared_from !== undefined}
		<p data-testid="shared-history">History is shared from {timeText(known.shared_from)}</p>
	{/if}
{/await}

<style>
p {
	color: var(--text-2);
}
</style>
