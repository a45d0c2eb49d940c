<script lang="ts">
import Eye from "@lucide/svelte/icons/eye";
import EyeOff from "@lucide/svelte/icons/eye-off";
import HeartPulse from "@lucide/svelte/icons/heart-pulse";
import LogOut from "@lucide/svelte/icons/log-out";
import type { RoomView } from "@sensocto/protocol";
import MediaButtons from "../../features/calls/media-buttons.svelte";
import { meeting } from "../../features/meeting/meeting.svelte.ts";
import { hiddenNumbers } from "../../features/practice/hidden-numbers.svelte.ts";
import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import MySignals from "./my-signals.svelte";
import ShowButton from "./show-button.svelte";

interface Props {
	live: RoomSession;
	room: RoomView;
	/** The view on the stage. */
	view: string;
	/** The view that the user has chosen in place of the group's. */
	chosen: string | undefined;
	onleave: () => void;
}

const { live, room, view, chosen, onleave }: Props = $props();

const media = $derived(meeting.media);
const isSharingScreen = $derived(media?.sending.screen_enabled);
</script>

<footer
	class="labelled hstack justify-center gap-2 px-2 pt-2 pb-[max(8px,env(safe-area-inset-bottom))] phone:gap-1"
>
	{#if media}
		<MediaButtons {media} isCameraBlocked={meeting.isCameraBlocked} />
	{/if}
	{#if live.takesPart}
		<DialogButton label="My signals" icon={HeartPulse} text="My signals" testid="my-signals">
			{#snippet children(close)}
				<MySignals {live} {room} {close} />
			{/snippet}
		</DialogButton>
	{/if}
	{#if live.mayChange || !(live.guided || room.is_practice)}
		<ShowButton {live} {room} {view} {chosen} />
	{/if}
	{#if room.is_practice}
		{@const Icon = hiddenNumbers.isOn ? Eye : EyeOff}
		<button type="button" class="btn btn-sm" onclick={hiddenNumbers.toggle}>
			<Icon size={15} aria-hidden="true" />
			<span>{hiddenNumbers.isOn ? "Show numbers" : "Hide numbers"}</span>
		</button>
	{/if}
	{#if isSharingScreen}
		<button type="button" class="btn btn-sm btn-primary" onclick={() => media?.setScreen(false)}>
			Stop sharing your screen
		</button>
	{/if}
	<button type="button" class="btn btn-sm" data-testid="leave-meeting" onclick={onleave}>
		<LogOut size={15} aria-hidden="true" />
		<span>Leave</span>
	</button>
</footer>

<style>
footer {
	grid-area: controls;
}

footer.labelled > :global(.btn-sm) {
	min-height: var(--touch);
}

footer.labelled > :global(.btn-sm span) {
	display: inline;
}

@media (max-width: 760px), (orientation: landscape) and (max-height: 500px) {
	footer.labelled > :global(.btn-sm) {
		flex: 1 1 auto;
		flex-direction: column;
		gap: 2px;
		height: 48px;
		padding-inline: 4px;
		font-size: 11px;
		white-space: nowrap;
	}
}
</style>
