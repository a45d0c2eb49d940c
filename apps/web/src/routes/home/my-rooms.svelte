<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { roomHref } from "../../api/room-api.ts";
import { screenHref } from "../../api/session-api.ts";
import PlanButton from "../../features/practice/plan-button.svelte";
import PracticeSharing from "../../features/practice/practice-sharing.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { isHostOf, myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { counted } from "../../text/counted.ts";
import Loading from "../../ui/loading.svelte";

/** Maximum number of listed rooms. The Rooms page lists all of them. */
const SHOWN = 4;

interface Props {
	/** Whether to offer the switch that shares practice with each room's hosts. */
	offersSharing?: boolean;
	/** The rooms that the page shows elsewhere. */
	except?: readonly RoomView[];
}

const { offersSharing = false, except = [] }: Props = $props();

const rooms = $derived(myRooms.all?.filter((room) => !except.includes(room)));
</script>

<section class="card-surface px-4 py-1.5" aria-labelledby="my-rooms">
	<div class="hstack touch-target justify-between gap-3" class:sr-only={rooms?.length === 1}>
		<h2 id="my-rooms">Your rooms</h2>
		{#if rooms && rooms.length > SHOWN}
			<a class="grid touch-target items-center text-link" href="/rooms">All rooms</a>
		{/if}
	</div>
	{#if rooms === undefined}
		<Loading class="pb-2" problem={myRooms.problem && "Could not load your rooms."}
			>Loading your rooms …</Loading
		>
	{:else}
		<ul class="divide-y divide-line">
			{#each rooms.slice(0, SHOWN) as room (room.id)}
				<li class="py-2 first:pt-0 only:pt-1.5 only:pb-0">
					<div class="hstack gap-3">
						<a
							class="grid touch-target min-w-0 flex-1 content-center wrap-anywhere"
							href={roomHref(room.id)}
							data-testid="my-room"
						>
							<b class="text-md font-semibold">{room.name}</b>
							{#if isHostOf(room)}
								<small class="text-muted">{counted(room.member_count, "person", "people")}</small>
							{/if}
						</a>
						{#if isHostOf(room)}
							<PlanButton rooms={[room]} />
						{/if}
						<a class="btn" href={screenHref(room.id)} aria-label="Join {room.name}">Join</a>
					</div>
					{#if offersSharing && !isHostOf(room)}
						<PracticeSharing {room} isBrief />
					{/if}
				</li>
			{:else}
				<li class="vstack gap-2.5 pb-2.5">
					<p class="text-soft">To join a group, open its invite link or enter its room code.</p>
					<div class="cluster gap-2">
						<a class="btn" href="/rooms">Enter a code</a>
						{#if person.me?.is_guest === false}
							<a class="btn" href="/rooms/new">Create room</a>
						{/if}
					</div>
				</li>
			{/each}
		</ul>
	{/if}
</section>
