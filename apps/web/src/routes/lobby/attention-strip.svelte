<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { isRecording } from "../../charts/trend/data/is-recording.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { delivery } from "../../stores/streams/delivery.svelte.ts";
import { concerns } from "../../tiles/attention-list.ts";
import DeliveryBadge from "./delivery-badge.svelte";

const { sensors }: { sensors: readonly SensorSummary[] } = $props();

const found = $derived.by(() => {
	// Recompute only every two seconds.
	void slow;
	return concerns(
		sensors.filter((sensor) => !isRecording(sensor)),
		session.serverNow(),
		delivery.directoryDelayMs,
	);
});
const slow = $derived(Math.floor(pulse.tick / 8));
const first = $derived(found[0]);
</script>

<div class="strip cluster gap-2.5 px-5.5 pt-3 pb-0 phone:px-3.5 phone:pt-2">
	{#if first}
		<a
			class="pill min-w-0 max-w-full phone:touch-target"
			href={found.length === 1 ? sensorHref(first.sensorId) : "/"}
			data-testid="needs-attention"
		>
			<span class="warn text-warn" aria-hidden="true">▲</span>
			<span class="truncate">
				{found.length === 1 ? "1 needs attention" : `${found.length} need attention`}<span class="which"
					>: {found.length === 1 ? first.text : `${first.text} and ${found.length - 1} more`}</span
				>
			</span>
		</a>
	{/if}
	<DeliveryBadge />
</div>

<style>
a.pill:hover {
	color: var(--text-0);
}

@media (max-width: 760px) {
	/* Hide the details. They are one tap away. */
	.which {
		display: none;
	}
}
</style>
