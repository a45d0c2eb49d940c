<script lang="ts">
import type { GuidedSession } from "@sensocto/protocol/schemas";
import { screenHref, sessionApi } from "../../api/session-api.ts";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { poll } from "../../stores/poll.ts";
import { timeText } from "../../text/date-text.ts";

/** Interval between requests, in ms. */
const POLL_MS = 5_000;

let sessions = $state.raw<readonly GuidedSession[]>([]);
const hasRooms = $derived(Boolean(myRooms.all?.length));

async function read(signal: AbortSignal): Promise<void> {
	// The connection banner reports an outage, during which no session can be joined.
	const running = await sessionApi.running().catch(() => []);
	if (!signal.aborted) sessions = running;
}

$effect(() => (hasRooms ? poll(read, POLL_MS) : undefined));
</script>

{#each sessions as { from, id, name, room_id } (id)}
	{@const roomName = myRooms.all?.find((room) => room.id === room_id)?.name}
	<section
		class="card-surface cluster gap-x-4 gap-y-3 border-(--accent)! p-4"
		aria-labelledby="running-{id}"
		data-testid="running-session"
	>
		<div class="min-w-0 flex-[1_1_200px] wrap-anywhere">
			<p class="hstack gap-2 text-sm font-semibold text-link">
				<span class="size-2 rounded-full bg-(--accent)" aria-hidden="true"></span>
				<span>Running now</span>
			</p>
			<h2 id="running-{id}" class="text-[22px] leading-tight">{name}</h2>
			<p class="text-soft">{[roomName, `Started at ${timeText(from)}`].filter(Boolean).join(" · ")}</p>
		</div>
		<a class="btn btn-primary h-12 px-6 text-lg phone:w-full" href={screenHref(room_id)}>Join the session</a>
	</section>
{/each}
