<script lang="ts">
import Pause from "@lucide/svelte/icons/pause";
import Play from "@lucide/svelte/icons/play";
import { SPEEDS } from "../stores/clock/speeds.ts";
import { viewClock } from "../stores/clock/view-clock.svelte.ts";
import { pulse } from "../stores/pulse.svelte.ts";
import { playingSpeed } from "../text/playing-time.ts";

/** `onplay` is called before a replay starts. */
const { onplay }: { onplay?: () => void } = $props();

let speed = $state(1);

const isPlaying = $derived(viewClock.replaySpeed > 0);

// Show the speed of the running replay, which the URL or the previous page may have set.
$effect(() => {
	if (isPlaying) speed = viewClock.replaySpeed;
});

// Switch to live mode when a replay that is faster than real time reaches the present.
$effect(() => {
	pulse.tick;
	if (viewClock.replaySpeed > 1 && viewClock.recordedUntil === undefined && viewClock.behindMs() === 0)
		viewClock.goLive();
});

function toggle(): void {
	if (!isPlaying) onplay?.();
	viewClock.replay(isPlaying ? 0 : speed);
}

function choose(chosen: number): void {
	speed = chosen;
	if (isPlaying) viewClock.replay(chosen);
}
</script>

<button
	type="button"
	aria-label={isPlaying ? "Pause" : "Play from here"}
	data-testid="replay"
	onclick={toggle}
>
	{#if isPlaying}
		<Pause size={16} aria-hidden="true" />
	{:else}
		<Play size={16} aria-hidden="true" />
	{/if}
</button>
<select
	aria-label="Speed"
	data-testid="replay-speed"
	value={speed}
	onchange={(event) => choose(Number(event.currentTarget.value))}
>
	{#each SPEEDS as each (each)}
		<option value={each}>{playingSpeed(each)}</option>
	{/each}
</select>
