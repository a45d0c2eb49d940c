<script lang="ts">
import { type BreathStage, pacerAt } from "@sensocto/protocol";
import { untrack } from "svelte";
import { prefersReducedMotion } from "svelte/motion";
import { numberText } from "../../../../text/number-text.ts";
import { word } from "../../../../text/word.ts";
import { drawBudget } from "../../../../ui/draw-budget.ts";
import { pacerOutputs as outputs } from "../../outputs.svelte.ts";
import type { RoomClock } from "../../room-clock.ts";
import type { RoomSession } from "../../room-session.svelte.ts";
import { EMPTY_SCALE, lungLevel } from "./lung-level.ts";
import { playPacer } from "./play-pacer.ts";
import { soundChoices } from "./sound-choices.svelte.ts";

interface Props {
	live: RoomSession;
	clock: RoomClock;
	/** The text in the still circle while the pacer is stopped. Without it, a stopped pacer shows nothing. */
	restText?: string | undefined;
	/** Whether the circle is small, with its text beside it. */
	isSmall?: boolean;
}

/** Renders the room's pacer as animation, sound and vibration. */
const { live, clock, restText, isSmall = false }: Props = $props();

/** The vibration patterns differ in length and count, because browsers cannot vary the strength. */
const STAGES: Record<BreathStage, { label: string; vibration: number[] }> = {
	inhale: { label: "Breathe in", vibration: [250] },
	hold: { label: "Hold", vibration: [40] },
	exhale: { label: "Breathe out", vibration: [80, 100, 80] },
	hold_out: { label: "Hold", vibration: [40] },
};

/** A stage that is further advanced than this gets no vibration, e.g. after a late join. */
const MAX_CUE_PROGRESS = 0.2;

/** Longest time between two drawings with which a person can still follow the circle, in ms. */
const MAX_DRAW_MS = 100;

const pacer = $derived(live.pacer);
const { isPaced } = $derived(live);
let stage = $state<BreathStage>();
let rate = $state<number>();
let orb = $state<HTMLElement>();

$effect(() => {
	const sound = soundChoices.pacer;
	if (isPaced && outputs.hasSound) return untrack(() => playPacer(sound, () => pacer, clock));
});

$effect(() => {
	if (!orb) return;
	const { style } = orb;
	const stop = drawBudget.animate(() => {
		const position = pacer && clock.isKnown ? pacerAt(pacer, clock.now()) : undefined;
		if (position === undefined) return;
		const next = position.phase < 0 ? undefined : position.stage;
		if (next !== undefined && next !== stage && position.progress < MAX_CUE_PROGRESS)
			outputs.vibrate(STAGES[next].vibration);
		stage = next;
		rate = Math.round(position.rate * 10) / 10;
		const level = (EMPTY_SCALE + (1 - EMPTY_SCALE) * lungLevel(position)).toFixed(4);
		// With reduced motion, the circle changes its brightness instead of its size.
		style.scale = prefersReducedMotion.current ? "1" : level;
		style.opacity = prefersReducedMotion.current ? level : "1";
	}, MAX_DRAW_MS);
	return () => {
		stop();
		stage = undefined;
	};
});
</script>

{#if isPaced}
	<div class="pacer" class:small={isSmall} data-testid="pacer">
		<div class="lungs" aria-hidden="true">
			<div class="orb" style:scale={EMPTY_SCALE} bind:this={orb}></div>
		</div>
		<div class="words">
			<p class="stage" role="status" data-testid="pacer-stage">
				{stage === undefined ? "Get ready" : word(STAGES[stage].label)}
			</p>
			{#if rate !== undefined && !isSmall}
				<p class="rate" data-numbers>{numberText(rate, 1)} per minute</p>
			{/if}
		</div>
	</div>
{:else if restText !== undefined}
	<div class="pacer" data-testid="still-centre">
		<div class="lungs" aria-hidden="true"><div class="still"></div></div>
		<p class="words rest">{restText}</p>
	</div>
{/if}

<style>
.pacer {
	--size: var(--pacer-size, 220px);
	display: grid;
	place-items: center;
}

.pacer > * {
	grid-area: 1 / 1;
}

.lungs {
	width: var(--size);
	height: var(--size);
	border-radius: 50%;
}

/* The outline marks full lungs. */
.lungs:has(.orb) {
	background: color-mix(in srgb, var(--accent) 4%, transparent);
	box-shadow: inset 0 0 0 1px color-mix(in srgb, var(--accent) 30%, transparent);
}

.lungs > * {
	width: 100%;
	height: 100%;
	border-radius: 50%;
}

/* The middle is translucent, so that the words are readable at every size. */
.orb {
	background: radial-gradient(
		closest-side,
		color-mix(in srgb, var(--glow-core) 20%, transparent) 10%,
		color-mix(in srgb, color-mix(in srgb, var(--glow), var(--glow-core)) 42%, transparent) 66%,
		color-mix(in srgb, var(--glow) 82%, transparent) 95%,
		var(--glow)
	);
	box-shadow: 0 0 calc(var(--size) / 6) color-mix(in srgb, var(--glow) 32%, transparent);
	will-change: scale;
}

.still {
	background: radial-gradient(closest-side, var(--surface-1) 55%, var(--surface-2));
	box-shadow: inset 0 0 0 1px var(--line);
	scale: 0.8;
}

/* Forced colours remove gradients and shadows. */
@media (forced-colors: active) {
	.lungs:has(.orb) {
		outline: 1px dashed;
	}

	.orb {
		border: 4px solid;
	}
}

.words {
	position: relative;
	text-align: center;
}

.stage {
	font-size: clamp(13px, var(--size) * 0.08, 28px);
	font-weight: 600;
	line-height: 1.2;
}

.rate {
	color: var(--text-1);
	font-size: clamp(10px, var(--size) * 0.045, 14px);
}

.rest {
	max-width: max(88px, var(--size) * 0.48);
	color: var(--text-1);
	font-size: clamp(12px, var(--size) * 0.06, 18px);
	line-height: 1.25;
}

.small {
	display: flex;
	gap: 8px;
}

.small .words {
	width: 76px;
	text-align: left;
}
</style>
