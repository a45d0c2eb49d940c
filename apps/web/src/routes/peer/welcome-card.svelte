<script lang="ts">
import { untrack } from "svelte";
import type { PeerSession } from "./peer-session.svelte.ts";

/** Introduces the page to someone who has only the link, and asks for their name. */
const { live }: { live: PeerSession } = $props();

let name = $state(untrack(() => live.name));
</script>

<section class="card-surface grid gap-2 px-4 py-3.5" aria-label="About this page">
	<p>
		This is a group's room in Sensocto, where you can see its annotations, playlists and files without an
		account.
	</p>
	<label class="field max-w-sm">
		Your name
		<input
			class="input w-full"
			maxlength="60"
			autocomplete="nickname"
			bind:value={name}
			oninput={(event) => live.rename(event.currentTarget.value)}
		>
	</label>
	<p class="text-soft">
		{#if live.mayWrite}
			Everyone in the room, and everyone with a link to it, can read your name and your annotations.
		{:else}
			Everyone in the room, and everyone with a link to it, can read your name.
		{/if}
	</p>
</section>
