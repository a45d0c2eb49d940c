<script lang="ts">
import type { BeatCorrection } from "@sensocto/formats";
import { Attempt } from "../../api/attempt.svelte.ts";
import { readHistory } from "../../api/history-api.ts";
import { sensorApi } from "../../api/sensor-api.ts";
import { clockTime } from "../../text/clock-time.ts";
import { rangeText, roundedText } from "../../text/number-text.ts";
import Problem from "../../ui/problem.svelte";
import { type BeatList, type Correction, hrvApi } from "./hrv-api.ts";
import { nearest, placeBeat, type Wave } from "./place-beat.ts";

interface Props {
	sensorId: string;
	attributeId: string;
	hasWaveform: boolean;
	beats: BeatList;
	onchange: () => void;
}

const { sensorId, attributeId, hasWaveform, beats, onchange }: Props = $props();

/** Size of both plots, in the units of their `viewBox`. */
const [WIDTH, HEIGHT] = [600, 100];
/** Length of the signal strip, and the distance within which the cursor snaps to a beat, in ms. */
const STRIP_MS = 8_000;
const SNAP_MS = 120;

const api = $derived(hrvApi(sensorId, attributeId));
const attempt = new Attempt();
const times = $derived(beats.time_ms);
// An exclusion can leave no beats, and must still be undone here.
const [firstMs, lastMs] = $derived([times[0] ?? 0, times.at(-1) ?? 1]);
const isLeftOut = (index: number): boolean => beats.rr_ms[index] !== null && !beats.is_normal[index];
const leftOut = $derived(times.filter((_, index) => isLeftOut(index)));

// svelte-ignore state_referenced_locally
let cursor = $state(leftOut[0] ?? firstMs);
// svelte-ignore state_referenced_locally
let stripMs = $state(Math.max(firstMs - 500, cursor - STRIP_MS / 2));
let rangeStart = $state<number>();
let wave = $state.raw<Wave>({ times: [], values: [] });
/** Undefined unless the user may correct the beats. */
let corrections = $state.raw<Correction[]>();

const closest = $derived(nearest(times, cursor));
const isOnBeat = $derived(Math.abs(times[closest]! - cursor) <= SNAP_MS);
const beatMs = $derived(isOnBeat ? times[closest]! : cursor);
const here = $derived(
	corrections?.findLast(({ from, to }) => cursor >= from - SNAP_MS && cursor <= to + SNAP_MS),
);
const intervals = $derived(beats.rr_ms.filter((each) => each !== null));

$effect(() => {
	void attempt.load(async () => {
		if ((await sensorApi.access(sensorId)).may_change) corrections = await api.corrections();
	});
});

$effect(() => {
	if (!hasWaveform) return;
	const fromMs = stripMs;
	void attempt.load(async () => {
		const { dt, t0, v } = await readHistory({
			sensorId,
			attributeId,
			fromMs,
			toMs: fromMs + STRIP_MS,
			maxPoints: 8_100,
		});
		const valid = [...dt.keys()].filter((index) => v[index] !== null);
		if (fromMs === stripMs)
			wave = { times: valid.map((at) => t0 + dt[at]!), values: valid.map((at) => v[at] as number) };
	});
});

function scale(values: readonly number[]): (value: number) => number {
	const [low, high] = [Math.min(...values), Math.max(...values)];
	return (value) => HEIGHT * (0.92 - (0.84 * (value - low)) / (high - low || 1));
}
const overviewX = (ms: number): number => (WIDTH * (ms - firstMs)) / (lastMs - firstMs);
const stripX = (ms: number): number => (WIDTH * (ms - stripMs)) / STRIP_MS;
const [intervalY, waveY] = $derived([scale(intervals), scale(wave.values)]);
const point = (index: number): string => `${overviewX(times[index]!)} ${intervalY(beats.rr_ms[index]!)}`;
const curve = $derived(
	beats.rr_ms.map((rr, at) => (rr === null ? "" : `${beats.rr_ms[at - 1] ? "L" : "M"}${point(at)}`)).join(""),
);
const dots = $derived(times.map((_, at) => (isLeftOut(at) ? `M${point(at)}h0` : "")).join(""));
const shown = $derived(
	[...times.keys()].filter((at) => times[at]! >= stripMs && times[at]! <= stripMs + STRIP_MS),
);

function moveTo(ms: number | undefined): void {
	if (ms === undefined) return;
	cursor = ms;
	if (ms < stripMs + 250 || ms > stripMs + STRIP_MS - 250) stripMs = ms - STRIP_MS / 2;
}

function fractionOf({ clientX, currentTarget }: MouseEvent): number {
	const { left, width } = (currentTarget as Element).getBoundingClientRect();
	return (clientX - left) / width;
}

/** The arrow keys move to the next beat, or with Shift by 50 ms. */
function onkeydown(event: KeyboardEvent): void {
	const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
	if (step === undefined) return;
	event.preventDefault();
	moveTo(event.shiftKey ? cursor + 50 * step : times[closest + (isOnBeat ? step : 0)]);
}

const change = (request: () => Promise<unknown>): Promise<void> =>
	attempt.run(async () => {
		await request();
		rangeStart = undefined;
		corrections = await api.corrections();
		onchange();
	});

