<script lang="ts">
import EyeOff from "@lucide/svelte/icons/eye-off";
import Mic from "@lucide/svelte/icons/mic";
import MicOff from "@lucide/svelte/icons/mic-off";
import Pin from "@lucide/svelte/icons/pin";
import type { VideoSource } from "@sensocto/protocol";
import { pulseSignals } from "../../lenses/people/pulse-signals.ts";
import { onVisibilityChange } from "../../stores/attention/visibility.ts";
import { session } from "../../stores/session.svelte.ts";
import type { Call } from "../calls/call.svelte.ts";
import { isAttended } from "../calls/call-attention.ts";
import OwnVideo from "../calls/own-video.svelte";
import TilePulse from "../calls/pulse/tile-pulse.svelte";
import { meeting } from "./meeting.svelte.ts";
import type { Tile } from "./tiles.ts";

interface Props {
	tile: Tile;
	call: Call;
	source?: VideoSource;
	isMain?: boolean;
	/** Colour token of the person. */
	token?: string | undefined;
	/** Mutes the participant; undefined unless the user is a host. */
	mute?: ((id: string) => void) | undefined;
}

/** A participant's camera or shared screen. */
const { tile, call, source = "camera", isMain = false, token = "--s3", mute }: Props = $props();

/** Assumed delay of a participant's voice while there is no video whose delay can be measured, in ms. */
const VOICE_DELAY_MS = 120;

const { body, caller, id, name, other } = $derived(tile);
const isMe = $derived(other === undefined);
const isCamera = $derived(source === "camera");
const player = $derived(other?.players[source]);
const ownTrack = $derived(isMe && meeting.hasSelfView ? call.media.track("camera") : null);
const hasPicture = $derived(
	(isCamera ? caller.video_enabled : caller.screen_enabled) &&
		player?.transport !== undefined &&
		call.wants(id)[source] !== "none",
);
const isPinned = $derived(call.pinnedId === id);
let isVisible = $state(false);
let pinButton = $state<HTMLElement>();

$effect(() => {
	const shown = other;
	if (shown === undefined || !isVisible) return;
	shown.isVisible[source] = true;
	return () => (shown.isVisible[source] = false);
});

function show(host: HTMLElement): void {
	if (player === undefined) return;
	host.append(player.root);
	player.resume();
}

function pictureTime(): number {
	const now = call.clock.isKnown ? call.clock.now() : session.serverNow();
	return now - (player === undefined ? 0 : (player.delayMs ?? VOICE_DELAY_MS));
}

/** The Mute button disappears when it is used, which would send the keyboard focus to the top of the page. */
function muteAndKeepFocus(): void {
	pinButton?.focus();
	mute?.(id);
}

function focus(isOn: boolean): void {
	if (other === undefined || !isCamera) return;
	if (isOn) call.focusedId = id;
	else if (call.focusedId === id) call.focusedId = undefined;
}
</script>

<!-- The tile takes the focus, so that a tap or the keyboard reveals its buttons. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<li
	class="relative flex min-h-0 min-w-0 flex-col overflow-hidden rounded-box bg-surface-2"
	class:main={isMain}
	class:speaking={isCamera && caller.speaking}
	tabindex={isCamera ? 0 : undefined}
	data-testid="person-tile"
	data-of={id}
	data-shows={source}
	style:--colour="var({token})"
	onpointerenter={() => focus(true)}
	onpointerleave={() => focus(false)}
	onfocusin={() => focus(true)}
	onfocusout={() => focus(false)}
	{@attach (node) => onVisibilityChange(node, (visible) => (isVisible = visible))}
>
	<div class="relative grid min-h-0 flex-1 place-items-center [container-type:size]">
		<span
			class="initial grid size-11 place-items-center rounded-full bg-surface-3 text-xl font-heading"
			aria-hidden="true"
		>
			{[...name][0]?.toUpperCase()}
		</span>
		<div class="picture" class:whole={!isCamera} class:shown={hasPicture} {@attach show}></div>
		{#if ownTrack}
			<OwnVideo track={ownTrack} />
		{/if}
		{#if other && other.status !== "connected"}
			<span class="badge-text absolute"
				>{other.status === "connecting" ? "Connecting …" : "Cannot connect"}</span
			>
		{/if}
		<span class="badge-text hstack absolute bottom-1.5 left-1.5 max-w-[calc(100%-12px)] gap-1">
			{#if isCamera && caller.audio_enabled === false}
				<MicOff size={13} class="flex-none" role="img" aria-label="Microphone off" />
			{/if}
			<span class="truncate">
				{#if isMe}
					{name}
					(you)
				{:else if isCamera}
					{name}
				{:else}
					Screen of {name}
				{/if}
			</span>
		</span>
	</div>
	{#if body && isCamera && isVisible}
		<TilePulse
			signals={pulseSignals(body.sensors, body.signals.heart)}
			{pictureTime}
			isAttended={isAttended(call.attention, id)}
		/>
	{/if}
	{#if isCamera}
		<span class="tools absolute top-0 right-0 flex">
			{#if ownTrack}
				<button
					type="button"
					aria-label="Hide my own video"
					title="Hide my own video"
					onclick={() => (meeting.hasSelfView = false)}
				>
					<EyeOff size={15} />
				</button>
			{/if}
			{#if other && mute && caller.audio_enabled}
				<button type="button" aria-label="Mute {name}" title="Mute {name}" onclick={muteAndKeepFocus}>
					<Mic size={15} />
				</button>
			{/if}
			{#if other}
				<button
					bind:this={pinButton}
					type="button"
					aria-label="Pin {name}"
					title="Pin {name}"
					aria-pressed={isPinned}
					onclick={() => (call.pinnedId = isPinned ? undefined : id)}
				>
					<Pin size={15} />
				</button>
			{/if}
		</span>
	{/if}
</li>

<style>
.speaking {
	box-shadow: 0 0 0 2px var(--ok);
}

/* In a low tile, the name and the rates would cover the initial. */
@container (max-height: 96px) {
	.initial {
		visibility: hidden;
	}
}

.picture,
.picture :global(video) {
	position: absolute;
	inset: 0;
	width: 100%;
	height: 100%;
	object-fit: cover;
}

/* A video that is not rendered would not report its frames. */
.picture:not(.shown) {
	opacity: 0;
}

.whole :global(video) {
	object-fit: contain;
}

.badge-text {
	padding: 2px 8px;
	font-size: 12px;
	background: var(--surface-0);
	border-radius: 999px;
}

.tools > * {
	display: grid;
	place-items: center;
	width: var(--touch);
	height: var(--touch);
	padding: 7px;
	background: var(--surface-0) content-box;
	border-radius: 50%;
	outline-offset: -5px;
}

.tools > [aria-pressed="true"] {
	color: var(--accent-ink);
	background-color: var(--accent);
}

li:not(:hover, :focus-within) .tools {
	visibility: hidden;
}
</style>
