<script lang="ts">
import { type RoomHomeServer, roomApi } from "../../api/room-api.ts";
import { poll } from "../../stores/poll.ts";
import { dateTimeText } from "../../text/date-text.ts";
import HomeRoom from "./home-room.svelte";

/** `rights`: this server's access to the shared content. */
const { id, rights }: { id: string; rights: "read" | "write" } = $props();

const POLL_MS = 5_000;
/** Consecutive failed polls before a warning. A restarted server or a newly opened room needs time to connect. */
const MIN_FAILED_POLLS = 2;

let leader = $state.raw<RoomHomeServer | null>(null);
let failedPolls = $state(0);

$effect(() =>
	poll(async (signal) => {
		try {
			leader = await roomApi.leader(id, signal);
			failedPolls = leader?.state === "away" || leader?.state === "refused" ? failedPolls + 1 : 0;
		} catch {
			// While this server is unreachable, the state of the room's home server is unknown. The page already reports the
			// lost connection.
			if (!signal.aborted) leader = null;
		}
	}, POLL_MS),
);
</script>

<div role="status" aria-live="polite">
	{#if leader?.state === "expired"}
		<p class="page" data-testid="leader-note">
			<b>This room is no longer synced.</b>
			The link from its home server expired on {dateTimeText(1_000 * leader.ticket_expires_at)}. To sync
			again, ask someone on that server for a new link and open it under <a href="/rooms">Rooms</a>.
		</p>
	{:else if leader?.state === "refused" && failedPolls >= MIN_FAILED_POLLS}
		<p class="page" data-testid="leader-note">
			<b>This room is no longer synced.</b>
			Its home server has revoked the link or deleted the room. To sync again, ask someone on that server for
			a new link and open it under <a href="/rooms">Rooms</a>.
		</p>
	{:else if leader?.state === "away" && failedPolls >= MIN_FAILED_POLLS}
		<p class="page" data-testid="leader-note">
			{#if leader.is_stalled}
				<b>This room's home server is not confirming changes.</b>
			{:else}
				<b>This room's home server cannot be reached.</b>
			{/if}
			{rights === "read"
				? "Changes will appear here when it is back online."
				: "You can keep working. Changes will sync when it is back online."}
			{#if leader.synced_at}
				<span class="text-soft">Last synced: {dateTimeText(leader.synced_at)}</span>
			{/if}
		</p>
	{:else if rights === "read"}
		<p class="page looking" data-testid="leader-note">
			<b>You are a viewer in this room.</b>
			To add annotations and control playback, ask someone on its home server for a member link and open it
			under <a href="/rooms">Rooms</a>.
		</p>
	{/if}
</div>
{#if leader?.room}
	<HomeRoom room={leader.room} />
{/if}

<style>
p {
	padding-block: 10px;
	background: var(--surface-2);
	border-bottom: 1px solid var(--warn);
}

.looking {
	border-color: var(--line);
}

a {
	color: var(--accent-text);
}
</style>
