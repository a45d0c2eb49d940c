<script lang="ts">
import type { StorageStatus } from "@sensocto/protocol/schemas";
import { rest } from "../../api/rest-client.ts";
import { poll } from "../../stores/poll.ts";

/** Warns the person who runs a session or recording while the server is not storing its samples. */
const { class: classes = "" }: { class?: string } = $props();

const POLL_MS = 5_000;

let status = $state.raw<StorageStatus>();
$effect(() =>
	poll(async (signal) => {
		// The connection banner reports a server that does not respond.
		status = await rest.request<StorageStatus>("/health/storage", { signal }).catch(() => status);
	}, POLL_MS),
);
</script>

{#if status && (status.state !== "ok" || status.disk_full)}
	<p
		class="rounded-lg border border-crit px-3 py-1.5 text-sm {classes}"
		role="alert"
		data-testid="storage-notice"
	>
		{#if status.state === "losing"}
			<b>Some signals could not be stored and are lost.</b>
		{:else if status.state === "delayed"}
			<b>Signals are not being stored.</b>
			The server keeps them for now, so leave it running.
		{:else}
			<b>Signals may not be stored.</b>
		{/if}
		{#if status.disk_full}
			The server's disk is full. Free up space, or contact your admin.
		{:else}
			Check the server's database, or contact your admin.
		{/if}
	</p>
{/if}
