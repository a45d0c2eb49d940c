<script lang="ts">
import OnDemand from "../../ui/on-demand.svelte";
import type { RoomSession } from "../rooms/room-session.svelte.ts";
import { announcePhases } from "./follow-phases.svelte.ts";

/** Announces a room's session. Its bar loads only when a session runs. */
const { live }: { live: RoomSession } = $props();

announcePhases(() => live);
const hasSession = $derived(live.lastGuidedId !== undefined);
</script>

{#if hasSession}
	<OnDemand load={() => import("./session-bar.svelte")}>
		{#snippet children(SessionBar)}
			<SessionBar {live} />
		{/snippet}
	</OnDemand>
{/if}
