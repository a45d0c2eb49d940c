<script lang="ts">
import { convertUnit } from "@sensocto/protocol";
import { type Snippet, tick, untrack } from "svelte";
import { heartRateInstead } from "../charts/readout/long-ecg.ts";
import { attributeLabel, catalogued } from "../charts/readout/primary-attribute.ts";
import { isSlow } from "../charts/readout/slow-signal.ts";
import { lineIntervalMs, plotSummary, type TileFacts, tileFacts } from "../charts/readout/tile-facts.ts";
import { fieldText, sampleText, shownFields } from "../charts/readout/value-text.ts";
import { componentToken, seriesStyle } from "../charts/series-color.ts";
import { PAPER_PX_PER_MS } from "../charts/sweep/plot-view.ts";
import Sweep from "../charts/sweep/sweep.svelte";
import { attend } from "../stores/attention/attention.ts";
import { playgroundClock } from "../stores/clock/local-time.ts";
import { MEMORY_MS, REACH_MS, viewClock } from "../stores/clock/view-clock.svelte.ts";
import { directory } from "../stores/directory.svelte.ts";
import { FilledStream } from "../stores/past/filled-stream.svelte.ts";
import { pulse } from "../stores/pulse.svelte.ts";
import { session } from "../stores/session.svelte.ts";
import { delivery } from "../stores/streams/delivery.svelte.ts";
import { streams } from "../stores/streams/live-streams.ts";
import type { StreamHandle } from "../stores/streams/streams.ts";
import type { LensEntry } from "./lens-entry.ts";
import { opensLink } from "./opens-link.ts";
import { SendingWindow } from "./sending-window.ts";
import TileFoot from "./tile-foot.svelte";
import TileHead from "./tile-head.svelte";
import { viewColors } from "./view-colors.ts";
import { providesAttitude } from "./views/attitude.ts";
import AttitudeView from "./views/attitude-view.svelte";
import EventStrip from "./views/event-strip.svelte";
import GazeView from "./views/gaze-view.svelte";
import PoseView from "./views/pose-view.svelte";
import SlowTrend from "./views/slow-trend.svelte";

interface Props {
	sensorId: string;
	attributeId: string;
	/** A second source of the same measurement, shown as a detail. */
	also?: LensEntry;
	/** Whether to draw on ECG paper at the standard scale. */
	paper?: boolean;
	/** Height of the plot, CSS pixels. */
	plotHeight?: number;
	/** Whether to use a darker plot with a labelled vertical axis, as lenses do. */
	detailed?: boolean;
	/** The drag handle, in views where tiles can be rearranged. */
	handle?: Snippet;
}

const {
	sensorId,
	attributeId,
	also,
	paper: prefersPaper = false,
	plotHeight = 74,
	detailed = false,
	handle: arranging,
}: Props = $props();

const SCROLL_STEP_MS = 30_000;
/** The tile's padding beside its plot, pixels. */
const PLOT_INSET = 28;
/** How long a frame may take from the device to the browser before its absence is shown as a gap. */
const TRANSIT_MS = 750;

const sending = new SendingWindow();
let visible = $state(false);
let width = $state(0);
let handle = $state.raw<StreamHandle>();
const stream = new FilledStream(
	() => handle?.buffer,
	() => spanMs,
);
const buffer = $derived(stream.buffer);

// Lists recreate their entry objects from time to time. Resubscribe only if the ids change.
const sensorKey = $derived(sensorId);
const sensor = $derived(directory.get(sensorKey));
const own = $derived(sensor?.attributes.find(({ attribute_id }) => attribute_id === attributeId));
/** The paper's scale is in mV, so it needs a signal with a known voltage. */
const paper = $derived(prefersPaper && convertUnit(1, own?.unit ?? "", "mV") !== undefined);
/** Duration that the plot shows. On ECG paper, it follows from the width, rounded up to full seconds. */
const spanMs = $derived(paper ? Math.ceil(width / PAPER_PX_PER_MS / 1_000) * 1_000 : viewClock.windowMs);
const attributeKey = $derived(
	(sensor && own && heartRateInstead(sensor, own, spanMs))?.attribute_id ?? attributeId,
);
const attribute = $derived(sensor?.attributes.find((candidate) => candidate.attribute_id === attributeKey));
const type = $derived(attribute && catalogued(attribute));
const colorOf = viewColors();
const token = $derived(attribute?.color ? seriesStyle(sensorKey, attribute.color).token : colorOf(sensorKey));
const fields = $derived(type ? shownFields(type) : []);
const tokens = $derived(fields.map((_, index) => (index === 0 ? token : componentToken(token, index))));
const deliveryMs = $derived(delivery.notice.interval_ms);
const subject = $derived(
	sensor &&
		attribute &&
		type && {
			sensor,
			attribute,
			type,
			buffer,
			connected: !session.announced,
			deliveryMs,
			isSlow: isSlow(sensor, attribute),
		},
);
// The server has no history of the playground's signals.
const hasSlowTrend = $derived(subject?.isSlow === true && fields.length <= 1 && !playgroundClock);
const drawable = $derived(type !== undefined && type.shape !== "structured" && type.tile !== "event");
const facts = $derived(pulse.poll(() => factsNow()));
const transitMs = $derived((sensor?.window_ms ?? 0) + deliveryMs + TRANSIT_MS);
// Updating the summary every two seconds is enough for screen readers.
const slow = $derived(Math.floor(pulse.tick / 8));
const summary = $derived.by(() => {
	void slow;
	return untrack(() => {
		const now = factsNow();
		return subject && now
			? plotSummary(subject, now, attributeLabel(subject.attribute), spanMs, viewClock.end())
			: "";
	});
});
// When the user scrolls back past the buffered samples, the tile requests more. The scroll distance is rounded up to
// steps, so that these requests are rare.
const scrolledMs = $derived(
	Math.ceil(Math.min(MEMORY_MS, viewClock.behindMs()) / SCROLL_STEP_MS) * SCROLL_STEP_MS,
);
const seedMs = $derived(
	// Slow signals need a longer backlog to have enough samples for a line.
	Math.min(REACH_MS, Math.max(spanMs + scrolledMs, 3 * (attribute?.interval_ms ?? 0))),
);
/** Width of the plot in device pixels, which limits the resolution that waveforms need. */
const widthPx = $derived(Math.round(Math.max(0, width - PLOT_INSET) * devicePixelRatio));
const screen = $derived(
	type?.waveform === true && widthPx > 0 ? { spanMs: viewClock.windowMs, widthPx } : undefined,
);
const silence = $derived(
	session.state !== "open" || sensor?.status !== "online" ? "connection lost" : "no data received",
);

