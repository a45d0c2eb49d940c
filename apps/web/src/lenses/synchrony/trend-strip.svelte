<script lang="ts">
import { agoText } from "../../text/ago-text.ts";
import { clockTime } from "../../text/clock-time.ts";
import { numberText } from "../../text/number-text.ts";
import { TREND_MS, type TrendPoint, trendPaths } from "./index-trend.ts";

interface Props {
	trend: readonly TrendPoint[];
	end: number;
	isPast: boolean;
	/** Duration of the strip, and the interval between its points, in ms. The defaults are those of the live view. */
	spanMs?: number;
	stepMs?: number;
}

const { trend, end, isPast, spanMs = TREND_MS, stepMs }: Props = $props();

const FIELD = { width: 300, height: 90 };

const paths = $derived(trendPaths(trend, end, FIELD, spanMs, stepMs));
const zero = $derived((FIELD.height * paths.max) / (paths.max - paths.min));
const known = $derived(trend.flatMap(({ index }) => index ?? []));
const summary = $derived(
	known.length === 0
		? "No group index yet."
		: `Group index of the last ${Math.ceil(spanMs / 60_000)} minutes, from ${numberText(Math.min(...known), 2)} to ${numberText(Math.max(...known), 2)}.`,
);
</script>

<div class="trend grid gap-0.75">
	<div class="field" role="img" aria-label={summary}>
		<svg
			class="size-full"
			viewBox="0 0 {FIELD.width} {FIELD.height}"
			preserveAspectRatio="none"
			aria-hidden="true"
		>
			<line x1="0" x2={FIELD.width} y1={zero} y2={zero} class="zero" />
			<path d={paths.line} class="line" />
			<path d={paths.inSync} class="line in" />
		</svg>
		<span class="mark text-caption" style:top="0">1 in step</span>
		<span class="mark text-caption" style:top="{(100 * zero) / FIELD.height}%">0 unrelated</span>
	</div>
	<div class="flex justify-between text-caption" aria-hidden="true">
		{#if isPast}
			<span>{clockTime(end - spanMs)}</span><span>{clockTime(end)}</span>
		{:else}
			<span>{agoText(spanMs)}</span><span>now</span>
		{/if}
	</div>
</div>

<style>
.field {
	position: relative;
	height: 96px;
	background: var(--plot);
	border-radius: 9px;
	overflow: hidden;
}

.zero {
	stroke: var(--text-2);
	stroke-dasharray: 2 5;
	vector-effect: non-scaling-stroke;
}

.line {
	fill: none;
	stroke: var(--text-1);
	stroke-width: 1.6;
	stroke-linejoin: round;
	vector-effect: non-scaling-stroke;
}

.in {
	stroke: var(--accent);
	stroke-width: 2.6;
}

.mark {
	position: absolute;
	left: 5px;
	padding: 1px 4px;
	border-radius: 4px;
	background: color-mix(in srgb, var(--plot) 82%, transparent);
}
</style>
