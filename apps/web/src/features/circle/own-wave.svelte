<script lang="ts">
import { session } from "../../stores/session.svelte.ts";
import { BODY_SOURCES } from "../../stores/source-quality.ts";
import { numberText } from "../../text/number-text.ts";
import { drawBudget } from "../../ui/draw-budget.ts";
import { meeting } from "../meeting/meeting.svelte.ts";
import type { RoomPerson } from "../meeting/room-people.ts";
import BodyWave from "./body-wave.svelte";
import CoherenceRing from "./coherence-ring.svelte";
import { PaceHint } from "./cue-rules.ts";
import { LiveBody } from "./live-body.svelte.ts";
import { COHERENCE_SPAN_MS } from "./live-coherence.ts";
import type { PacerHistory } from "./pacer-history.svelte.ts";
import { pacerPath } from "./wave-path.ts";

/** The user's heart rate over the pacer's wave, with their pulse, breathing rate and coherence. */
const { person, pacerHistory }: { person: RoomPerson; pacerHistory: PacerHistory } = $props();

/** Interval between two drawings, in ms. The wave moves by about a pixel in this time. */
const DRAW_MS = 100;

const body = new LiveBody(
	() => person,
	COHERENCE_SPAN_MS,
	(time) => pacerHistory.rateAt(time),
);
const { breathingRate, coherence, pulse } = $derived(body);
let now = $state(session.serverNow());
const pacer = $derived(pacerPath(pacerHistory.levelAt, now));

const paceHint = new PaceHint();
const isTooFast = $derived(paceHint.next(body.isTooFast, body.now));
/** The stage shows one hint at a time, and the advice for a poor signal comes first. */
const hasAdvice = $derived(
	BODY_SOURCES.map((id) => meeting.sensor?.view(id)).some(
		(view) => view?.phase === "on" && view.quality !== "good",
	),
);
const hasHint = $derived(isTooFast && !hasAdvice && pacerHistory.rateAt(body.now) !== undefined);

$effect(() => {
	const timer = setInterval(() => {
		const time = session.serverNow();
		if (!document.hidden && Math.abs(time - now) >= drawBudget.intervalMs) now = time;
	}, DRAW_MS);
	return () => clearInterval(timer);
});
</script>

<section class="card-surface overflow-hidden" aria-label="Your last minute" data-testid="own-wave">
	<div class="hstack gap-x-3 px-3 pt-1.5 text-sm text-soft" data-numbers>
		{#if pulse !== undefined}
			<span class="whitespace-nowrap" data-testid="own-pulse"><b>{numberText(pulse, 0)}</b> bpm</span>
		{/if}
		{#if breathingRate && !breathingRate.isEstimated}
			<span class="whitespace-nowrap"><b>{numberText(breathingRate.value, 1)}</b> breaths/min</span>
		{/if}
		{#if body.wave === "heart"}
			<span class="hstack ml-auto min-h-7 min-w-0 gap-1.5 leading-none" data-testid="coherence">
				{#if coherence.level > 0}
					<span class="max-[380px]:sr-only">Coherence</span>
					<CoherenceRing level={coherence.level} />
					<span class="font-semibold text-strong">{coherence.text}</span>
				{:else if coherence.isOtherPace}
					<span class="text-right">{coherence.text}</span>
				{:else}
					<span class="text-right text-xs">Coherence: {coherence.text}</span>
				{/if}
			</span>
		{/if}
	</div>
	<div class="plot"><BodyWave {body} {pacer} {now} /></div>
	<p class="pace" role="status" data-testid="pace-hint">
		{hasHint ? "No hurry. Let each breath take a little longer." : ""}
	</p>
	<p class="legend" hidden={hasHint}>
		<span
			><i class="h-0.5 bg-(--colour)"></i>{body.wave === "heart" ? "Your heart rate" : "Your breathing"}</span
		>
		{#if pacer}
			<span><i class="h-2 bg-(--glow) opacity-40"></i>Pacer</span>
		{/if}
	</p>
</section>

<style>
b {
	color: var(--text-0);
	font-size: 18px;
	font-variant-numeric: tabular-nums;
}

.plot {
	--wave-width: 2.5px;
	height: clamp(44px, 14dvh - 36px, 110px);
}

.legend:not([hidden]) {
	display: flex;
	gap: 12px;
	padding: 1px 12px 3px;
	color: var(--text-2);
	font-size: 11px;
	line-height: 16px;
}

/* The hint takes the legend's place and height, so that the pacer does not jump. */
.pace {
	padding-inline: 12px;
	font-size: 13px;
	line-height: 20px;
	text-align: center;
}

i {
	display: inline-block;
	width: 12px;
	margin-right: 5px;
	vertical-align: middle;
	border-radius: 2px;
}
</style>
