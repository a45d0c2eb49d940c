<script lang="ts">
import { callNow } from "../stores/call-now.svelte.ts";
import type { RouteMatch } from "../stores/navigation/route-match.ts";
import { sharingNow } from "../stores/sharing-now.svelte.ts";
import OnDemand from "../ui/on-demand.svelte";

/** Keeps this device's meeting and sharing going across pages and reloads. */
const { match }: { match: RouteMatch | undefined } = $props();

const { interrupted } = $derived(sharingNow);
const roomId = $derived(callNow.room?.id ?? sharingNow.roomId);
/** A room's own pages join its channel themselves, and a socket can join a topic only once. */
const isElsewhere = $derived(roomId !== undefined && match?.params.id !== roomId);
</script>

{#if callNow.interrupted}
	<!-- The room's page shows its join form instead. -->
	{#if (match?.page !== "room" && match?.page !== "session") || match.params.id !== callNow.interrupted.id}
		<OnDemand load={() => import("../features/meeting/rejoin-notice.svelte")}>
			{#snippet children(RejoinNotice)}
				<RejoinNotice room={callNow.interrupted!} />
			{/snippet}
		</OnDemand>
	{/if}
{:else if interrupted}
	<OnDemand load={() => import("../features/sensing/resume-sharing.svelte")}>
		{#snippet children(ResumeSharing)}
			<ResumeSharing share={interrupted} />
		{/snippet}
	</OnDemand>
{/if}
{#if isElsewhere}
	<OnDemand load={() => import("../features/sessions/sharing-presence.svelte")}>
		{#snippet children(SharingPresence)}
			<SharingPresence roomId={roomId!} />
		{/snippet}
	</OnDemand>
{/if}
