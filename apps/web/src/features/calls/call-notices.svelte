<script lang="ts">
import X from "@lucide/svelte/icons/x";
import { CALL_LIMITS } from "@sensocto/protocol";
import type { Call } from "./call.svelte.ts";
import type { DeviceKind } from "./local-media.svelte.ts";
import type { ConnectionProblem } from "./transports/transport.ts";

/** Explains what is wrong with a call. With `hasDetails`, it includes the advice for the server's operator. */
const { call, hasDetails = false }: { call: Call; hasDetails?: boolean } = $props();

const problems = $derived(
	[...Map.groupBy(call.others.values(), ({ status }) => status)].flatMap(([status, people]) =>
		status === "connected" || status === "connecting"
			? []
			: { status, names: people.map(({ view }) => view.user_info.name).join(", ") },
	),
);

function problemText(problem: ConnectionProblem, names: string): string {
	const texts: Record<ConnectionProblem, string> = {
		turn: `Cannot connect to ${names}: the TURN server is unreachable or rejected the credentials. The operator should check TURN_URLS, TURN_SECRET and the server's clock.`,
		janus:
			"Cannot reach the media server. Try another network. The operator should open the UDP ports in JANUS_PORTS and check PUBLIC_IP, or set TURN_URLS.",
		stun: `Cannot connect to ${names}: the STUN server did not respond. Try another network. The operator should open the UDP port STUN_PORT, or set TURN_URLS.`,
		direct: `Cannot connect to ${names}: your networks allow no direct connection. Try another network. The operator can set TURN_URLS or CALL_SERVER=janus.`,
		blocked: `Cannot connect to ${names}, even through the TURN server. Try another network. The operator should open the TURN server's relay ports.`,
	};
	return texts[problem];
}
</script>

<div
	class="grid justify-items-center px-3 text-center text-sm wrap-anywhere text-warn"
	role="status"
	data-testid="call-notices"
>
	{#each problems as { names, status } (status)}
		<p class="text-crit">Cannot connect to {names}. Try another network.</p>
		{#if hasDetails}
			<details class="max-w-[80ch] text-soft">
				<summary>Details</summary>
				{problemText(status, names)}
			</details>
		{/if}
	{/each}
	{#if call.topology === "janus"}
		<p class="text-xs text-muted">Through the server, which decrypts the call</p>
	{/if}
	{#if call.place.isKeptOut && call.place.hasSent}
		<p>The call is full, so no one can hear or see you. You join when a place is free.</p>
	{:else if call.place.isKeptOut}
		<p class="text-xs text-muted">This device plays the call when a place in it is free.</p>
	{:else if call.me && !call.isJoined}
		<p>
			{call.topology === "mesh"
				? "No connection to the server. The call continues, but no one can join."
				: "Reconnecting to the call …"}
		</p>
	{/if}
	{#if call.maxQuality !== "high"}
		<p>
			{call.maxQuality === "low"
				? "Your connection is slow, so video quality is reduced."
				: "Your connection is slow, so video is paused."}
		</p>
	{/if}
	{#if call.topology === "mesh" && call.others.size >= CALL_LIMITS.meshCameras && !call.isSmall}
		<p>With more than five people, you see only the speaker's video.</p>
	{/if}
	{#if call.mutedBy !== undefined}
		<p>{call.mutedBy} muted you.</p>
	{/if}
	{#each Object.entries(call.media.notices) as [kind, text] (kind)}
		<p class="hstack">
			{text}
			<button
				type="button"
				class="touch-square -my-3 grid flex-none place-items-center"
				aria-label="Dismiss"
				onclick={() => delete call.media.notices[kind as DeviceKind]}
			>
				<X size={14} />
			</button>
		</p>
	{/each}
</div>
