<script lang="ts">
import { type Band, type Point, valueTicks } from "../../charts/chart-scale.ts";
import { roundedText } from "../../text/number-text.ts";

interface Props {
	title: string;
	lines: readonly { points: readonly Point[]; color: string; dash?: string }[];
	xTicks: readonly { x: number; label: string }[];
	/** The smallest range of the vertical axis, or its fixed ticks. */
	scale: number | readonly number[];
	phases?: readonly (Band & { name: string; paced: boolean })[];
	/** Parts that get a bar along the horizontal axis. */
	marked?: readonly Band[];
	/** Values that the lines should have, drawn as dashes. */
	targets?: readonly (Band & { min: number; max: number })[];
}

const { title, lines, xTicks, scale, phases = [], marked = [], targets = [] }: Props = $props();

// Positions are percentages, because the printed width is unknown until the page is laid out for printing.
const percent = (share: number): string => `${100 * share}%`;
/** Lines with more points get no dots. */
const MAX_DOTS = 20;

const values = $derived(lines.flatMap(({ points }) => points.flatMap(([, y]) => y ?? [])));
const levels = $derived(
	targets.flatMap(({ from, max, min, to }) => [...new Set([min, max])].map((y) => ({ from, to, y }))),
);
const ticks = $derived(
	typeof scale === "number" ? valueTicks([...values, ...levels.map(({ y }) => y)], scale) : scale,
);
const top = (y: number): number => Math.min(1, (ticks.at(-1)! - y) / (ticks.at(-1)! - ticks[0]!));
const isKnown = (point: Point | undefined): boolean => typeof point?.[1] === "number";

const pathOf = (points: readonly Point[]): string =>
	points
		.map(([x, y], index) =>
			y === null ? "" : [isKnown(points[index - 1]) ? "L" : "M", x, ",", top(y)].join(""),
		)
		.join("");
const dotsOf = (points: readonly Point[]): Point[] =>
	points.filter(
		(point, index) =>
			isKnown(point) &&
			(points.length <= MAX_DOTS || !(isKnown(points[index - 1]) || isKnown(points[index + 1]))),
	);
</script>

{#if values.length > 0}
	<figure class="min-w-0 break-inside-avoid pr-2.5 pb-5.5 pl-7">
		<figcaption class="mb-4.5 -ml-7 font-semibold text-note">{title}</figcaption>
		<svg
			class="h-24 w-full overflow-visible fill-soft text-[10px] print:h-18 [&>line]:stroke-line"
			aria-hidden="true"
		>
			{#each phases as phase, index (index)}
				<svg
					aria-hidden="true"
					x={percent(phase.from)}
					y="-15"
					width={percent(phase.to - phase.from)}
					height="14"
				>
					<text x="2" y="10">{phase.name}</text>
				</svg>
				{#if phase.paced}
					<rect
						class="fill-surface-2"
						x={percent(phase.from)}
						width={percent(phase.to - phase.from)}
						height="100%"
					/>
				{/if}
				<line x1={percent(phase.from)} x2={percent(phase.from)} y2="100%" />
			{/each}
			{#each ticks as tick (tick)}
				<line x2="100%" y1={percent(top(tick))} y2={percent(top(tick))} />
				<text x="-5" y={percent(top(tick))} dy="3.5" text-anchor="end">{roundedText(tick, 1)}</text>
			{/each}
			{#each xTicks as { x, label }, index (index)}
				<text x={percent(x)} y="100%" dy="16" text-anchor="middle">{label}</text>
			{/each}
			{#each marked as { from, to }, index (index)}
				<line class="stroke-6 stroke-ok!" x1={percent(from)} x2={percent(to)} y1="100%" y2="100%" />
			{/each}
			{#each levels as { from, to, y }, index (index)}
				<line
					class="stroke-2 stroke-(--accent)!"
					stroke-dasharray="5 4"
					x1={percent(from)}
					x2={percent(to)}
					y1={percent(top(y))}
					y2={percent(top(y))}
				/>
			{/each}
			{#each lines as { points, color, dash }, index (index)}
				<svg
					class="overflow-visible fill-none stroke-[1.8]"
					aria-hidden="true"
					viewBox="0 0 1 1"
					preserveAspectRatio="none"
				>
					<path
						d={pathOf(points)}
						stroke={color}
						stroke-dasharray={dash}
						stroke-linejoin="round"
						vector-effect="non-scaling-stroke"
					/>
				</svg>
				{#each dotsOf(points) as [x, y] (x)}
					<circle cx={percent(x)} cy={percent(top(y!))} r="2.2" fill={color} />
				{/each}
			{/each}
		</svg>
	</figure>
{/if}
