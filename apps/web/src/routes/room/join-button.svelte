<script lang="ts">
import Phone from "@lucide/svelte/icons/phone";
import { type CallState, callTopic, type RoomView } from "@sensocto/protocol";
import { screenHref } from "../../api/session-api.ts";
import { meeting } from "../../features/meeting/meeting.svelte.ts";
import { session } from "../../stores/session.svelte.ts";

/** Opens the join form, and shows how many people are in the call. A user who has already joined follows the call. */
const {
	room,
	hasCall,
	class: size = "btn-sm",
}: { room: RoomView; hasCall: boolean; class?: string } = $props();

const roomId = $derived(room.id);
const isWatching = $derived(hasCall);
let names = $state.raw<string[]>([]);

$effect(() => {
	if (!isWatching) return;
	const channel = session.socket.channel(callTopic(roomId));
	channel.on("call_state", (state) => {
		names = (state as CallState).people.map(({ user_info }) => user_info.name);
		if (names.length > 0 && meeting.roomId === roomId) meeting.open(room);
	});
	// Ignore errors here. The user sees the cause when trying to join the call.
	channel.join().catch(() => {});
	return () => {
		names = [];
		void channel.leave();
	};
});
</script>

<a class="btn btn-primary {size}" href={screenHref(roomId)} title={names.join(", ")} data-testid="join">
	<Phone size={15} aria-hidden="true" />
	<span>Join</span>
	{#if names.length > 0}
		<b>{names.length}</b>
	{/if}
</a>
