<script lang="ts">
import { canVibrate, type Outputs } from "./outputs.svelte.ts";

const { outputs, hasVolume = false }: { outputs: Outputs; hasVolume?: boolean } = $props();
</script>

<div class="flex flex-wrap gap-x-5 text-soft">
	<label class="hstack gap-2 touch-target"
		><input type="checkbox" class="toggle toggle-sm" bind:checked={outputs.hasSound}>
		Sound</label
	>
	{#if hasVolume}
		<input
			type="range"
			class="touch-target min-w-24 flex-1 accent-primary"
			aria-label="Volume"
			min="0.1"
			max="1"
			step="0.05"
			disabled={!outputs.hasSound}
			bind:value={outputs.volume}
		>
	{/if}
	{#if canVibrate}
		<label class="hstack gap-2 touch-target"
			><input type="checkbox" class="toggle toggle-sm" bind:checked={outputs.hasVibration}>
			Vibration</label
		>
	{/if}
</div>
