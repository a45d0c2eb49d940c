<script lang="ts">
import Lock from "@lucide/svelte/icons/lock";
import type { RoomView } from "@sensocto/protocol";
import { roomHref } from "../../api/room-api.ts";
import { counted } from "../../text/counted.ts";
import { word } from "../../text/word.ts";

interface Props {
	title: string;
	rooms: readonly RoomView[];
	/** Text shown if there are no rooms. */
	empty?: string;
}

const { title, rooms, empty = "" }: Props = $props();
</script>

<section class="grid gap-2.5" aria-label={title}>
	<h2>{title}</h2>
	{#if rooms.length === 0}
		<p class="text-soft">{empty}</p>
	{/if}
	<ul class="card-grid-260 gap-3.5">
		{#each rooms as room (room.id)}
			<li>
				<a
					class="card-surface grid content-start gap-1 h-full px-4 py-3.5 wrap-anywhere"
					href={roomHref(room.id)}
					data-testid="room"
				>
					<b class="hstack gap-1.5 text-md">
						{room.name}
						{#if !room.is_public}
							<Lock size={13} aria-label="Members only" />
						{/if}
					</b>
					{#if room.description}
						<span class="text-soft">{room.description}</span>
					{/if}
					<small class="text-muted">
						{counted(room.member_count, "person", "people")}
						· {counted(room.sensor_count, "sensor")}
						{room.led_elsewhere ? `· ${word("from another server")}` : ""}
					</small>
				</a>
			</li>
		{/each}
	</ul>
</section>

<style>
a:hover {
	border-color: var(--accent);
}
</style>
