<script lang="ts">
import Pause from "@lucide/svelte/icons/pause";
import Play from "@lucide/svelte/icons/play";
import SkipBack from "@lucide/svelte/icons/skip-back";
import SkipForward from "@lucide/svelte/icons/skip-forward";
import type { MediaItem, SharedMedia } from "@sensocto/protocol";
import { SvelteSet } from "svelte/reactivity";
import { audio } from "../../../../stores/audio.svelte.ts";
import { router } from "../../../../stores/navigation/router.svelte.ts";
import { playingTime } from "../../../../text/playing-time.ts";
import { isIos } from "../../../../ui/is-ios.ts";
import JoinPrompt from "../join-prompt.svelte";
import PlaylistCard from "../playlist/playlist-card.svelte";
import { SharedPlaylist } from "../playlist/shared-playlist.svelte.ts";
import type { PlaylistRoom, SurfaceProps } from "../surface.ts";
import { expectedPosition, isOverdue } from "./follower.ts";
import MediaScreen from "./media-screen.svelte";
import PlayableSource from "./playable-source.svelte";
import type { RoomEvents } from "./player.ts";
import sampleUrl from "./sample.webm?url";

const { live, mayForce, clock, now }: SurfaceProps<PlaylistRoom> = $props();

const playlist = new SharedPlaylist<SharedMedia>(() => live, "media");
const { act, ask } = playlist;
/** On iOS, only the hardware buttons change the volume. A page can only mute. */
const hasVolume = !isIos(navigator);

let volume = $state(0.8);
let isMuted = $state(false);
/** The item that this tab stays on while it plays independently. */
let soloId = $state<string>();
let drift = $state<number>();
/** Third-party hosts that the user has agreed to load media from. */
const agreed = new SvelteSet<string>();
/** Whether the button that joins playback is on the screen. If not, a prompt offers the same. */
let isJoinVisible = $state(true);
let isPromptDismissed = $state(false);

const player = $derived(playlist.shared?.player);
const { isMine, item } = $derived(playlist);
const isPlaying = $derived(player?.state === "playing");
const position = $derived(player === undefined ? 0 : expectedPosition(player, now));
const solo = $derived(playlist.shared?.items.find(({ id }) => id === soloId));
const isSolo = $derived(solo !== undefined);
const shown = $derived(solo ?? item);
const host = $derived(shown === undefined ? "" : hostOf(shown));
const hasJoined = $derived(host === "" ? audio.isUnlocked : agreed.has(host));

// Advances the playlist even if no listener is allowed to report the end, or there are no listeners.
$effect(() => {
	if (
		item &&
		player &&
		playlist.takesPart &&
		isOverdue(item, player, Math.min(now, clock.now())) &&
		clock.isKnown
	)
		reportEnd(item.id);
});

function reportEnd(id: string): void {
	// A lost report is sent again when the item is overdue.
	ask({ do: "ended", item_id: id, revision: player?.revision }).catch(() => {});
}

/** Returns the third-party host that this device contacts to play an item; empty for this server. */
function hostOf({ kind, source }: MediaItem): string {
	if (kind === "youtube") return "YouTube";
	return source.startsWith("/") ? "" : new URL(source).hostname;
}

function join(): void {
	audio.unlock();
	agreed.add(host);
}

function joinFromPrompt(): void {
	join();
	// Music plays in the background, so the user can stay with the signals.
	if (shown?.kind !== "audio" && !live.peer) router.setQuery({ panel: "media" });
}

function observeJoinButton(button: HTMLElement): () => void {
	const observer = new IntersectionObserver((entries) => (isJoinVisible = entries.at(-1)!.isIntersecting));
	observer.observe(button);
	return () => observer.disconnect();
}

// Ask again the next time that playback starts.
$effect(() => {
	if (!isPlaying) isPromptDismissed = false;
});

function toggle(): Promise<void> {
	join();
	return act(isPlaying ? "pause" : "play");
}

async function sampleVideo(): Promise<File> {
	// Browsers allow playback only if it is unlocked during the tap.
	audio.unlock();
	const response = await fetch(sampleUrl);
	return new File([await response.blob()], "Pendulum wave.webm");
}

/** Returns the callbacks that forward player events to the room. */
const eventsOf = (id: string): RoomEvents => ({
	ended: () => {
		if (!isSolo) reportEnd(id);
	},
	described: (facts) => void ask({ do: "describe", item_id: id, ...facts }).catch(() => {}),
});
</script>

