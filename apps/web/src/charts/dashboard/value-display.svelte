<script lang="ts">
import { significantText } from "../../text/number-text.ts";
import DisplayBox from "./display-box.svelte";
import { colorOf, extentOf, type NumberProps, shownNumber } from "./reading.ts";
import ReadingNumber from "./reading-number.svelte";
import ReadingStatus from "./reading-status.svelte";
import { type Trend, trendPaths } from "./trend-paths.ts";

interface Props extends NumberProps {
	trend?: Trend | undefined;
	/** The time at which the trend is marked. */
	cursorMs?: number | undefined;
}

/** A large number with its trend behind it. */
const { reading, token = "--s1", alarms = [], trend, cursorMs }: Props = $props();

const extent = $derived(trend && extentOf(trend.y));
const paths = $derived(trend && trendPaths(trend, 10 ** -reading.decimals));
const rounded = (value: number): string => significantText(shownNumber({ ...reading, value }), 12);
</script>

<DisplayBox testid="value">
	{#if trend && paths}
		<svg
			style:color={colorOf(reading, alarms, token)}
			viewBox="0 0 1000 100"
			preserveAspectRatio="none"
			aria-hidden="true"
		>
			<path class="area" d={paths.area} />
			<path class="line" d={paths.line} />
			{#if cursorMs !== undefined}
				<path class="cursor" d="M{(1_000 * (cursorMs - trend.fromMs)) / (trend.toMs - trend.fromMs)} 0v100" />
			{/if}
		</svg>
	{/if}
	<div class="front">
		<ReadingNumber {reading} {alarms} />
		<ReadingStatus {reading} {alarms} />
	</div>
	{#if extent}
		<p class="hint">Between {rounded(extent[0])} and {rounded(extent[1])}.</p>
	{/if}
</DisplayBox>

<style>
.front {
	--number-height: min(46cqh, 10em);
	--number-width: 100cqw;
	position: relative;
}

/* The trend reaches the edges of the card. */
svg {
	position: absolute;
	bottom: calc(-1 * var(--card-padding, 0px));
	left: calc(-1 * var(--card-padding, 0px));
	width: calc(100% + 2 * var(--card-padding, 0px));
	height: calc(47% - 1.3em + var(--card-padding, 0px));
}

path {
	fill: none;
	stroke-linecap: round;
	stroke-linejoin: round;
	vector-effect: non-scaling-stroke;
}

.area {
	fill: currentColor;
	opacity: 0.13;
}

.line {
	stroke: currentColor;
	stroke-width: 0.12em;
}

.cursor {
	stroke: var(--text-1);
}
</style>
