<script lang="ts">
import Presentation from "@lucide/svelte/icons/presentation";
import type { RoomView } from "@sensocto/protocol";
import { meeting } from "../../features/meeting/meeting.svelte.ts";
import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import { enabledSurfaces } from "../../features/rooms/surfaces/registry.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { word } from "../../text/word.ts";
import DialogButton from "../../ui/dialog-button.svelte";

interface Props {
	live: RoomSession;
	room: RoomView;
	/** The view on the stage. */
	view: string;
	/** The view that the user has chosen in place of the group's. */
	chosen: string | undefined;
	/** Called when the user has made a choice. */
	onchoice?: () => void;
}

/** Chooses the main view of the stage. */
const { live, room, view, chosen, onchoice }: Props = $props();

const media = $derived(meeting.media);
const views = $derived([
	{ name: "people", label: "People" },
	...enabledSurfaces(room)
		.filter(({ name }) => name !== "dashboard" || live.dashboard || live.mayChange)
		.toReversed()
		.map(({ label, name }) => ({ name, label: word(label) })),
	{ name: "signals", label: "All signals" },
]);

function show(panel: string | null, close: () => void): void {
	router.setQuery({ panel });
	close();
	onchoice?.();
}

function shareScreen(close: () => void): void {
	void media?.setScreen(true);
	close();
	onchoice?.();
}
</script>

<DialogButton label="Show…" icon={Presentation} text="Show…" testid="show">
	{#snippet children(close)}
		<h2>Show</h2>
		<div class="grid grid-cols-2 gap-2">
			{#each views as { label, name } (name)}
				<button
					type="button"
					class="btn px-1"
					class:btn-primary={view === name}
					aria-pressed={view === name}
					onclick={() => show(name, close)}
				>
					{label}
				</button>
			{/each}
			{#if media?.canShareScreen && !media.sending.screen_enabled}
				<button type="button" class="btn col-span-2" onclick={() => shareScreen(close)}>
					Share your screen
				</button>
			{/if}
		</div>
		{#if live.mayChange}
			<p>Everyone follows you to a video, a 3D scene or a dashboard, and sees the pacer when it starts.</p>
		{/if}
		<div class="modal-action flex-wrap">
			{#if chosen !== undefined}
				<button type="button" class="btn" onclick={() => show(null, close)}>Back to the group's view</button>
			{/if}
			<button type="button" class="btn" onclick={close}>Close</button>
		</div>
	{/snippet}
</DialogButton>
