<script lang="ts">
import { session } from "../../stores/session.svelte.ts";
import { numberText } from "../../text/number-text.ts";
import { tabBoard } from "./tab-board.svelte.ts";

const board = $derived(tabBoard.connection);
const isSending = $derived(board?.state === "open" && board.refusal === "");
</script>

{#if board}
	<div class="page-banner phone:px-3.5 phone:py-0" role="status" data-testid="board-note">
		{#if session.announced}
			<span class="flex-1">No connection: {numberText(board.pendingSamples, 0)} samples queued</span>
		{:else if isSending}
			<span class="flex-1">This browser is <a href="/board">sending a board's signals</a>.</span>
		{:else}
			<span class="flex-1">This browser is <a href="/board">waiting for a board</a>.</span>
		{/if}
		<button type="button" class="btn btn-sm phone:min-w-16" onclick={tabBoard.stop}>Stop</button>
	</div>
{/if}

<style>
a {
	color: var(--accent-text);
	text-decoration: underline;
	/* Enlarges the touch target without changing the line height. */
	padding-block: 14px;
}
</style>
