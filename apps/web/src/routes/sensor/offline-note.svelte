<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { momentText } from "../../charts/trend/time-text.ts";
import type { TrendAxis } from "../../charts/trend/trend-axis.svelte.ts";
import { unconfirmedMs } from "../../stores/clock/sensor-clock.ts";
import { session } from "../../stores/session.svelte.ts";

const { sensor, axis }: { sensor: SensorSummary; axis: TrendAxis } = $props();

const seen = $derived(sensor.last_seen_at);
</script>

{#if sensor.status !== "online" && seen !== null && axis.live}
	<p
		class="card-surface note cluster justify-between gap-y-2.5 gap-x-5 px-4 py-2.5 mb-3.5 text-soft"
		role="status"
	>
		<span>
			{#if sensor.only_past}
				Sharing stopped at {momentText(seen, session.serverNow())}. You can still read the times that were
				shared.
			{:else}
				Not connected. The last sample arrived at {momentText(seen, session.serverNow())}. Stored data is
				still available.
			{/if}
		</span>
		{#if sensor.attributes.length > 0}
			<button
				type="button"
				class="btn"
				data-testid="show-last"
				onclick={() => axis.pan(seen - unconfirmedMs(sensor) + axis.windowMs * 0.1 - axis.span().toMs)}
			>
				Show the last samples
			</button>
		{/if}
	</p>
{/if}
