<script lang="ts">
import Heart from "@lucide/svelte/icons/heart";
import { untrack } from "svelte";
import { prefersReducedMotion } from "svelte/motion";
import { BREATH_SPAN_MS, breathLevel } from "../../../lenses/people/breath-level.ts";
import { freshness, type PulseSignals } from "../../../lenses/people/pulse-signals.ts";
import { dwell } from "../../../stores/attention/attention.ts";
import { pulse } from "../../../stores/pulse.svelte.ts";
import { streams } from "../../../stores/streams/live-streams.ts";
import type { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";
import { drawBudget } from "../../../ui/draw-budget.ts";
import { BeatPredictor } from "./beat-predictor.ts";

interface Props {
	signals: PulseSignals;
	/** Returns the server time at which the displayed video frame was captured. */
	pictureTime: () => number;
	isAttended: boolean;
}

/** Draws a person's heartbeat as the border of their tile, and their breath as a ring. */
const { signals, pictureTime, isAttended }: Props = $props();

/** Age above which a heart rate is no longer shown, in ms. */
const RATE_MS = 10_000;

/**
 * A key that changes only when the signals do. The sensor directory changes several times a second, which must not
 * restart the subscriptions.
 */
const signalsKey = $derived(JSON.stringify(signals));
let buffers = $state.raw<Partial<Record<keyof typeof signals, StreamBuffer>>>({});
let border = $state<HTMLElement>();
let ring = $state<HTMLElement>();

$effect(() => {
	void signalsKey;
	return untrack(() => {
		const handles = Object.entries(signals).flatMap(([name, signal]) =>
			signal
				? { name, ...streams.acquire(signal.sensorId, signal.attributeId, { seedMs: BREATH_SPAN_MS }) }
				: [],
		);
		buffers = Object.fromEntries(handles.map(({ buffer, name }) => [name, buffer]));
		return () => {
			for (const { release } of handles) release();
		};
	});
});

$effect(() => {
	if (!isAttended) return;
	const releases = Object.values(buffers).map(({ sensorId }) => dwell(sensorId));
	return () => {
		for (const release of releases) release();
	};
});

const rate = $derived.by(() => {
	pulse.tick;
	const buffer = buffers.rate ?? buffers.beats;
	if (buffer === undefined || !(pictureTime() - buffer.lastTime < RATE_MS)) return undefined;
	const bpm = buffer === buffers.rate ? buffer.latest() : 60_000 / buffer.latest();
	return Number.isFinite(bpm) ? Math.round(bpm) : undefined;
});

$effect(() => {
	const { beats, breath } = buffers;
	if (border === undefined && ring === undefined) return;
	const predictor = new BeatPredictor();
	return drawBudget.animate(() => {
		const now = pictureTime();
		if (beats && border) {
			predictor.observe(beats.lastTime, beats.latest(), now);
			border.style.opacity = predictor.glow(now).toFixed(2);
		}
		if (breath && ring) {
			const level = breathLevel(breath.ring, now);
			ring.parentElement!.style.opacity =
				level === undefined ? "0" : freshness(now - breath.lastTime).toFixed(2);
			ring.style.scale = (0.45 + 0.55 * (level ?? 0)).toFixed(2);
		}
	});
});
</script>

{#if buffers.beats && !prefersReducedMotion.current}
	<div class="beat" data-testid="beat" bind:this={border}></div>
{/if}
<div class="hstack absolute top-1.5 left-1.5 gap-1">
	{#if rate !== undefined}
		<span class="hstack gap-1 rounded-full bg-surface-0 px-2 py-0.5 text-xs" data-testid="heart-rate">
			<Heart class="text-(--colour)" size={13} fill="currentColor" aria-hidden="true" />
			<span class="hint">Heart rate</span>
			<b>{rate}</b>
		</span>
	{/if}
	{#if buffers.breath && !prefersReducedMotion.current}
		<span class="hstack rounded-full bg-surface-0 p-0.5 opacity-0" title="Breathing"
			><span
				class="size-4.5 rounded-full border-2 border-(--colour) will-change-transform"
				data-testid="breath"
				bind:this={ring}
			></span></span
		>
	{/if}
</div>

<style>
.beat {
	position: absolute;
	inset: 0;
	border-radius: inherit;
	box-shadow:
		inset 0 0 0 3px var(--colour),
		inset 0 0 18px var(--colour);
	opacity: 0;
	pointer-events: none;
	will-change: opacity;
}
</style>
