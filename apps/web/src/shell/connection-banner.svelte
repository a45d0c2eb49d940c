<script lang="ts">
import CloudOff from "@lucide/svelte/icons/cloud-off";
import { person } from "../stores/account/me.svelte.ts";
import { callNow } from "../stores/call-now.svelte.ts";
import { offlineWork } from "../stores/offline-work.svelte.ts";
import { session } from "../stores/session.svelte.ts";

/** Whether the user has too many connections. A browser does not reveal why a WebSocket was rejected, so this asks by HTTP. */
let isOverQuota = $state(false);
$effect(() => {
	if (!session.announced) return;
	const outage = new AbortController();
	fetch("/socket/websocket", outage).then(
		({ status }) => (isOverQuota = status === 429),
		() => {}, // The general message applies.
	);
	return () => {
		outage.abort();
		isOverQuota = false;
	};
});
/** Only an operator can act on advice about the server, and not in the middle of a session. */
const isBrief = $derived(!isOverQuota && (!person.isOperator || callNow.hasStage));
</script>

<div role="status" aria-live="polite">
	{#if session.announced && isBrief}
		<p class="page-banner justify-center border-b-warn text-strong" data-testid="connection-banner">
			<CloudOff size={16} strokeWidth={1.7} aria-hidden="true" />
			Offline. Reconnecting …
		</p>
	{:else if session.announced}
		<div
			class="page-banner gap-y-3 py-2.5 border-b-warn text-strong phone:px-3.5"
			data-testid="connection-banner"
		>
			<CloudOff size={18} strokeWidth={1.7} aria-hidden="true" />
			{#if isOverQuota}
				<span
					><b>Too many connections.</b>
					Close some tabs or disconnect some devices. This page then reconnects automatically.</span
				>
			{:else}
				<span>
					<b>Connection lost.</b>
					{offlineWork.note ?? "The data shown is out of date."}
					Reconnecting automatically. If this persists, check your network and that the server is running.
				</span>
			{/if}
			<button type="button" class="btn btn-sm" onclick={() => session.retry()}>Retry now</button>
		</div>
	{/if}
</div>

<style>
span {
	flex: 1 1 240px;
}
</style>
