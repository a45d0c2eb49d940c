<script lang="ts">
import Mic from "@lucide/svelte/icons/mic";
import MicOff from "@lucide/svelte/icons/mic-off";
import Pin from "@lucide/svelte/icons/pin";
import type { CallParticipant, VideoSource } from "@sensocto/protocol";
import { onVisibilityChange } from "../../stores/attention/visibility.ts";
import type { Call } from "./call.svelte.ts";
import { isAttended } from "./call-attention.ts";
import OwnVideo from "./own-video.svelte";
import type { Participant } from "./participant.svelte.ts";
import TilePulse from "./pulse/tile-pulse.svelte";

interface Props {
	call: Call;
	/** Undefined for the user's own tile. */
	other: Participant | undefined;
	source: VideoSource;
	isMain: boolean;
	/** Mutes the participant; undefined unless the user is a host. */
	mute: ((id: string) => void) | undefined;
}

const { call, other, source, isMain, mute }: Props = $props();

/** Assumed delay of a participant's voice while there is no video whose delay can be measured, in ms. */
const VOICE_DELAY_MS = 120;

const person: CallParticipant = $derived(
	other?.view ?? { ...call.me!, ...call.media.sending, speaking: call.media.isSpeaking },
);
const name = $derived(person.user_info.name);
const isCamera = $derived(source === "camera");
const player = $derived(other?.players[source]);
const ownTrack = $derived(other === undefined ? call.media.track("camera") : null);
const hasPicture = $derived(
	other !== undefined &&
		(isCamera ? person.video_enabled : person.screen_enabled) &&
		call.wants(other.id)[source] !== "none" &&
		player?.transport !== undefined,
);
const isPinned = $derived(call.pinnedId === person.user_id);
let isVisible = $state(false);
let pinButton = $state<HTMLElement>();

function observe(tile: HTMLElement): () => void {
	const report = (visible: boolean): void => {
		isVisible = visible;
		if (other !== undefined) other.isVisible[source] = visible;
	};
	const stop = onVisibilityChange(tile, report);
	return () => {
		stop();
		report(false);
	};
}

function show(host: HTMLElement): void {
	if (player === undefined) return;
	host.append(player.root);
	player.resume();
}

function pictureTime(): number {
	return call.clock.now() - (player === undefined ? 0 : (player.delayMs ?? VOICE_DELAY_MS));
}

/** The Mute button disappears when it is used, which would send the keyboard focus to the top of the page. */
function muteAndKeepFocus(id: string): void {
	pinButton?.focus();
	mute?.(id);
}

function focus(isOn: boolean): void {
	if (other === undefined || !isCamera) return;
	if (isOn) call.focusedId = other.id;
	else if (call.focusedId === other.id) call.focusedId = undefined;
}
</script>

<li
	class="call-tile"
	class:main={isMain}
	class:own={other === undefined}
	class:speaking={isCamera && person.speaking}
	data-testid="call-tile"
	data-of={person.user_id}
	data-shows={source}
	onpointerenter={() => focus(true)}
	onpointerleave={() => focus(false)}
	onfocusin={() => focus(true)}
	onfocusout={() => focus(false)}
	{@attach observe}
>
	<span class="initial" aria-hidden="true">{[...name][0]?.toUpperCase()}</span>
	<div class="picture" class:whole={!isCamera || isMain} class:shown={hasPicture} {@attach show}></div>
	{#if ownTrack}
		<OwnVideo track={ownTrack} />
	{/if}
	{#if isCamera && isVisible}
		<TilePulse {person} {pictureTime} isAttended={isAttended(call.attention, person.user_id)} />
	{/if}
	{#if other && other.status !== "connected"}
		<span class="state">{other.status === "connecting" ? "Connecting …" : "Cannot connect"}</span>
	{/if}
	<span class="name">
		{#if isCamera && !person.audio_enabled}
			<MicOff size={13} role="img" aria-label="Microphone off" />
		{/if}
		<span>
			{#if other === undefined}
				{name}
				(you)
			{:else if isCamera}
				{name}
			{:else}
				Screen of {name}
			{/if}
		</span>
	</span>
	{#if other && isCamera}
		<span class="tools">
			{#if mute && person.audio_enabled}
				<button
					type="button"
					aria-label="Mute {name}"
					title="Mute {name}"
					onclick={() => muteAndKeepFocus(other.id)}
				>
					<Mic size={15} />
				</button>
			{/if}
			<button
				bind:this={pinButton}
				type="button"
				aria-label="Pin {name}"
				title="Pin {name}"
				aria-pressed={isPinned}
				onclick={() => (call.pinnedId = isPinned ? undefined : other.id)}
			>
				<Pin size={15} />
			</button>
		</span>
	{/if}
</li>

<style>
li {
	position: relative;
	display: grid;
	place-items: center;
	overflow: hidden;
	background: var(--surface-2);
	border-radius: var(--r);
	outline: 2px solid transparent;
	outline-offset: 1px;
}

.speaking {
	outline-color: var(--ok);
}

.initial {
	display: grid;
	place-items: center;
	width: 52px;
	height: 52px;
	font-size: 22px;
	font-weight: 650;
	background: var(--surface-3);
	border-radius: 50%;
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

.name,
.state {
	position: absolute;
	padding: 2px 8px;
	font-size: 12px;
	background: var(--surface-0);
	border-radius: 999px;
}

.name {
	bottom: 6px;
	left: 6px;
	display: flex;
	align-items: center;
	gap: 4px;
	max-width: calc(100% - 12px);
}

.name :global(svg) {
	flex: none;
	color: var(--crit);
}

.name span {
	overflow: hidden;
	text-overflow: ellipsis;
	white-space: nowrap;
}

.tools {
	position: absolute;
	top: 0;
	right: 0;
	display: flex;
}

button {
	display: grid;
	place-items: center;
	width: 44px;
	height: 44px;
	padding: 7px;
	background: var(--surface-0) content-box;
	border-radius: 50%;
	outline-offset: -5px;
}

button[aria-pressed="true"] {
	color: var(--accent-ink);
	background-color: var(--accent);
}

@media (hover: hover) {
	li:not(:hover, :focus-within) button:not([aria-pressed="true"]) {
		opacity: 0;
	}
}
</style>
