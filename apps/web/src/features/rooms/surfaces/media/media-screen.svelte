<script lang="ts">
import type { MediaItem, PlayerState } from "@sensocto/protocol";
import { untrack } from "svelte";
import { audio } from "../../../../stores/audio.svelte.ts";
import { callNow } from "../../../../stores/call-now.svelte.ts";
import { videoFeedback } from "../../../../stores/video-feedback.svelte.ts";
import Problem from "../../../../ui/problem.svelte";
import type { RoomClock } from "../../room-clock.ts";
import { FilePlayer } from "./file-player.ts";
import { Follower } from "./follower.ts";
import type { Player, PlayerEvents, RoomEvents } from "./player.ts";
import { embedUrl, YouTubePlayer } from "./youtube-player.ts";

interface Props {
	item: MediaItem;
	state: PlayerState;
	clock: RoomClock;
	volume: number;
	isMuted: boolean;
	/** Plays independently of the room, with the player's own controls. */
	isSolo: boolean;
	roomEvents: RoomEvents;
	/** Called a few times per second with how far the player is ahead of the room, in ms. */
	onDrift: (driftMs: number | undefined) => void;
}

const { item, state: room, clock, volume, isMuted, isSolo, roomEvents, onDrift }: Props = $props();

const LOOK_MS = 250;

/** Share of the volume that remains while someone speaks in a call. */
const DUCKED = 0.25;

let place = $state<HTMLElement>();
let player = $state.raw<Player>();
let problem = $state("");
let isBlocked = $state(false);

const dimming = $derived(videoFeedback.share < 1 ? `brightness(${videoFeedback.share})` : undefined);

$effect(() => {
	if (place === undefined) return;
	const made = untrack(() => makePlayer(place!));
	player = made;
	return () => made.close();
});

function makePlayer(at: HTMLElement): Player {
	const events: PlayerEvents = {
		...roomEvents,
		failed: (reason) => (problem = reason),
		blocked: (value) => (isBlocked = value),
	};
	if (item.kind === "youtube") return new YouTubePlayer(at as HTMLIFrameElement, events);
	at.append(audio.media[item.kind]);
	return new FilePlayer(audio.media[item.kind], item.source, events);
}

$effect(() => {
	if (item.kind !== "youtube") audio.media[item.kind].controls = isSolo;
});
$effect(() => player?.setMuted(isMuted));
$effect(() => player?.setVolume((callNow.hasSpeech ? DUCKED : 1) * videoFeedback.share * volume));

$effect(() => {
	if (player === undefined || isSolo) return onDrift(undefined);
	const follower = new Follower(player, () => clock.now());
	const look = (): void => {
		const state = room;
		// Wait for the server time: by the device's clock the item might have ended, which would end it for everyone.
		if (clock.isKnown) follower.follow(state);
		onDrift(follower.driftMs);
	};
	// Apply state changes immediately.
	$effect(look);
	const timer = setInterval(look, LOOK_MS);
	return () => {
		clearInterval(timer);
		player?.setRate(1);
	};
});
</script>

{#if item.kind === "youtube"}
	<iframe
		bind:this={place}
		style:--dimming={dimming}
		src={embedUrl(item.source, location.origin)}
		title={item.title || "Video"}
		allow="autoplay; encrypted-media; fullscreen; picture-in-picture"
		referrerpolicy="strict-origin-when-cross-origin"
	></iframe>
{:else}
	<div class="contents" style:--dimming={dimming} bind:this={place}></div>
{/if}
{#if problem}
	<Problem message={problem} />
{:else if isBlocked && room.state === "playing" && !isSolo}
	{#if item.kind === "youtube"}
		<!-- The browser accepts only a tap inside YouTube's frame. -->
		<p role="status">Tap the video to start playback.</p>
	{:else}
		<button type="button" class="btn btn-primary" onclick={() => player?.play()}>Tap to play</button>
	{/if}
{/if}

<style>
iframe,
div :global(video) {
	display: block;
	width: 100%;
	aspect-ratio: 16 / 9;
	border: 0;
	border-radius: 8px;
	background: #000;
	filter: var(--dimming, none);
}

div :global(audio) {
	width: 100%;
}
</style>
