<script lang="ts">
import { type Lane, SPECTRUM_LIMITS } from "@sensocto/protocol";
import type { RangeSpectrogram } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { ApiError } from "../../../api/api-error.ts";
import { readSpectrogram } from "../../../api/measure-api.ts";
import { drawBackdrop, type PlotCanvas, paint, VALUE_AXIS_PX } from "../../../charts/trend/plot-canvas.ts";
import { axisTicks } from "../../../charts/trend/value-scale.ts";
import { clockRevision } from "../../../stores/clock/sensor-clock.ts";
import { session } from "../../../stores/session.svelte.ts";
import { roundedText } from "../../../text/number-text.ts";
import { measureQuery } from "../measure/measured.ts";
import { spectrumProblem } from "../measure/spectrum-problem.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import type { LaneLine } from "./lane-plots.ts";
import { RAMP, spectrogramImage } from "./spectrogram-image.ts";

const { viewer, line, lane }: { viewer: ViewerState; line: LaneLine; lane: Lane | undefined } = $props();

/** A window is requested after it has rested this long, in ms. */
const REST_MS = 150;

/** A moving window is read again after this share of its length, but at most once per second. A slow request waits a multiple of its duration. */
const REFRESH = { share: 1 / 100, minMs: 1_000, durations: 4 } as const;

let width = $state(0);
let height = $state(0);
let result = $state.raw<RangeSpectrogram>();
let problem = $state("");
let isLoading = $state(true);

const { axis, timeline } = untrack(() => viewer);
const spectrogram = $derived(result?.spectrogram ?? undefined);
const highestHz = $derived(lane?.highHz ?? Number.POSITIVE_INFINITY);
const picture = $derived.by(() => {
	if (spectrogram === undefined) return undefined;
	const { segment, step_hz } = spectrogram;
	const lastBin = Math.max(1, Math.min(segment / 2, Math.floor(highestHz / step_hz)));
	return { ...spectrogramImage(spectrogram, lastBin), lastBin };
});
const shiftMs = $derived(timeline.shiftOf(line.signal.sensorId));
const subject = $derived(
	[
		line.signal.key,
		line.signal.filter,
		line.component,
		axis.windowMs,
		axis.isMoving ? "" : axis.window.toMs,
		timeline.mode,
		clockRevision(line.signal.sensor),
	].join(),
);

$effect(() => {
	[subject, session.state];
	isLoading = true;
	const request = new AbortController();
	let timer = setTimeout(load, REST_MS);
	async function load(): Promise<void> {
		const startedAt = performance.now();
		const { fromMs, toMs } = axis.span();
		const range = timeline.rangeOf(line.signal.sensorId, { fromMs, toMs: toMs + axis.aheadMs });
		try {
			result = await readSpectrogram(measureQuery({ ...line.signal, range }, line.component, request.signal));
			problem = result.problem
				? spectrumProblem(result.problem, result.count, 0, SPECTRUM_LIMITS.maxSpectrogramSamples)
				: "";
		} catch (error) {
			if (!request.signal.aborted) problem = ApiError.from(error).message;
		}
		if (!request.signal.aborted) isLoading = false;
		const pauseMs = Math.max(
			REFRESH.minMs,
			REFRESH.durations * (performance.now() - startedAt),
			axis.live ? REFRESH.share * axis.windowMs : 0,
		);
		if (axis.isMoving && !request.signal.aborted) timer = setTimeout(load, pauseMs);
	}
	return () => {
		clearTimeout(timer);
		request.abort();
	};
});

function drawColumns({ ctx, height: heightPx, palette, xOf }: PlotCanvas): void {
	if (spectrogram === undefined || picture === undefined) return;
	const { image, lastBin } = picture;
	ctx.imageSmoothingEnabled = false;
	for (const [column, { from, to }] of spectrogram.columns.entries()) {
		const left = Math.floor(xOf(from - shiftMs));
		const right = Math.ceil(xOf(to - shiftMs));
		if (right > left) ctx.drawImage(image, column, 0, 1, image.height, left, 0, right - left, heightPx);
	}
	ctx.fillStyle = palette("--text-2");
	ctx.textAlign = "right";
	for (const { text, value } of axisTicks([0, lastBin * spectrogram.step_hz], Math.sqrt(heightPx / 10))) {
		const y = heightPx * (1 - (value / spectrogram.step_hz + 0.5) / (lastBin + 1));
		ctx.fillText(`${text} Hz`, -3, Math.min(heightPx - 6, Math.max(7, y)), VALUE_AXIS_PX - 3);
	}
}

function draw(element: HTMLCanvasElement): void {
	const ctx = element.getContext("2d");
	if (ctx === null || width <= VALUE_AXIS_PX) return;
	element.width = width * devicePixelRatio;
	element.height = height * devicePixelRatio;
	paint(ctx, viewer.backdrop, (canvas) => {
		drawColumns(canvas);
		drawBackdrop(canvas, { ...viewer.backdrop, ticks: [] });
	});
}

/** The server's densities are in the stored unit. */
const shownDb = (db: number): string => roundedText(db + 20 * Math.log10(line.group.shown.scale));
</script>

<canvas
	class="absolute inset-0 size-full"
	aria-busy={isLoading}
	data-testid="spectrogram"
	bind:clientWidth={width}
	bind:clientHeight={height}
	{@attach draw}
></canvas>
{#if problem || picture === undefined}
	<p class="time-area grid place-items-center overflow-hidden text-center text-xs pointer-events-none">
		<span class="px-2 rounded-md bg-surface-1 text-soft">{problem || "Loading history …"}</span>
	</p>
{:else}
	<p
		class="hstack gap-1 absolute top-1 right-1 px-1.5 rounded-md bg-surface-1 text-xs text-soft pointer-events-none"
		data-testid="spectrogram-legend"
	>
		{#if line.name}
			<span>{line.name}:</span>
		{/if}
		<span>{shownDb(picture.lowDb)}</span>
		<span
			class="w-10 h-2"
			style:background="linear-gradient(to right, {RAMP.map((rgb) => `rgb(${rgb})`)})"
		></span>
		<span>{shownDb(picture.highDb)} dB</span>
	</p>
{/if}
