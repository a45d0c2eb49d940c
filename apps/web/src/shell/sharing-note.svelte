<script lang="ts">
import { privacy } from "../features/privacy/privacy.svelte.ts";
import { session } from "../stores/session.svelte.ts";
import { sharingNow } from "../stores/sharing-now.svelte.ts";
import { numberText } from "../text/number-text.ts";
import { awakeScreen } from "../ui/awake-screen.ts";
</script>

{#if sharingNow.stop}
	<div
		class="note page-banner"
		class:redundant={privacy.recorded.length > 0 && !session.announced}
		role="status"
		data-testid="sharing-note"
	>
		{#if session.announced}
			<span class="flex-1">No connection: {numberText(sharingNow.pending, 0)} samples queued</span>
		{:else}
			<span class="flex-1">This device is <a href="/sense">sharing its signals</a>.</span>
		{/if}
		{#if awakeScreen.problem}
			<small class="phone:order-last phone:basis-full phone:pb-1">{awakeScreen.problem}</small>
		{/if}
		<button type="button" class="btn btn-sm phone:min-w-16" onclick={sharingNow.stop}>Stop</button>
	</div>
{/if}

<style>
a {
	color: var(--accent-text);
	text-decoration: underline;
	/* Enlarges the touch target without changing the line height. */
	padding-block: 14px;
}

@media (max-width: 760px) {
	.note {
		padding: 0 14px;
	}

	/* The recording notice also stops the sharing, and phones have no space for both. */
	.redundant {
		display: none;
	}
}
</style>
