<script lang="ts">
import HeartIcon from "@lucide/svelte/icons/heart";
import { untrack } from "svelte";
import { prefersReducedMotion } from "svelte/motion";
import { BREATH_SPAN_MS } from "../../../lenses/people/breath-level.ts";
import type { PulseSignals } from "../../../lenses/people/pulse-signals.ts";
import { dwell, listenWhileHidden } from "../../../stores/attention/attention.ts";
import { audio } from "../../../stores/audio.svelte.ts";
import { streams } from "../../../stores/streams/live-streams.ts";
import type { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";
import type { LensEntry } from "../../../tiles/lens-entry.ts";
import { outputDelayMs } from "../audio-timing.ts";
import type { Outputs } from "../outputs.svelte.ts";
import type { RoomClock } from "../room-clock.ts";
import { AHEAD_MS, BeatScheduler, HEART_SPAN_MS, TICK_MS } from "./beat-scheduler.ts";
import { BodySound } from "./body-sound.ts";
import { FeltBody } from "./felt-body.ts";

interface Props {
	people: readonly PulseSignals[];
	/** Signals that this device measures, and does not send. */
	own?: PulseSignals<StreamBuffer> | undefined;
	clock: RoomClock;
	outputs: Outputs;
}

/** Plays the heartbeat and breath of a person or a group while it is mounted. */
const { people, own, clock, outputs }: Props = $props();

/** Length of a vibration with empty and with full lungs, in ms. A longer pulse feels stronger. */
const PULSE_MS = { empty: 25, full: 90 };

/** Interval between the vibrations of a person who shares no heart signal, in ms. */
const BREATH_PULSE_MS = 400;

/** The directory changes several times a second, which must not restart the subscriptions. */
const peopleKey = $derived(JSON.stringify(people));
let body: FeltBody | undefined;
let sound: BodySound | undefined;
let icon = $state<HTMLElement>();
let hasHeart = $state(false);
let hasBreath = $state(false);

$effect(() => {
	void peopleKey;
	const local = own === undefined ? [] : [own];
	return untrack(() => {
		const releases: (() => void)[] = [];
		const subscribe = (signal: LensEntry | undefined, seedMs: number) => {
			if (signal === undefined) return undefined;
			const { buffer, release } = streams.acquire(signal.sensorId, signal.attributeId, { seedMs });
			releases.push(release, dwell(signal.sensorId));
			return buffer;
		};
		body = new FeltBody([
			...local,
			...people.map(({ beats, breath, rate }) => ({
				beats: subscribe(beats, HEART_SPAN_MS),
				rate: subscribe(rate, HEART_SPAN_MS),
				breath: subscribe(breath, BREATH_SPAN_MS),
			})),
		]);
		return () => {
			for (const release of releases) release();
		};
	});
});

$effect(() => {
	if (!outputs.hasSound) return;
	const stopListening = listenWhileHidden();
	const release = audio.use((context) => {
		sound = new BodySound(context, release);
	});
	return () => {
		stopListening();
		if (sound === undefined) release();
		sound?.stop();
		sound = undefined;
	};
});

$effect(() => {
	const scheduler = new BeatScheduler();
	let pulsedAt = 0;
	const timer = setInterval(() => {
		if (!clock.isKnown) return;
		const now = clock.now();
		const earliest = now + (sound ? outputDelayMs(sound.context) : 0);
		const [heart, breath] = [body?.heart(now), body?.breath(earliest)];
		[hasHeart, hasBreath] = [heart !== undefined, breath !== undefined];
		// Sounds that are scheduled on an interrupted audio clock would all play together when it continues.
		const audible = sound?.context.state === "running" ? sound : undefined;
		audible?.breathe(breath);
		const pulseMs = PULSE_MS.empty + (PULSE_MS.full - PULSE_MS.empty) * (breath?.level ?? 0.5);
		const beat = heart && scheduler.next(heart, earliest, earliest + AHEAD_MS);
		if (beat) {
			audible?.beat(beat.at - now, beat.strength);
			setTimeout(() => pulse(pulseMs * beat.strength), beat.at - now);
		} else if (!heart && breath && now - pulsedAt >= BREATH_PULSE_MS) {
			pulsedAt = now;
			outputs.vibrate(Math.round(pulseMs * breath.strength));
		}
	}, TICK_MS);
	return () => clearInterval(timer);
});

function pulse(ms: number): void {
	outputs.vibrate(Math.round(ms));
	if (!prefersReducedMotion.current)
		icon?.animate({ scale: [1.35, 1] }, { duration: 300, easing: "ease-out" });
}
</script>

<p class="hstack gap-1.5" role="status" data-testid="feel-status">
	<span class="text-muted" class:beating={hasHeart} bind:this={icon}
		><HeartIcon size={16} fill="currentColor" aria-hidden="true" /></span
	>
	{#if hasHeart && hasBreath}
		Heartbeat and breath
	{:else if hasHeart}
		Heartbeat only
	{:else if hasBreath}
		Breath only
	{:else}
		Waiting for a signal …
	{/if}
</p>

<style>
.beating {
	color: var(--accent);
}
</style>