const correct = (kind: BeatCorrection["kind"], ms: number, other = ms): Promise<void> =>
	change(() => api.correct({ kind, from: Math.min(ms, other), to: Math.max(ms, other) }));
</script>

{#snippet marks(x: (ms: number) => number)}
	{#each corrections ?? [] as { id, from, to } (id)}
		<rect class="corrected" x={x(from) - 2} width={x(to) - x(from) + 4} height={HEIGHT} />
	{/each}
	{#if rangeStart !== undefined}
		<rect
			class="corrected"
			x={x(Math.min(rangeStart, cursor)) - 1}
			width={Math.abs(x(cursor) - x(rangeStart)) + 2}
			height={HEIGHT}
		/>
	{/if}
	<path class="cursor" d="M{x(beatMs)} 0v{HEIGHT}" />
{/snippet}

<section class="grid gap-2" aria-label="Beats" data-testid="beats">
	<div
		class="grid gap-2"
		role="slider"
		tabindex="0"
		aria-label="Selected beat"
		aria-valuemin={firstMs}
		aria-valuemax={lastMs}
		aria-valuenow={cursor}
		aria-valuetext={clockTime(cursor)}
		{onkeydown}
	>
		<svg
			viewBox="0 0 {WIDTH} {HEIGHT}"
			preserveAspectRatio="none"
			aria-hidden="true"
			onclick={(event) => moveTo(times[nearest(times, firstMs + fractionOf(event) * (lastMs - firstMs))])}
		>
			{@render marks(overviewX)}
			<path d={curve} />
			<path class="left-out dots" d={dots} />
		</svg>
		{#if intervals.length > 0}
			<p>
				Intervals over time, {rangeText(Math.min(...intervals), Math.max(...intervals), 0)} ms. Orange
				intervals are left out.
			</p>
		{/if}
		<svg
			viewBox="0 0 {WIDTH} {HEIGHT}"
			preserveAspectRatio="none"
			aria-hidden="true"
			data-testid="beat-strip"
			onclick={(event) => (cursor = stripMs + fractionOf(event) * STRIP_MS)}
		>
			{@render marks(stripX)}
			{#each shown as at (at)}
				<path
					class="beat"
					class:left-out={isLeftOut(at)}
					d="M{stripX(times[at]!)} 0v{hasWaveform ? 12 : HEIGHT}"
				/>
			{/each}
			<polyline points={wave.times.map((ms, at) => `${stripX(ms)},${waveY(wave.values[at]!)}`).join(" ")} />
		</svg>
	</div>
	<p role="status">
		<span>{clockTime(beatMs)}</span>
		{#if !isOnBeat}
			<span>No beat</span>
		{:else if beats.rr_ms[closest] === null}
			<span>First beat after a gap</span>
		{:else}
			<span>Beat after {roundedText(beats.rr_ms[closest]!)} ms</span>
		{/if}
	</p>
	<div class="cluster gap-2">
		<button
			type="button"
			class="btn btn-sm"
			disabled={leftOut.length === 0}
			onclick={() => moveTo(leftOut.find((ms) => ms > beatMs) ?? leftOut[0])}
		>
			Next left out
		</button>
		{#if corrections !== undefined}
			{#if rangeStart !== undefined}
				<button
					type="button"
					class="btn btn-sm btn-primary"
					onclick={() => correct("exclude", beatMs, rangeStart)}
				>
					Exclude up to here
				</button>
				<button type="button" class="btn btn-sm" onclick={() => (rangeStart = undefined)}>Cancel</button>
			{:else}
				{#if here !== undefined}
					<button type="button" class="btn btn-sm" onclick={() => change(() => api.undo(here))}>
						Undo this correction
					</button>
				{:else if isOnBeat}
					<button type="button" class="btn btn-sm" onclick={() => correct("remove", beatMs)}>
						Remove beat
					</button>
					<button type="button" class="btn btn-sm" onclick={() => correct("exclude", beatMs)}>
						Exclude beat
					</button>
				{/if}
				{#if !isOnBeat && cursor > firstMs && cursor < lastMs}
					<button
						type="button"
						class="btn btn-sm"
						onclick={() => correct("add", placeBeat(cursor, beats, wave))}
					>
						Add beat
					</button>
				{/if}
				<button type="button" class="btn btn-sm" onclick={() => (rangeStart = beatMs)}>
					Exclude from here
				</button>
			{/if}
			<button
				type="button"
				class="btn btn-sm"
				disabled={corrections.length === 0}
				onclick={() => change(() => api.undo(corrections!.at(-1)!))}
			>
				Undo
			</button>
		{/if}
	</div>
	<Problem message={attempt.problem} />
</section>

<style>
svg {
	width: 100%;
	height: 100px;
	border: 1px solid var(--line);
	border-radius: 8px;
	cursor: crosshair;
}

path,
polyline {
	fill: none;
	stroke: var(--text-1);
	vector-effect: non-scaling-stroke;
}

.beat {
	stroke-width: 3;
}

.left-out {
	stroke: var(--accent);
}

.dots {
	stroke-width: 6;
	stroke-linecap: round;
}

.cursor {
	stroke: var(--text-0);
	stroke-dasharray: 3;
}

.corrected {
	fill: var(--text-2);
	opacity: 0.3;
}
</style>
