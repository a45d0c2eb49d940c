<script lang="ts">
import Gauge from "@lucide/svelte/icons/gauge";
import { pins } from "../stores/attention/pins.svelte.ts";

interface Props {
	sensorId: string;
	/** The sensor's display name. */
	name: string;
	/** Whether to show only the icon, to save space. */
	compact?: boolean;
}

const { sensorId, name, compact = false }: Props = $props();

const pinned = $derived(pins.has(sensorId));
</script>

<button
	type="button"
	class={compact ? "pin tile-tool" : "btn btn-sm pin"}
	aria-pressed={pinned}
	aria-label="Full rate for {name}"
	title={pinned
		? "The device sends at full rate, even while this tab is hidden"
		: "Make the device send at full rate, even while this tab is hidden"}
	data-testid="pin"
	onclick={() => pins.toggle(sensorId)}
>
	<Gauge size={compact ? 14 : 16} strokeWidth={pinned ? 3 : 2} aria-hidden="true" />
	{#if !compact}
		<span>Full rate</span>
	{/if}
</button>

<style>
.pin[aria-pressed="true"] {
	color: var(--accent-text);
	border-color: var(--accent);
}

@media (pointer: coarse), (max-width: 760px) {
	.pin {
		min-height: var(--touch);
	}
}
</style>