$effect(() => {
	if (!visible) return;
	const claim = streams.acquire(sensorKey, attributeKey, { seedMs, screen });
	untrack(() => {
		handle = claim;
	});
	return () => {
		claim.release();
		// Keep the plot when resubscribing with a wider window. Remove it only if the tile is no longer visible.
		void tick().then(() => {
			if (!visible) handle = undefined;
		});
	};
});

function factsNow(): TileFacts | undefined {
	if (subject === undefined) return undefined;
	const gatheredMs = sending.at(subject.sensor.window_ms, performance.now());
	return tileFacts({ ...subject, gatheredMs }, viewClock.end(), viewClock.mode === "live");
}

/** Formats a limit of the vertical axis in the same unit as the tile's value. */
function axis(value: number): string {
	const text = type && fieldText(type, fields[0] ?? 0, value, attribute?.unit ?? null);
	return text ? `${text.text} ${text.unit}` : "";
}

function readout(timeMs: number): string {
	if (subject?.buffer === undefined) return "";
	const { buffer } = subject;
	const value = sampleText(subject.type, (index) => buffer.valueAt(timeMs, index), subject.attribute.unit);
	return `${value.text} ${value.unit}`;
}
</script>

<article
	bind:clientWidth={width}
	class="tile card-surface"
	class:old={facts?.state === "stale" || facts?.state === "unavailable"}
	data-testid="tile"
	data-sensor={sensorId}
	data-attribute={attributeId}
	data-state={facts?.state}
	{@attach opensLink}
	{@attach attend({ sensorId: sensorKey, attributeId: attributeKey, onVisible: (seen) => (visible = seen) })}
>
	{#if subject && facts}
		<TileHead {subject} {facts} {also} />
		{#if !buffer}
			<div style:height="{plotHeight}px"></div>
		{:else if hasSlowTrend}
			{#key `${sensorKey}/${attributeKey}`}
				<SlowTrend {subject} {token} height={plotHeight} />
			{/key}
		{:else if subject.type.type === "skeleton"}
			<PoseView {buffer} {token} delayMs={transitMs} height={plotHeight} name={subject.sensor.sensor_name} />
		{:else if subject.type.tile === "event" && subject.type.shape !== "structured"}
			<EventStrip sources={() => [buffer.ring]} type={subject.type} {token} height={plotHeight} />
		{:else if !drawable}
			<p class="overflow-hidden text-soft wrap-anywhere" style:height="{plotHeight}px">{facts.value.text}</p>
		{:else}
			<div class="flex gap-2.5 min-w-0">
				{#if subject.type.type === "eye_gaze"}
					<GazeView
						{buffer}
						{token}
						delayMs={transitMs}
						height={plotHeight}
						name={subject.sensor.sensor_name}
					/>
				{:else if (detailed || subject.type.type === "quaternion") && providesAttitude(subject.type)}
					<AttitudeView
						{buffer}
						{token}
						delayMs={transitMs}
						height={plotHeight}
						name={subject.sensor.sensor_name}
					/>
				{/if}
				<div class="flex-1 min-w-0">
					<Sweep
						{buffer}
						{fields}
						{tokens}
						intervalMs={lineIntervalMs(subject)}
						{transitMs}
						{silence}
						{summary}
						{readout}
						{paper}
						unit={subject.attribute.unit}
						low={attribute?.min ?? null}
						high={attribute?.max ?? null}
						ground={paper || detailed ? "--plot" : "--surface-1"}
						axis={detailed ? axis : undefined}
						height={plotHeight}
					/>
				</div>
			</div>
		{/if}
		<TileFoot {subject} {facts} handle={arranging} />
	{/if}
</article>

<style>
.tile {
	display: grid;
	align-content: start;
	gap: 8px;
	min-width: 0;
	height: 100%;
	padding: 13px 14px 10px;
}

/* The entire tile links to the sensor. */
.tile,
.tile :global(canvas) {
	cursor: pointer;
}

@media (hover: hover) {
	.tile:hover {
		border-color: var(--text-2);
	}
}

.tile:focus-within {
	border-color: var(--accent);
	box-shadow: 0 0 0 1px var(--accent);
}

.old :global(canvas),
.old :global(svg[role="img"]),
.old :global(.strip) {
	opacity: 0.6;
}

.old :global(.value b) {
	color: var(--stale);
}
</style>
