<script lang="ts">
import Ellipsis from "@lucide/svelte/icons/ellipsis";
import type { RoomView } from "@sensocto/protocol";
import DeviceSettings from "../../features/calls/device-settings.svelte";
import { meeting } from "../../features/meeting/meeting.svelte.ts";
import RecordButton from "../../features/recordings/record-button.svelte";
import AnnotateButton from "../../features/rooms/annotations/annotate-button.svelte";
import AnnotationsPanel from "../../features/rooms/annotations/annotations-panel.svelte";
import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import SoundSettings from "../../features/rooms/surfaces/pacer/sound-settings.svelte";
import NewPhase from "../../features/sessions/new-phase.svelte";
import PeoplePanel from "../../features/workspace/people-panel.svelte";
import { controlAttempt } from "../../stores/control-attempt.svelte.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import Problem from "../../ui/problem.svelte";
import AddSensors from "./add-sensors.svelte";
import Invite from "./invite.svelte";
import { peopleHere } from "./people-here.ts";
import SessionsButton from "./sessions-button.svelte";
import ShowButton from "./show-button.svelte";

interface Props {
	live: RoomSession;
	room: RoomView;
	/** Server time in ms. */
	now: number;
	/** The view on the stage. */
	view: string;
	/** The view that the user has chosen in place of the group's. */
	chosen: string | undefined;
}

/** The room's name, and everything that is needed only occasionally. */
const { live, room, now, view, chosen }: Props = $props();

const muting = controlAttempt();
const { call } = $derived(meeting);
const phaseStart = $derived(live.guided?.phases.at(-1)?.from);
let isOpen = $state(false);

// The menu would cover the new phase that the host has just started from it.
$effect(() => {
	void phaseStart;
	if (live.mayChange) isOpen = false;
});
</script>

<header class="labelled cluster justify-end gap-2 px-4 py-2 phone:px-3 phone:py-1">
	<div
		class={[
			"flex min-w-24 flex-[1_1_0] items-baseline gap-x-3",
			live.mayChange && !live.guided ? "phone:basis-full" : "phone:flex-col",
		]}
	>
		<h1 class="max-w-full truncate">{room.is_practice ? "Practice" : room.name}</h1>
		{#if !room.is_practice}
			<span class="max-w-full flex-none truncate text-muted phone:text-xs">{peopleHere(live)}</span>
		{/if}
	</div>
	{#if live.mayChange}
		{#if !live.guided}
			<SessionsButton {live} {room} text="Start session" />
		{/if}
		<Invite {room} />
	{/if}
	<DialogButton label="More" icon={Ellipsis} text="More" testid="more" bind:isOpen>
		{#snippet children(close)}
			<div class="hstack justify-between">
				<h2>More</h2>
				<button type="button" class="btn" onclick={close}>Done</button>
			</div>
			<div class="cluster gap-2" hidden={room.is_practice}>
				{#if live.mayChange && call?.isJoined}
					<button
						type="button"
						class="btn btn-sm"
						onclick={() => muting.run(() => call.muteAll().then(close))}
					>
						Mute all
					</button>
				{/if}
				{#if live.mayChange && live.guided}
					<NewPhase guided={live.guided} />
				{/if}
				{#if !live.mayChange && live.guided}
					<ShowButton {live} {room} {view} {chosen} onchoice={close} />
				{/if}
				{#if !live.mayChange}
					<Invite {room} />
				{/if}
				{#if !live.mayChange || live.guided}
					<SessionsButton {live} {room} />
				{/if}
				{#if live.mayWrite}
					<AnnotateButton {live} />
				{/if}
				{#if live.takesPart}
					<RecordButton
						sensors={live.sensors.map(({ sensor_id }) => sensor_id)}
						name={room.name}
						roomId={live.serverRoomId}
					/>
					<AddSensors {live} mayChange={live.mayChange} />
				{/if}
				<a class="btn btn-sm" href="/rooms">Your rooms</a>
			</div>
			<Problem message={muting.problem} />
			<section aria-label="Pacer and chimes">
				<h2>Pacer and chimes</h2>
				<SoundSettings {live} />
			</section>
			{#if !room.is_practice}
				<PeoplePanel {live} />
			{/if}
			{#if call}
				<h2>Call settings</h2>
				{#if !call.place.hasSent}
					<label class="hstack touch-target gap-2.5">
						<input type="checkbox" class="toggle" bind:checked={call.place.plays}>
						Play the call on this device
					</label>
				{/if}
				<label class="hstack touch-target gap-2.5">
					<input type="checkbox" class="toggle" bind:checked={meeting.hasSelfView}>
					Show my own video
				</label>
				<DeviceSettings media={call.media} />
				{#if call.isJoined && call.topology === "mesh"}
					<p>End-to-end encrypted</p>
				{/if}
			{/if}
			{#if !room.is_practice}
				<AnnotationsPanel {live} mayChange={live.mayChange && live.mayWrite} {now} />
			{/if}
			<p>Not a medical device. <a class="link" href="/my-data">My data</a></p>
		{/snippet}
	</DialogButton>
</header>

<style>
/* On the stage, every icon keeps its label on phones. */
header.labelled :global(.btn span) {
	display: inline;
}

@media (max-width: 350px) {
	header > :global(.btn svg) {
		display: none;
	}
}
</style>
