<script lang="ts">
import Mic from "@lucide/svelte/icons/mic";
import MicOff from "@lucide/svelte/icons/mic-off";
import Video from "@lucide/svelte/icons/video";
import VideoOff from "@lucide/svelte/icons/video-off";
import type { LocalMedia } from "./local-media.svelte.ts";

/** The microphone and camera buttons. With push-to-talk, the user holds the microphone button or the space bar. */
const { media, isCameraBlocked }: { media: LocalMedia; isCameraBlocked: boolean } = $props();

const { audio_enabled: hasAudio, video_enabled: hasVideo } = $derived(media.sending);
const audioLabel = $derived(media.pushToTalk ? "Hold to talk" : hasAudio ? "Mute" : "Unmute");
const videoLabel = $derived(hasVideo ? "Turn off camera" : "Turn on camera");
let talkButton = $state<HTMLElement>();

function talk(isOn: boolean): void {
	if (media.pushToTalk) media.setMicrophone(isOn);
}

function pressed(event: KeyboardEvent): void {
	if (!media.pushToTalk || event.code !== "Space") return;
	const control = (event.target as Element).closest(
		"input, textarea, select, button, summary, [contenteditable]",
	);
	if (control !== null && control !== talkButton) return;
	event.preventDefault();
	if (!event.repeat) talk(true);
}
</script>

<svelte:window
	onkeydown={pressed}
	onkeyup={({ code }) => code === "Space" && talk(false)}
	onblur={() => talk(false)}
/>

<button
	type="button"
	class="btn touch-none rounded-full select-none"
	class:btn-circle={!media.pushToTalk}
	class:btn-success={media.pushToTalk && hasAudio}
	class:off={!hasAudio}
	aria-label={audioLabel}
	title={audioLabel}
	bind:this={talkButton}
	onclick={() => media.pushToTalk || media.setMicrophone(!hasAudio)}
	onpointerdown={({ currentTarget, pointerId }) => {
		currentTarget.setPointerCapture(pointerId);
		talk(true);
	}}
	onlostpointercapture={() => talk(false)}
	oncontextmenu={(event) => media.pushToTalk && event.preventDefault()}
>
	{#if hasAudio}
		<Mic size={18} />
	{:else}
		<MicOff size={18} />
	{/if}
	{#if media.pushToTalk}
		<span class="phone:hidden">{audioLabel}</span>
	{/if}
</button>
<button
	type="button"
	class="btn btn-circle"
	class:off={!hasVideo}
	aria-label={videoLabel}
	title={isCameraBlocked ? "Your camera stays off while this phone measures." : videoLabel}
	disabled={isCameraBlocked}
	onclick={() => media.setCamera(!hasVideo)}
>
	{#if hasVideo}
		<Video size={18} />
	{:else}
		<VideoOff size={18} />
	{/if}
</button>

<style>
.off {
	color: var(--text-1);
	background: none;
	border-color: var(--text-2);
}
</style>
