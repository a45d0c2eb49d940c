<script lang="ts">
import { differingConditions, isComparable, kindsOf, likeSessions } from "@sensocto/protocol";
import type { Pacing, ProgressEntry, Trend } from "@sensocto/protocol/schemas";
import { valueTicks } from "../../charts/chart-scale.ts";
import { dayText } from "../../text/date-text.ts";
import { numberText, rangeText, roundedText } from "../../text/number-text.ts";
import { changeLabels, conditionsText } from "./condition-texts.ts";
import { type AnyMeasure, valueIn, valuesOf } from "./progress-measures.ts";
import { MAX_FOR_RANGE, shownRange } from "./usual-range.ts";

interface Props {
	/** Oldest first. */
	entries: readonly ProgressEntry[];
	measure: AnyMeasure;
	/** Only the sessions with these conditions give the main line and the usual range. */
	reference: Pacing | undefined;
	/** The trend of the main line. */
	trend?: Trend | undefined;
	/** Whether the last entry is compared with the others, and therefore is no part of their usual range. */
	comparesLast?: boolean;
}

/** One measure over a person's sessions, which are evenly spaced. */
const { entries, measure, reference, trend, comparesLast = false }: Props = $props();

/** The other kinds of session that get a line of their own: their colours, and the sessions that each needs. */
const OTHER_LINES = { tokens: ["--s2", "--s3"], minSessions: 3 };

/** With more sessions, the dots are smaller. */
const MAX_LARGE_DOTS = 24;

const { digits, key, scale, title, unit } = $derived(measure);
const alike = $derived(reference ? likeSessions(entries, reference) : []);
const kinds = $derived(
	kindsOf(entries).map(({ pacing }) => ({ pacing, sessions: likeSessions(entries, pacing) })),
);
const otherLines = $derived(
	kinds
		.filter(({ pacing }) => reference && differingConditions(pacing, reference).length > 0)
		.filter(({ sessions }) => valuesOf(sessions, key).length >= OTHER_LINES.minSessions)
		.slice(0, OTHER_LINES.tokens.length)
		.map((kind, index) => ({ ...kind, token: OTHER_LINES.tokens[index]! })),
);
const lines = $derived([
	...(reference ? [{ pacing: reference, sessions: alike, token: "--s1" }] : []),
	...otherLines,
]);
const usual = $derived(
	(comparesLast ? alike.slice(0, -1) : alike)
		.filter((entry) => valueIn(entry, key) !== null)
		.slice(-MAX_FOR_RANGE),
);
const range = $derived(shownRange(valuesOf(usual, key), key, trend));
const ticks = $derived(
	typeof scale === "number" ? valueTicks([...valuesOf(entries, key), ...(range ?? [])], scale) : scale,
);

// Positions are percentages, so that the chart fits any width, also in print.
const top = (value: number): number => (100 * (ticks.at(-1)! - value)) / (ticks.at(-1)! - ticks[0]!);
const left = (index: number): number => (entries.length === 1 ? 50 : 4 + (92 * index) / (entries.length - 1));

const points = $derived(
	entries.flatMap((entry, index) => {
		const value = valueIn(entry, key);
		const token = lines.find(({ sessions }) => sessions.includes(entry))?.token;
		return value === null ? [] : { ...entry, value, token, x: left(index), y: top(value) };
	}),
);
/** The band starts just before the first session that it describes. */
const bandLeft = $derived(Math.max(0, left(entries.indexOf(usual[0]!)) - 4));
/** The places at which a kind of session first appears. Kinds that alternate afterwards are distinguished by their lines. */
const changes = $derived.by(() => {
	const comparable = points.filter(({ pacing }) => isComparable(pacing));
	return comparable.slice(1).flatMap(({ id, pacing, x }, index) => {
		if (!kinds.some(({ sessions }) => sessions[0]!.id === id)) return [];
		const changed = differingConditions(comparable[index]!.pacing, pacing);
		return changed.length === 0 ? [] : { changed, x: x - 46 / (entries.length - 1) };
	});
});
const changesText = $derived.by(() => {
	const [first, second] = new Set(changes.flatMap(({ changed }) => changed));
	return second ? "Pace, source or length changed" : first && changeLabels()[first];
});
const radius = $derived(entries.length > MAX_LARGE_DOTS ? 2.5 : 4.5);
function textOf({ from, token, value }: (typeof points)[number]): string {
	const text = [dayText(from), [numberText(value, digits), unit].join(" ")].join(": ");
	return token ? text : [text, "Not compared"].join(", ");
}
</script>

