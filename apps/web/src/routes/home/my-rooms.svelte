<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { roomHref } from "../../features/rooms/room-api.ts";
import { counted } from "../../text/counted.ts";
import Loading from "../../ui/loading.svelte";

/** Maximum number of listed rooms. The Rooms page lists all of them. */
const SHOWN = 4;

const { rooms }: { rooms: Promise<readonly RoomView[]> } = $props();
</script>

<section class="card-surface grid gap-1.5 px-4 py-3.5" aria-labelledby="my-rooms">
	<div class="hstack justify-between">
		<h2 id="my-rooms">Rooms</h2>
		<a class="grid items-center touch-target text-link" href="/rooms">All rooms</a>
	</div>
	{#await rooms}
		<Loading class="text-muted">Loading your rooms …</Loading>
	{:then mine}
		{#each mine.slice(0, SHOWN) as { id, name, member_count, sensor_count } (id)}
			<a class="room grid content-center min-h-12 wrap-anywhere" href={roomHref(id)} data-testid="my-room">
				{name}
				<small class="text-muted"
					>{counted(member_count, "person", "people")}
					· {counted(sensor_count, "sensor", "sensors")}</small
				>
			</a>
		{:else}
			<p class="text-muted">See and feel each other's signals, on any device.</p>
			<a class="btn" href="/rooms/new">Create room</a>
		{/each}
	{:catch}
		<p class="text-muted">Could not load your rooms.</p>
	{/await}
</section>