<PlaylistCard
	{playlist}
	{mayForce}
	{now}
	roomId={live.room?.id ?? ""}
	label="Watch and listen together"
	heading="Watch together"
	invitation="Add a video or music. Playback is synchronised for everyone in the room."
	entries="Playlist"
	choose="play"
	accept="audio/*,video/*"
	placeholder="YouTube or file link"
	testid="media-file"
	sample={{ create: sampleVideo, onAdded: () => act("play") }}
>
	{#if item && shown && player}
		{#if shown.title !== ""}
			<p class="font-semibold wrap-anywhere">{shown.title}</p>
		{/if}
		{#if hasJoined}
			{#key shown.id}
				<PlayableSource source={shown.source} download={live.peer?.download}>
					{#snippet children(source)}
						<MediaScreen
							item={{ ...shown, source }}
							state={player}
							{clock}
							{volume}
							{isMuted}
							{isSolo}
							roomEvents={eventsOf(shown.id)}
							onDrift={(ms) => (drift = ms)}
						/>
					{/snippet}
				</PlayableSource>
			{/key}
		{:else}
			<button type="button" class="come" data-testid="watch" onclick={join} {@attach observeJoinButton}>
				<Play size={28} />
				{isPlaying ? "Join playback" : "Open"}
				{#if host !== ""}
					<small class="text-soft">Loads from {host}, which can see your IP address.</small>
				{/if}
			</button>
			{#if isPlaying && !isJoinVisible && !isPromptDismissed}
				<JoinPrompt
					heading="Playing in this room"
					action="Join playback"
					title={shown.title}
					{host}
					join={joinFromPrompt}
					dismiss={() => (isPromptDismissed = true)}
				/>
			{/if}
		{/if}
		<div class="transport cluster gap-x-2.5 gap-y-1 text-soft" data-tools>
			<button type="button" aria-label="Back" disabled={!isMine} onclick={() => act("previous")}>
				<SkipBack size={18} />
			</button>
			<button
				type="button"
				aria-label={isPlaying ? "Pause" : "Play"}
				disabled={!isMine}
				onclick={toggle}
				data-testid="play"
			>
				{#if isPlaying}
					<Pause size={22} />
				{:else}
					<Play size={22} />
				{/if}
			</button>
			<button type="button" aria-label="Next" disabled={!isMine} onclick={() => act("next")}>
				<SkipForward size={18} />
			</button>
			<div class="seek hstack">
				<span>{playingTime(position)}</span>
				<input
					type="range"
					aria-label="Position"
					min="0"
					max={item.duration_ms ?? 0}
					value={Math.min(position, item.duration_ms ?? 0)}
					disabled={!isMine || item.duration_ms === null}
					onchange={(event) => act("seek", { position_ms: Number(event.currentTarget.value) })}
				>
				<span>{item.duration_ms === null ? "" : playingTime(item.duration_ms)}</span>
			</div>
		</div>
		<div class="cluster gap-x-2.5 gap-y-1 text-soft" data-tools>
			{#if hasVolume}
				<label class="hstack gap-2 touch-target"
					>Volume <input type="range" min="0" max="1" step="0.05" bind:value={volume}></label
				>
			{:else}
				<label class="hstack gap-2 touch-target"
					><input type="checkbox" class="toggle toggle-sm" bind:checked={isMuted}>
					Mute</label
				>
			{/if}
			<label class="solo hstack gap-2 touch-target">
				<input
					type="checkbox"
					class="toggle toggle-sm"
					checked={isSolo}
					onchange={() => (soloId = isSolo ? undefined : item.id)}
				>
				Play independently
			</label>
			{#if drift !== undefined && hasJoined && clock.isKnown}
				<span data-testid="in-sync" data-drift={Math.round(drift)}>
					in sync ± {Math.max(10, Math.ceil((Math.abs(drift) + clock.uncertaintyMs) / 10) * 10)} ms
				</span>
			{/if}
		</div>
	{/if}
</PlaylistCard>

<style>
.come {
	display: grid;
	place-items: center;
	align-content: center;
	gap: 8px;
	aspect-ratio: 16 / 9;
	padding: 12px;
	border-radius: 8px;
	background: var(--surface-2);
	overflow-wrap: anywhere;
}

/* Wraps to its own line if it would be too short for touch input. */
.seek {
	flex: 1 1 240px;
	gap: 10px;
	min-width: 0;
}

.transport button {
	display: grid;
	place-items: center;
	flex: none;
	width: var(--touch);
	height: var(--touch);
	border-radius: 50%;
	color: var(--text-0);
}

.transport button:disabled {
	cursor: default;
	opacity: 0.45;
}

.transport button:hover:enabled {
	background: var(--surface-2);
}

input[type="range"] {
	flex: 1;
	min-width: 40px;
	height: var(--touch);
	accent-color: var(--accent);
}
</style>
