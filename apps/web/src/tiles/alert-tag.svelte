<script lang="ts">
import Activity from "@lucide/svelte/icons/activity";
import { alertText } from "../stores/alerts/alert-text.ts";
import { alerts } from "../stores/alerts/alerts.svelte.ts";
import { pulse } from "../stores/pulse.svelte.ts";

interface Props {
	sensorId: string;
	/** Only alerts about this attribute. */
	attributeId?: string;
}

const { sensorId, attributeId }: Props = $props();

const slow = $derived(Math.floor(pulse.tick / 4));
const alert = $derived.by(() => {
	void slow;
	return alerts.held(sensorId, attributeId);
});
</script>

{#if alert}
	{@const words = alertText(alert)}
	<span class="tag inline-flex items-center gap-0.75 text-link" title={words} data-testid="alert-tag">
		<Activity size={14} aria-hidden="true" />unusual<span class="hint">: {words}</span>
	</span>
{/if}
