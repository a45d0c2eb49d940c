<script lang="ts">
import KeepOrDelete from "../../features/account/keep-or-delete.svelte";
import PracticeCard from "../../features/practice/practice-card.svelte";
import PracticeSharing from "../../features/practice/practice-sharing.svelte";
import ProgressCard from "../../features/practice/progress-card.svelte";
import { roomApi, roomHref } from "../../features/rooms/room-api.ts";
import { screenHref } from "../../features/sessions/session-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Loading from "../../ui/loading.svelte";

const rooms = new Loaded(roomApi.mine());
/** A sign-in with a host's link is valid only in that host's room. */
const mayPractise = $derived(!person.me?.restricted_to);
</script>

<div class="page grid max-w-240 grid-cols-2 gap-3.5 max-[900px]:grid-cols-1" data-testid="guest-home">
	{#if mayPractise}
		<PracticeCard />
	{/if}
	<ProgressCard />
	<section class="card-surface col-span-full px-4 pt-3 pb-1.5" aria-labelledby="guest-rooms">
		<h2 id="guest-rooms">Your rooms</h2>
		{#if rooms.value === undefined}
			<Loading problem={rooms.error ? "Could not load your rooms." : undefined}>Loading your rooms …</Loading>
		{:else}
			<ul class="divide-y divide-line">
				{#each rooms.value as room (room.id)}
					<li class="pt-2">
						<div class="hstack gap-3">
							<a
								class="grid touch-target min-w-0 flex-1 items-center text-md font-semibold wrap-anywhere"
								href={roomHref(room.id)}
								data-testid="my-room"
							>
								{room.name}
							</a>
							<a class="btn" href={screenHref(room.id)} aria-label="Join {room.name}">Join</a>
						</div>
						{#if mayPractise}
							<PracticeSharing {room} />
						{/if}
					</li>
				{:else}
					<li class="cluster justify-between gap-2 py-2 text-soft">
						To join a group, open its invite link or enter its room code.
						<a class="btn" href="/rooms">Rooms</a>
					</li>
				{/each}
			</ul>
		{/if}
	</section>
	<KeepOrDelete class="card-surface col-span-full p-4" />
	<p class="cluster col-span-full gap-x-5 px-1 *:grid *:touch-target *:items-center">
		<a class="text-link" href="/recordings">All sessions</a>
		<a class="text-link" href="/my-data">My data</a>
	</p>
</div>
