<script lang="ts">
import type { Snippet } from "svelte";
import { duration } from "../../../text/duration.ts";
import { roundedText, significantText } from "../../../text/number-text.ts";
import { word } from "../../../text/word.ts";
import { peakBin, powerOfBand } from "./spectrum-peak.ts";

interface Props {
	density: readonly number[];
	stepHz: number;
	/** The signal's unit. */
	unit: string;
	/** A further field next to the frequency range. */
	children: Snippet;
}

const { density, stepHz, unit, children }: Props = $props();

/** The plot's area, in px. */
const AREA = { left: 42, top: 8, height: 190 };
/** Without a limit, the rounding errors beside a pure tone would take most of the height. */
const MAX_DECADES = 8;
const MIN_BINS = 8;
const ZOOMS = [1, 2, 5, 10, 20, 50, 100, 200];
/** A slower peak is also given as a period. */
const SLOW_HZ = 0.5;

let width = $state(400);
let chosenZoom = $state(1);
let fromHz = $state<number | null>(null);
let toHz = $state<number | null>(null);
/** The bin at which the pointer was pressed. */
let anchor: number | undefined;

const maxBin = $derived(density.length - 1);
const zooms = $derived(ZOOMS.filter((each) => maxBin / each >= MIN_BINS));
const zoom = $derived(Math.min(chosenZoom, zooms.at(-1)!));
const lastBin = $derived(Math.floor(maxBin / zoom));
const levels = $derived(density.slice(0, lastBin + 1).map((value) => Math.log10(value || Number.MIN_VALUE)));
const top = $derived(Math.floor(Math.max(...levels)) + 1);
const decades = $derived(Math.min(MAX_DECADES, top - Math.floor(Math.min(...levels))));
const peak = $derived(peakBin(density));
/** The bin of the readout. It returns to the peak when the plot changes. */
let bin = $derived(Math.min(lastBin, peak ?? 1));

const xOf = (at: number): number => AREA.left + (at / lastBin) * (width - AREA.left);
const yOf = (level: number): number => AREA.top + Math.min(1, (top - level) / decades) * AREA.height;
const points = $derived(
	levels.map((level, at) => `${xOf(at).toFixed(1)},${yOf(level).toFixed(1)}`).join(" "),
);
const ticksHz = $derived.by(() => {
	const endHz = lastBin * stepHz;
	const leastHz = endHz / (endHz < 0.1 ? 4 : 7);
	const power = 10 ** Math.floor(Math.log10(leastHz));
	const tickHz = power * ([1, 2, 5].find((factor) => factor * power >= leastHz) ?? 10);
	return Array.from({ length: Math.ceil((0.96 * endHz) / tickHz) }, (_, index) => index * tickHz);
});
const powerUnit = $derived.by(() => {
	if (unit === "") return "";
	return /^\p{L}+$/u.test(unit) ? `${unit}²` : `(${unit})²`;
});
const densityUnit = $derived(powerUnit === "" ? word("per Hz") : `${powerUnit}/Hz`);
const band = $derived.by(() => {
	if (fromHz === null || toHz === null || fromHz >= toHz) return undefined;
	const power = powerOfBand(density, stepHz, fromHz, toHz);
	const xAt = (hz: number): number => xOf(Math.min(lastBin, Math.max(0, hz / stepHz)));
	const share = power / powerOfBand(density, stepHz, 0, Number.POSITIVE_INFINITY);
	return { power, share, left: xAt(fromHz), right: xAt(toHz) };
});
const readout = $derived(
	`${significantText(bin * stepHz, 5)} Hz: ${significantText(density[bin]!, 4)} ${densityUnit}`,
);

