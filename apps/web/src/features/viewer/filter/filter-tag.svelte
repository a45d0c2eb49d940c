<script lang="ts">
import Funnel from "@lucide/svelte/icons/funnel";
import X from "@lucide/svelte/icons/x";
import type { ViewerSignal } from "../view/viewer-signals.ts";

/** Marks a filtered lane. */
interface Props {
	signal: ViewerSignal;
	isWall: boolean;
	edit: () => void;
	remove: () => void;
}

const { signal, isWall, edit, remove }: Props = $props();
</script>

<span class="flex items-center text-xs text-link" title={signal.filter} data-testid="lane-filtered">
	<button type="button" class="hstack gap-1" disabled={isWall} onclick={edit}>
		<Funnel size={12} aria-hidden="true" />Filtered
	</button>
	{#if !isWall}
		<button
			type="button"
			class="grid place-items-center w-7"
			aria-label="Remove the filter of {signal.name}"
			onclick={remove}
		>
			<X size={13} aria-hidden="true" />
		</button>
	{/if}
</span>

<style>
/* The buttons are larger than their line, so that a filter does not change the lane's height. */
button {
	position: relative;
	z-index: 1;
	height: 24px;
	margin-block: -4px;
}

button:enabled {
	cursor: pointer;
}

@media (max-width: 760px) {
	span {
		align-self: center;
	}

	button {
		min-width: var(--touch);
		height: var(--touch);
		margin-block: -14px;
	}
}
</style>
