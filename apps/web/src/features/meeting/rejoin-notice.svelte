<script lang="ts">
import { roomHref } from "../../api/room-api.ts";
import { callNow, type MeetingRoom } from "../../stores/call-now.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { sharingNow } from "../../stores/sharing-now.svelte.ts";
import { deviceSensor } from "../sensing/device-sensor.svelte.ts";
import { meeting } from "./meeting.svelte.ts";

/** Offers to rejoin a meeting after a reload on a page other than the room's. */
const { room }: { room: MeetingRoom } = $props();

function rejoin(): void {
	const target = room;
	meeting.sensor = deviceSensor;
	// If the code cannot load, the stage reports it.
	meeting.loadMedia().catch(() => {});
	meeting.begin();
	meeting.enter(target);
	meeting.open(target);
	router.navigate(roomHref(target.id));
}

function decline(): void {
	callNow.setRoom(undefined);
	// Otherwise "Resume sharing" would replace this button, and a double tap would start sharing.
	if (sharingNow.interrupted) sharingNow.setRoom(undefined);
}
</script>

<div class="cluster gap-x-3 gap-y-1.5 border-b border-accent bg-surface-2 px-3.5 py-1.5" role="status">
	<span class="flex-[1_1_260px] wrap-anywhere">You left {room.name} when the page reloaded.</span>
	<div class="hstack gap-3">
		<button type="button" class="btn btn-primary" onclick={rejoin}>Rejoin</button>
		<button type="button" class="btn" onclick={decline}>Not now</button>
	</div>
</div>
