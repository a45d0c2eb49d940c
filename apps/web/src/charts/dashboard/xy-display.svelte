<script lang="ts">
import { settledRange, type ValueRange, withLimits } from "../trend/data/settled-range.ts";
import { axisTicks, readingText } from "../trend/value-scale.ts";
import { colorOf, extentOf, type Reading, shareOf } from "./reading.ts";
import ReadingStatus from "./reading-status.svelte";

/** An axis, with the reading that is marked on it. A null limit follows the points. */
interface Axis {
	readonly name: string;
	readonly reading: Reading;
	readonly low?: number | null;
	readonly high?: number | null;
}

interface Props {
	x: Axis;
	y: Axis;
	/** Oldest first. */
	points: readonly (readonly [x: number, y: number])[];
	token?: string;
}

/** One signal against another. Older points are paler, and a large one marks the readings. */
const { x, y, points, token = "--s1" }: Props = $props();

/** Number of shades from the oldest points to the newest. */
const SHADES = 4;

function rangeOf({ high = null, low = null, reading }: Axis, index: 0 | 1): ValueRange {
	const [min, max] = extentOf([...points.map((point) => point[index]), reading.value]) ?? [0, 1];
	return withLimits(settledRange(undefined, min, max, 4 * 10 ** -reading.decimals), low, high);
}

const xRange = $derived(rangeOf(x, 0));
const yRange = $derived(rangeOf(y, 1));
const xTicks = $derived(axisTicks(xRange, 4));
const yTicks = $derived(axisTicks(yRange, 4));
const left = (value: number): number => Math.round(1_000 * shareOf(value, xRange));
const top = (value: number): number => Math.round(1_000 * (1 - shareOf(value, yRange)));

const isWithin = (value: number, [low, high]: ValueRange): boolean => value >= low && value <= high;
const dots = (some: Props["points"]): string =>
	some
		.map(([a, b]) => (isWithin(a, xRange) && isWithin(b, yRange) ? `M${left(a)} ${top(b)}h0.01` : ""))
		.join("");

const shades = $derived(
	Array.from({ length: SHADES }, (_, shade) =>
		dots(points.slice((shade * points.length) / SHADES, ((shade + 1) * points.length) / SHADES)),
	),
);
const grid = $derived(
	[
		...xTicks.map(({ value }) => `M${left(value)} 0v1000`),
		...yTicks.map(({ value }) => `M0 ${top(value)}h1000`),
	].join(""),
);
const marker = $derived(dots([[x.reading.value, y.reading.value]]));
const older = $derived(y.reading.isOverdue ? y.reading : x.reading);
</script>

{#snippet caption({ name, reading }: Axis, arrow: string)}
	<span aria-hidden="true">{arrow}</span>
	<span class="truncate">{name}</span>
	<span class="flex-none" data-testid="panel-value"
		><b style:color={colorOf(reading, [], "--text-0")}>{readingText(reading.value, reading.decimals)}</b>
		{reading.unit}</span
	>
{/snippet}

<div class="display" data-testid="xy">
	<p class="caption">{@render caption(y, "↑")}</p>
	<div class="plot" style:color={colorOf(older, [], token)} aria-hidden="true">
		<svg viewBox="0 0 1000 1000" preserveAspectRatio="none" aria-hidden="true">
			<path class="grid-lines" d={grid} />
			{#each shades as d, shade (shade)}
				<path class="dots" {d} opacity={0.3 + (0.55 * shade) / (SHADES - 1)} />
			{/each}
			<path class="halo" d={marker} />
			<path class="marker" d={marker} />
		</svg>
		{#each xTicks as { text, value }, index (index)}
			<span class="tick top-full -translate-x-1/2" style:left="{left(value) / 10}%">{text}</span>
		{/each}
		{#each yTicks as { text, value }, index (index)}
			<span class="tick right-full mr-1.5 -translate-y-1/2" style:top="{top(value) / 10}%">{text}</span>
		{/each}
	</div>
	<div class="flex flex-wrap justify-between gap-x-3">
		<ReadingStatus reading={older} />
		<p class="caption ml-auto">{@render caption(x, "→")}</p>
	</div>
</div>

<style>
.display {
	display: flex;
	flex: 1;
	flex-direction: column;
}

.caption {
	display: flex;
	gap: 0.4em;
	min-width: 0;
	color: var(--text-1);
	font-size: 0.9em;
}

b {
	font-weight: 600;
}

.plot {
	position: relative;
	flex: 1;
	min-height: calc(1.1 * var(--display-height, 8em));
	margin: 0.5em 0.6em 1.4em 2.8em;
}

svg {
	position: absolute;
	width: 100%;
	height: 100%;
	overflow: visible;
}

path {
	fill: none;
	stroke: currentColor;
	stroke-linecap: round;
	vector-effect: non-scaling-stroke;
}

.grid-lines {
	stroke: var(--line);
}

.dots {
	stroke-width: 0.28em;
}

.halo {
	stroke: var(--text-0);
	stroke-width: 1em;
}

.marker {
	stroke-width: 0.7em;
}

.tick {
	position: absolute;
	color: var(--text-2);
	font-size: 0.85em;
	white-space: nowrap;
}
</style>
