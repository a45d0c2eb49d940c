<script lang="ts">
import { significantText } from "../../text/number-text.ts";
import type { ValueRange } from "../trend/data/settled-range.ts";
import type { AlarmLine } from "./reading.ts";

/** Describes the scale of a gauge or a bar to a screen reader. */
const { scale, alarms }: { scale: ValueRange; alarms: readonly AlarmLine[] } = $props();
</script>

<p class="hint">
	<span>Scale from {significantText(scale[0])} to {significantText(scale[1])}.</span>
	{#each alarms as { side, value }, index (index)}
		{#if side === "above"}
			<span>Alarm above {significantText(value)}.</span>
		{:else}
			<span>Alarm below {significantText(value)}.</span>
		{/if}
	{/each}
</p>
