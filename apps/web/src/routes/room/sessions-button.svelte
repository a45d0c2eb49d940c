<script lang="ts">
import CalendarClock from "@lucide/svelte/icons/calendar-clock";
import type { RoomView } from "@sensocto/protocol";
import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import OnDemand from "../../ui/on-demand.svelte";

/** `text` replaces the button's label. */
const {
	live,
	room,
	text,
	buttonClass,
}: { live: RoomSession; room: RoomView; text?: string; buttonClass?: string } = $props();
</script>

<DialogButton
	label={text ?? "Sessions and recordings"}
	icon={CalendarClock}
	text={text ?? "Sessions"}
	testid="sessions"
	{buttonClass}
>
	{#snippet children(close)}
		<OnDemand load={() => import("../../features/sessions/room-sessions.svelte")} {close}>
			{#snippet children(RoomSessions)}
				<RoomSessions {live} {room} {close} />
			{/snippet}
		</OnDemand>
	{/snippet}
</DialogButton>
