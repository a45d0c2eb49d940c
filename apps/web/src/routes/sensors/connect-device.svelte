<script lang="ts">
import Check from "@lucide/svelte/icons/check";
import Copy from "@lucide/svelte/icons/copy";
import { fetchShareAddresses } from "../../api/share-api.ts";
import { copyText } from "../../ui/copy-text.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import OnDemand from "../../ui/on-demand.svelte";
import ScrollRegion from "../../ui/scroll-region.svelte";
import { connectSnippets, isLoopbackOrigin } from "./connect-snippets.ts";

const server = new Loaded(fetchShareAddresses());
const snippets = $derived(connectSnippets(location.origin, server.value?.mqtt));
let chosen = $state("curl");
let copied = $state(false);
const snippet = $derived(snippets.find((each) => each.id === chosen));

async function copy(button: HTMLElement): Promise<void> {
	await copyText(snippet?.code ?? "", button);
	copied = true;
}
</script>

<section class="card-surface connect" aria-labelledby="connect-title">
	<h2 id="connect-title">Connect a device</h2>
	<p class="text-soft">
		Connect an Arduino or another board that prints numbers. Its program needs no changes.
	</p>
	<div class="min-h-11 border-b border-line pb-3.5 box-content">
		<OnDemand load={() => import("../../features/boards/board-choice.svelte")}>
			{#snippet children(BoardChoice)}
				<BoardChoice />
			{/snippet}
		</OnDemand>
	</div>
	<p class="text-soft">
		Run one of these examples on any device that can reach this server. The sensor appears here as soon as it
		connects.
	</p>
	{#if isLoopbackOrigin(location.origin)}
		<p class="text-soft">
			This address only works on this machine. To connect a board, a phone or another computer, start the
			server with <code>HOST=0.0.0.0</code> and open the sign-in link that it prints.
		</p>
	{/if}
	<div class="bar flex justify-between flex-wrap gap-2.5">
		<fieldset class="flex flex-wrap gap-2">
			<legend class="hint">Language</legend>
			{#each snippets as each (each.id)}
				<button
					type="button"
					class="chip"
					aria-pressed={each.id === chosen}
					onclick={() => {
						chosen = each.id;
						copied = false;
					}}
				>
					{each.title}
				</button>
			{/each}
		</fieldset>

		<button
			type="button"
			class="btn min-h-9 phone:touch-target"
			onclick={(event) => copy(event.currentTarget)}
		>
			{#if copied}
				<Check size={16} aria-hidden="true" />Copied
			{:else}
				<Copy size={16} aria-hidden="true" />Copy
			{/if}
		</button>
	</div>
	<p class="text-muted text-note">{snippet?.run}</p>
	<ScrollRegion label="Example code" maxHeight={420}
		><pre><code>{snippet?.code}</code></pre></ScrollRegion
	>
</section>

<style>
.connect {
	padding: 16px 18px 18px;
	display: grid;
	gap: 10px;
	max-width: 860px;
	margin: 0 auto;
	width: 100%;
	min-width: 0;
}

pre {
	background: var(--plot);
	width: max-content;
	min-width: 100%;
	padding: 12px 14px;
	font:
		12.5px / 1.5 ui-monospace,
		"SF Mono",
		Menlo,
		Consolas,
		monospace;
}
</style>
