<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { translateError } from "../../api/error-text.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { agoText } from "../../text/ago-text.ts";
import { roundedText } from "../../text/number-text.ts";
import { recentRefusal, sharedSensorWarning } from "./device-warnings.ts";

const { sensor }: { sensor: SensorSummary } = $props();

const now = $derived(pulse.poll(() => session.serverNow()));
const refusal = $derived(recentRefusal(sensor, now));
const shared = $derived(sharedSensorWarning(sensor));
</script>

{#if refusal}
	<p class="card-surface" role="status" data-testid="refusal">
		<b>Data from this sensor was rejected</b>, {agoText(now - refusal.at)}: {translateError(refusal.message)}
	</p>
{/if}
{#if sensor.dropped}
	<p class="card-surface" data-testid="dropped">
		<b>Samples dropped by the device: {roundedText(sensor.dropped.samples)}</b>
		({agoText(now - sensor.dropped.at)}).
		<span>It could not buffer them all while it was offline or the server was busy.</span>
	</p>
{/if}
{#if shared}
	<p class="card-surface" role="status" data-testid="shared"><b>{shared.what}</b> {shared.advice}</p>
{/if}

<style>
p {
	padding: 10px 16px;
	margin-bottom: 14px;
	border-color: var(--warn);
	color: var(--text-1);
	overflow-wrap: anywhere;
}

b {
	color: var(--text-0);
	font-weight: 600;
}
</style>
