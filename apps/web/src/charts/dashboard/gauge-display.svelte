<script lang="ts">
import { significantText } from "../../text/number-text.ts";
import type { ValueRange } from "../trend/data/settled-range.ts";
import DisplayBox from "./display-box.svelte";
import { colorOf, filledPart, type NumberProps, shareOf } from "./reading.ts";
import ReadingNumber from "./reading-number.svelte";
import ReadingStatus from "./reading-status.svelte";
import ScaleHint from "./scale-hint.svelte";

/** A number inside an arc that fills along its scale. */
const { reading, scale, token = "--s1", alarms = [] }: NumberProps & { scale: ValueRange } = $props();

const RADIUS = 82;
const SWEEP = (200 * Math.PI) / 180;

function point(share: number, radius = RADIUS): string {
	const angle = (share - 0.5) * SWEEP;
	return `${(100 + radius * Math.sin(angle)).toFixed(2)} ${(97 - radius * Math.cos(angle)).toFixed(2)}`;
}

function arc(from: number, to: number, radius = RADIUS): string {
	const isLarge = (to - from) * SWEEP > Math.PI;
	return `M${point(from, radius)}A${radius} ${radius} 0 ${Number(isLarge)} 1 ${point(to, radius)}h0`;
}

/** Longer limits do not fit between the unit and the arc. */
const MAX_INSIDE = 4;

const limits = $derived(scale.map((limit) => significantText(limit)));
const filled = $derived(filledPart(reading, scale));
const lines = $derived(alarms.filter(({ value }) => value >= scale[0] && value <= scale[1]));
</script>

<DisplayBox testid="gauge" height={1.25}>
	<div class="dial" class:long={limits.some(({ length }) => length > MAX_INSIDE)}>
		<svg viewBox="0 0 200 122" aria-hidden="true">
			<path class="track" d={arc(0, 1)} />
			{#if filled}
				<path class="track" style:stroke={colorOf(reading, alarms, token)} d={arc(...filled)} />
			{/if}
			{#each lines as { side, value }, index (index)}
				{@const share = shareOf(value, scale)}
				<path class="alarm" d={side === "above" ? arc(share, 1, 95) : arc(0, share, 95)} />
				<path class="alarm" d="M{point(share, 72)}L{point(share, 95)}" data-testid="alarm-line" />
			{/each}
		</svg>
		<div class="number"><ReadingNumber {reading} {alarms} hasUnitBelow /></div>
		<p class="limits" aria-hidden="true">
			<span>{limits[0]}</span>
			<span>{limits[1]}</span>
		</p>
	</div>
	<div class="mb-auto text-center"><ReadingStatus {reading} {alarms} /></div>
	<ScaleHint {scale} {alarms} />
</DisplayBox>

<style>
.dial {
	--below: 0px;
	--width: min(100cqw, (100cqh - 1.4em - var(--below)) * 200 / 122);
	--number-height: calc(0.23 * var(--width));
	--number-width: calc(0.58 * var(--width));
	position: relative;
	margin: auto auto 0;
	text-align: center;
	width: var(--width);
	padding-bottom: var(--below);
}

path {
	fill: none;
	stroke-linecap: round;
}

.track {
	stroke: var(--surface-3);
	stroke-width: 15;
}

.alarm {
	stroke: var(--crit);
	stroke-width: 2.5;
}

.number {
	position: absolute;
	inset: calc(0.2 * var(--width)) 17% auto;
}

.limits {
	position: absolute;
	inset: auto 15.5% 0;
	display: flex;
	justify-content: space-between;
	color: var(--text-2);
	font-size: 0.85em;
}

.long {
	--below: 1.1em;
}

.long .limits {
	inset-inline: 0;
	gap: 1em;
}

.limits span {
	overflow: hidden;
	text-overflow: ellipsis;
}
</style>
