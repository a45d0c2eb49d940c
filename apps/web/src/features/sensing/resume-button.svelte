<script lang="ts">
import type { SourceView } from "./sensing.ts";

/** Reopens the camera of a suspended source. Browsers can require a tap for that. */
const { view, onclick }: { view: SourceView; onclick: () => void } = $props();
</script>

{#if view.isSuspended}
	{@const isEnded = view.reason === "ended"}
	<button
		type="button"
		class={["btn", isEnded ? "btn-sm" : "btn-primary"]}
		data-testid="resume-source"
		{onclick}
	>
		{isEnded ? "Measure again" : "Tap to resume"}
	</button>
{/if}
