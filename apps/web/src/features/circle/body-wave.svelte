<script lang="ts">
import type { LiveBody } from "./live-body.svelte.ts";
import { ratesOf, recentPoints, WAVE_BOX, wavePath } from "./wave-path.ts";

interface Props {
	body: LiveBody;
	/** The path of the pacer's wave. */
	pacer: string;
	/** The server time at the right edge, in ms. */
	now: number;
}

/** The last minute of a person's heart rate, or else of their breathing, over the pacer's wave. */
const { body, pacer, now }: Props = $props();

/** The smallest range of the heart rate's scale, in beats per minute. */
const MIN_RATE_RANGE = 10;

const line = $derived.by(() => {
	const { beats, breath, rate } = body;
	if (body.wave === "breath") return wavePath(recentPoints(breath!, now), now, 0);
	const fromBeats = beats ? ratesOf(recentPoints(beats, now)) : [];
	const rates = fromBeats.length < 2 && rate ? recentPoints(rate, now) : fromBeats;
	return wavePath(rates, now, MIN_RATE_RANGE);
});
</script>

<svg viewBox="0 0 {WAVE_BOX.width} {WAVE_BOX.height}" preserveAspectRatio="none" aria-hidden="true">
	<path class="pacer" d={pacer} />
	<path class="line" d={line} data-testid="wave" />
</svg>

<style>
svg {
	display: block;
	width: 100%;
	height: 100%;
}

.pacer {
	fill: color-mix(in srgb, var(--glow) 70%, var(--glow-core));
	fill-opacity: 0.22;
}

.line {
	fill: none;
	stroke: var(--colour);
	stroke-width: var(--wave-width, 1.75px);
	stroke-linecap: round;
	stroke-linejoin: round;
	vector-effect: non-scaling-stroke;
}
</style>
