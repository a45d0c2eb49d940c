<script lang="ts">
import type { BoardConnection } from "../../features/boards/board-connection.svelte.ts";
import ScrollRegion from "../../ui/scroll-region.svelte";

const { board }: { board: BoardConnection } = $props();

let showsOnlyMessages = $state(false);
/** What the board had printed when the user paused the display. */
let paused = $state.raw<Pick<BoardConnection, "lines" | "messages">>();
let output = $state<HTMLElement>();

const source = $derived(paused ?? board);
const text = $derived(
	(showsOnlyMessages ? source.messages : source.lines).map((line) => line.text).join("\n"),
);

$effect(() => {
	text;
	const region = output?.parentElement;
	if (region) region.scrollTop = region.scrollHeight;
});

function togglePause(): void {
	paused = paused ? undefined : { lines: board.lines, messages: board.messages };
}
</script>

<div class="vstack gap-2 min-[1100px]:order-first">
	<div class="cluster min-h-9 gap-2">
		<h2 class="flex-1">Output</h2>
		<button
			type="button"
			class="chip"
			aria-pressed={showsOnlyMessages}
			onclick={() => (showsOnlyMessages = !showsOnlyMessages)}
		>
			Only messages
		</button>
		<button type="button" class="chip" aria-pressed={paused !== undefined} onclick={togglePause}>
			Pause
		</button>
	</div>
	<ScrollRegion label="Output" maxHeight={420}>
		<pre
			bind:this={output}
			class="min-h-24 bg-plot px-3.5 py-3 font-mono text-note whitespace-pre-wrap wrap-anywhere"
		>{text}</pre>
	</ScrollRegion>
	{#if board.state === "open" && board.lines.length === 0}
		<p class="text-muted text-note">The board has not printed a line yet. Try its reset button.</p>
	{/if}
</div>
