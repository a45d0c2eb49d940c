<script lang="ts">
import Square from "@lucide/svelte/icons/square";
import { deviceSensor } from "../../features/sensing/device-sensor.svelte.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { session } from "../../stores/session.svelte.ts";
import { numberText } from "../../text/number-text.ts";
import { sizeText } from "../../text/size-text.ts";

const ATTENTION_LABELS = {
	high: "being viewed in detail",
	medium: "being viewed",
	low: "not being viewed",
	none: "not being viewed",
} as const;

const stats = $derived(deviceSensor.stats);
</script>

{#if deviceSensor.isSharing}
	<section class="hstack" aria-label="Sharing" data-testid="sharing">
		<div class="flex-1 min-w-0">
			<a class="block truncate" href={sensorHref(deviceSensor.sensorId)}><b>{deviceSensor.name}</b></a>
			<small class="block text-sm text-soft" role="status">
				{#if deviceSensor.problem}
					<span class="problem text-crit">{deviceSensor.problem}</span>
				{:else if session.announced}
					<span class="text-warn">No connection: {numberText(stats?.pending ?? 0, 0)} samples queued</span>
				{:else if stats === undefined}
					Going live …
				{:else}
					Live, {ATTENTION_LABELS[stats.attention]} · {sizeText(stats.sentBytes)}
				{/if}
			</small>
		</div>
		<button type="button" class="btn btn-primary" data-testid="stop-all" onclick={() => deviceSensor.stop()}>
			<Square size={14} fill="currentColor" aria-hidden="true" />Stop
		</button>
	</section>
{/if}

<style>
section {
	position: sticky;
	bottom: 14px;
	z-index: 10;
	gap: 12px;
	padding: 10px 10px 10px 16px;
	background: var(--surface-2);
	border: 1px solid var(--accent);
	border-radius: 18px;
	box-shadow: 0 6px 24px rgb(0 0 0 / 0.35);
}

.btn {
	min-height: 48px;
	min-width: 88px;
}

@media (max-width: 760px) {
	section {
		bottom: calc(72px + env(safe-area-inset-bottom));
	}
}
</style>