function point({ buttons, offsetX, type }: PointerEvent): void {
	const share = (offsetX - AREA.left) / (width - AREA.left);
	bin = Math.round(Math.min(1, Math.max(0, share)) * lastBin);
	if (type === "pointerdown") anchor = bin;
	if (buttons === 0) anchor = undefined;
	if (anchor === undefined || anchor === bin) return;
	// The borders lie between bins, so that their rounding does not matter.
	fromHz = Number((Math.max(0, Math.min(anchor, bin) - 0.5) * stepHz).toPrecision(4));
	toHz = Number(((Math.max(anchor, bin) + 0.5) * stepHz).toPrecision(4));
}
</script>

<div class="min-w-0" bind:clientWidth={width}>
	<div class="font-semibold" data-testid="spectrum-peak">
		{#if peak === undefined}
			No distinct peak
		{:else}
			<span>Peak at {significantText(peak * stepHz, 5)} Hz (± {significantText(stepHz / 2, 2)})</span>
			{#if peak * stepHz < SLOW_HZ}
				<span class="block">Period: {duration(1_000 / (peak * stepHz))}</span>
			{/if}
		{/if}
	</div>
	<p data-testid="spectrum-readout">{readout}</p>
	<input
		class="sr-only"
		type="range"
		min="0"
		max={lastBin}
		bind:value={bin}
		aria-label="Frequency"
		aria-valuetext={readout}
	>
	<svg
		width="100%"
		height={AREA.top + AREA.height + 22}
		aria-hidden="true"
		onpointerdown={point}
		onpointermove={point}
	>
		{#each { length: decades + 1 } as _, index (index)}
			{@const y = yOf(top - index)}
			<line x1={AREA.left} x2={width} y1={y} y2={y} />
			<text x="0" y={y + 5}>
				10
				<tspan dy="-4" font-size="10">{top - index}</tspan>
			</text>
		{/each}
		{#each ticksHz as hz (hz)}
			{@const x = xOf(hz / stepHz)}
			<line x1={x} x2={x} y1={AREA.top} y2={AREA.top + AREA.height} />
			<text {x} y={AREA.top + AREA.height + 18} text-anchor="middle">
				{#if hz === 0}
					{hz}
					Hz
				{:else}
					{significantText(hz)}
				{/if}
			</text>
		{/each}
		{#if band}
			<rect x={band.left} y={AREA.top} width={band.right - band.left} height={AREA.height} />
		{/if}
		<polyline {points} />
		<circle cx={xOf(bin)} cy={yOf(levels[bin]!)} r="4" />
	</svg>
</div>
<div class="grid grid-cols-2 gap-3">
	<label class="field">
		<span>Highest frequency</span>
		<select class="select" bind:value={() => zoom, (value) => (chosenZoom = value)}>
			{#each zooms as each (each)}
				<option value={each}>{significantText((maxBin * stepHz) / each, 3)} Hz</option>
			{/each}
		</select>
	</label>
	{@render children()}
	<label class="field">
		<span>Band from (Hz)</span>
		<input class="input" type="number" min="0" step="any" bind:value={fromHz}>
	</label>
	<label class="field">
		<span>Band to (Hz)</span>
		<input class="input" type="number" min="0" step="any" bind:value={toHz}>
	</label>
</div>
<p role="status" data-testid="band-power">
	{#if band}
		Power of the band: {significantText(band.power, 4)} {powerUnit} ({roundedText(100 * band.share, 1)}
		% of the total)
	{:else}
		Drag in the spectrum, or enter a band, to see its power.
	{/if}
</p>

<style>
svg {
	margin-top: 8px;
	overflow: visible;
	cursor: crosshair;
	touch-action: pan-y;
	-webkit-user-select: none;
	user-select: none;
}

svg * {
	pointer-events: none;
}

input:focus-visible + svg {
	outline: 2px solid var(--accent);
	outline-offset: 4px;
}

line {
	stroke: var(--line);
}

polyline {
	fill: none;
	stroke: var(--accent);
	stroke-linejoin: round;
}

rect {
	fill: var(--accent);
	opacity: 0.15;
}

circle {
	fill: currentColor;
}

text {
	fill: var(--text-1);
	font-size: 12px;
}
</style>
