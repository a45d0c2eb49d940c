<script lang="ts">
import type { PeerStatus } from "@sensocto/peer";
import Problem from "../../ui/problem.svelte";
import type { PeerSession } from "./peer-session.svelte.ts";

const { live, status }: { live: PeerSession; status: PeerStatus } = $props();
</script>

<section
	class="card-surface grid gap-1 px-4 py-3.5 wrap-anywhere"
	aria-label="Connection"
	data-testid="connection"
>
	{#if live.problem}
		<Problem message={live.problem} />
	{:else}
		<p role="status">
			{#if status.home === "connected"}
				Connected to the room's server.
			{:else if status.home === "stalled"}
				Synchronising with the room's server …
			{:else}
				Waiting for the room's server …
			{/if}
		</p>
		{#if status.hasJoined}
			<p>Other connected devices: {status.peers}</p>
		{:else}
			<p>The room opens after this browser has reached its server once.</p>
		{/if}
	{/if}
	{#if live.link?.rights === "read"}
		<p>This link is read-only.</p>
	{:else if status.hasJoined}
		<p data-testid="saved">
			{#if status.savedOn === "home"}
				All changes are saved on the room's server.
			{:else if status.savedOn === "device" && !live.mayWrite}
				Unsent changes stay on this device until you open a new link.
			{:else if status.savedOn === "peer"}
				Saved on another device until the server is reachable
			{:else if status.savedOn === "device"}
				Saved on this device until the server is reachable
			{:else}
				Saving
			{/if}
		</p>
	{/if}
	{#if status.hasStorageFailed}
		<Problem
			message="This browser cannot store the room. Keep this page open until your changes are saved."
		/>
	{/if}
	<p class="text-soft">
		This page shows no live signals. This browser keeps the annotations and playlists until you leave, but no
		files.
	</p>
</section>
