<script lang="ts">
import Maximize from "@lucide/svelte/icons/maximize-2";
import PhoneOff from "@lucide/svelte/icons/phone-off";
import { untrack } from "svelte";
import { roomHref } from "../../api/room-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { callNow, type MeetingRoom } from "../../stores/call-now.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import type { FinalReason } from "../calls/call.svelte.ts";
import CallDialog from "../calls/call-dialog.svelte";
import CallNotices from "../calls/call-notices.svelte";
import MediaButtons from "../calls/media-buttons.svelte";
import { meeting } from "./meeting.svelte.ts";
import PersonTile from "./person-tile.svelte";
import { callTiles } from "./tiles.ts";

/** Supervises the meeting on every page, and shows its call in a small window while the stage is not on the screen. */
const { room }: { room: MeetingRoom } = $props();

const { call } = $derived(meeting);
const tiles = $derived(callNow.hasStage ? [] : callTiles(call, directory.sensors));
const shown = $derived(tiles.find(({ id }) => id === (call?.pinnedId ?? call?.speakerId)) ?? tiles[0]);

$effect(() => {
	if (call) call.isSmall = !callNow.hasStage;
	callNow.hasSpeech = call?.hasSpeech ?? false;
	return () => (callNow.hasSpeech = false);
});

$effect(() => {
	if (call?.endReason === undefined) return;
	untrack(() => meeting.closeMedia());
	// A user who was not in the call needs no explanation of its end.
	if (!call.wasParticipant) untrack(acknowledge);
});

// Leave on sign-out. The sign-in page would otherwise show a call that the server no longer supervises.
$effect(() => {
	if (person.isUnknown) meeting.leave();
});

/** The session continues without the call, unless the user has moved to another device or was removed. */
function acknowledge(): void {
	if (call?.endReason === "replaced" || call?.endReason === "removed") meeting.leave();
	else meeting.hangUp();
}

function endText(reason: FinalReason): string {
	const texts: Record<FinalReason, string> = {
		replaced: "You joined this call in another tab or on another device.",
		removed: "You no longer have permission to join this room's call.",
		calls_disabled: "A host turned off calls in this room.",
	};
	return texts[reason];
}
</script>

<svelte:window onpagehide={meeting.suspend} />
<svelte:document onvisibilitychange={() => document.hidden || meeting.wake()} />

{#if call?.endReason && call.wasParticipant}
	<CallDialog title="You have left the call" onclose={acknowledge}>
		<p>{endText(call.endReason)}</p>
		<div class="modal-action">
			<button type="button" class="btn btn-primary" onclick={acknowledge}>Close</button>
		</div>
	</CallDialog>
{:else if call && shown}
	<section
		class="card-surface vstack fixed right-4 bottom-4 z-30 w-66 gap-1.5 p-1.5 shadow-lg phone:right-2 phone:bottom-22 phone:w-auto phone:max-w-60"
		aria-label="Call in {room.name}"
		data-testid="call-window"
	>
		<!-- The other tiles stay mounted, so that a change of the speaker does not recreate them. On a phone, a picture would cover the page. -->
		<ul class="grid h-36 phone:hidden [&>:not(.main)]:hidden">
			{#each tiles as tile (tile.key)}
				<PersonTile {tile} {call} isMain={tile === shown} />
			{/each}
		</ul>
		<CallNotices {call} />
		{#if call.isBlocked}
			<button type="button" class="btn btn-primary" onclick={call.resume}>Tap to hear</button>
		{/if}
		<div class="cluster justify-center gap-1">
			<MediaButtons media={call.media} isCameraBlocked={meeting.isCameraBlocked} />
			<a class="btn btn-circle touch-square" aria-label="Back to the room" href={roomHref(room.id)}>
				<Maximize size={18} />
			</a>
			<button
				type="button"
				class="btn btn-circle btn-error touch-square"
				aria-label="Leave"
				onclick={meeting.leave}
			>
				<PhoneOff size={18} />
			</button>
		</div>
	</section>
{/if}
