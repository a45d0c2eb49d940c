<script lang="ts">
import { pulse } from "../../stores/pulse.svelte.ts";
import type { StreamBuffer } from "../../stores/streams/stream-buffer.ts";

const { buffer }: { buffer: StreamBuffer } = $props();

/** Scale of the orb at full exhalation, relative to full inhalation. */
const EMPTY = 0.45;

const size = $derived(pulse.poll(() => EMPTY + ((1 - EMPTY) * (buffer.latest() || 0)) / 100));
</script>

<span class="flex-none size-18 rounded-full border border-line" aria-hidden="true"
	><span style:transform="scale({size})"></span></span
>

<style>
span span {
	display: block;
	height: 100%;
	border-radius: 50%;
	background: var(--s3);
	forced-color-adjust: none;
	opacity: 0.75;
	/* Matches the interval between values. */
	transition: transform 260ms linear;
}
</style>
