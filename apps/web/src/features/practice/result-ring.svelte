<script lang="ts">
import { numberText } from "../../text/number-text.ts";
import type { ProgressMeasure } from "./progress-measures.ts";

interface Props {
	measure: Pick<ProgressMeasure, "digits" | "unit">;
	value: number;
	/** Whether the ring is filled up to the value, which is a percentage. */
	isFilled: boolean;
}

/** A main result inside a ring. */
const { measure, value, isFilled }: Props = $props();
</script>

<div class="relative grid size-22 flex-none place-content-center text-center leading-none">
	<svg class="absolute inset-0 -rotate-90 fill-none stroke-[3.5]" viewBox="0 0 40 40" aria-hidden="true">
		<circle class="stroke-surface-3" cx="20" cy="20" r="18" />
		{#if isFilled}
			<circle
				class="stroke-(--accent)"
				cx="20"
				cy="20"
				r="18"
				pathLength="100"
				stroke-linecap="round"
				stroke-dasharray="{value} 100"
			/>
		{/if}
	</svg>
	<b class="text-[28px] font-heading">{numberText(value, measure.digits)}</b>
	<span class="text-caption">{measure.unit}</span>
</div>