<figure class="min-w-0 break-inside-avoid" data-testid="progress-{key}">
	<div class="pt-2 pb-5.5 pl-7">
		<svg
			class="h-(--chart-height,104px) w-full overflow-visible fill-muted text-[11px]"
			role="img"
			aria-label={[title, ...points.slice(-MAX_LARGE_DOTS).map(textOf)].join("; ")}
		>
			{#each ticks as tick (tick)}
				<line class="stroke-line" x2="100%" y1="{top(tick)}%" y2="{top(tick)}%" />
				<text x="-6" y="{top(tick)}%" dy="3.5" text-anchor="end">
					{roundedText(tick, Math.max(1, digits))}
				</text>
			{/each}
			<svg class="overflow-visible" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
				{#if range}
					<rect
						class="tint"
						x={bandLeft}
						width={100 - bandLeft}
						y={top(range[1])}
						height={top(range[0]) - top(range[1])}
					/>
				{/if}
				{#each lines as { token } (token)}
					<polyline
						style:--colour="var({token})"
						points={points
							.filter((point) => point.token === token)
							.map(({ x, y }) => [x, y])
							.join(" ")}
					/>
				{/each}
			</svg>
			{#each changes as { x } (x)}
				<line class="change" x1="{x}%" x2="{x}%" y2="100%" />
			{/each}
			{#each points as point (point.id)}
				{#if comparesLast && point.id === entries.at(-1)!.id}
					<circle class="tint" cx="{point.x}%" cy="{point.y}%" r={radius + 6} />
				{/if}
				<circle
					class="dot"
					class:alone={point.is_practice}
					class:other={!point.token}
					style:--colour={point.token && `var(${point.token})`}
					cx="{point.x}%"
					cy="{point.y}%"
					r={radius}
				>
					<title>{textOf(point)}</title>
				</circle>
			{/each}
			{#if entries.length > 1}
				<text y="100%" dy="17">{dayText(entries[0]!.from)}</text>
			{/if}
			<text
				x={entries.length > 1 ? "100%" : "50%"}
				y="100%"
				dy="17"
				text-anchor={entries.length > 1 ? "end" : "middle"}
			>
				{dayText(entries.at(-1)!.from)}
			</text>
		</svg>
	</div>
	<figcaption class="cluster gap-x-4 text-caption">
		{#if points.some(({ is_practice }) => !is_practice)}
			<span><i class="key"></i>In a group</span>
		{/if}
		{#if points.some(({ is_practice }) => is_practice)}
			<span><i class="key alone"></i>Alone</span>
		{/if}
		{#if range}
			<span><i class="key band"></i>Usual range: {rangeText(range[0], range[1], digits)} {unit}</span>
		{/if}
		{#each otherLines.length > 0 ? lines : [] as { pacing, token } (token)}
			<span><i class="key line" style:--colour="var({token})"></i>{conditionsText(pacing)}</span>
		{/each}
		{#if points.some(({ token }) => !token)}
			<span><i class="key other"></i>Not compared</span>
		{/if}
		{#if changesText}
			<span><i class="key rule"></i>{changesText}</span>
		{/if}
	</figcaption>
</figure>

<style>
figure {
	--colour: var(--s1);
}

polyline {
	fill: none;
	stroke: var(--colour);
	stroke-width: 2;
	stroke-linejoin: round;
	vector-effect: non-scaling-stroke;
}

.tint {
	fill: var(--colour);
	opacity: 0.16;
}

.change {
	stroke: var(--text-2);
	stroke-dasharray: 3 3;
}

.other {
	--colour: var(--text-2);
	opacity: 0.5;
}

.dot {
	fill: var(--colour);
	stroke: var(--colour);
	stroke-width: 2;
}

.dot.alone {
	fill: var(--surface-1);
}

.key {
	display: inline-block;
	width: 10px;
	height: 10px;
	margin-right: 6px;
	vertical-align: -1px;
	background: var(--colour);
	border: 2px solid var(--colour);
	border-radius: 50%;
	print-color-adjust: exact;
}

.key.alone {
	background: none;
}

.key.rule {
	width: 0;
	background: none;
	border: 0;
	border-left: 2px dotted var(--text-2);
	border-radius: 0;
}

.key.line {
	width: 14px;
	height: 2px;
	vertical-align: 3px;
	border: 0;
	border-radius: 0;
}

.key.band {
	width: 14px;
	border-radius: 2px;
	opacity: 0.25;
}
</style>
