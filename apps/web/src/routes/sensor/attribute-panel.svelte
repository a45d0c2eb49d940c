<script lang="ts">
import { type AttributeSummary, HOUR_MS, type SensorSummary, typeOfAttribute } from "@sensocto/protocol";
import { heartRateInstead } from "../../charts/readout/long-ecg.ts";
import { attributeLabel } from "../../charts/readout/primary-attribute.ts";
import { isSlow, isSwitch } from "../../charts/readout/slow-signal.ts";
import { tileFacts } from "../../charts/readout/tile-facts.ts";
import { seriesStyle } from "../../charts/series-color.ts";
import { AttributeTrack } from "../../charts/trend/data/attribute-track.svelte.ts";
import type { TrendSegment } from "../../charts/trend/data/trend-segment.ts";
import { type PanelGroup, panelGroups } from "../../charts/trend/panel-groups.ts";
import type { TrendAxis } from "../../charts/trend/trend-axis.svelte.ts";
import { VALUE_AXIS_PX } from "../../charts/trend/trend-plot.ts";
import { attend } from "../../stores/attention/attention.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { delivery } from "../../stores/streams/delivery.svelte.ts";
import type { FreshnessState } from "../../stores/streams/freshness.ts";
import { duration } from "../../text/duration.ts";
import { SendingWindow } from "../../tiles/sending-window.ts";
import { viewColors } from "../../tiles/view-colors.ts";
import EventStrip from "../../tiles/views/event-strip.svelte";
import GazeView from "../../tiles/views/gaze-view.svelte";
import PoseView from "../../tiles/views/pose-view.svelte";
import { reportedEvent, withReportedEvent } from "../../tiles/views/reported-event.ts";
import SlowTrend from "../../tiles/views/slow-trend.svelte";
import Loading from "../../ui/loading.svelte";
import HeartRatePlot from "./heart-rate-plot.svelte";
import PanelHead from "./panel-head.svelte";
import PanelTools from "./panel-tools.svelte";
import PositionMap from "./position-map.svelte";
import SignalPlot from "./signal-plot.svelte";
import StructuredValue from "./structured-value.svelte";

interface Props {
	sensor: SensorSummary;
	attribute: AttributeSummary;
	axis: TrendAxis;
	/** The panel writes its signal's state to this map, keyed by attribute ID. */
	states: Map<string, FreshnessState>;
}

const { sensor, attribute, axis, states }: Props = $props();

const TRANSIT_MS = 250;

// svelte-ignore state_referenced_locally
const track = new AttributeTrack(sensor, attribute, axis.windowMs);
$effect(() => () => track.close());
$effect(() => track.update(sensor, attribute));

// The directory replaces its records several times a second. The plot inputs are derived as strings, so that the plot
// updates only when a value actually changes.
const sensorId = $derived(sensor.sensor_id);
const attributeId = $derived(attribute.attribute_id);
const watch = $derived(attend({ sensorId, attributeId }));
const type = $derived(typeOfAttribute(attribute));
const chosen = $derived(attribute.color ?? sensor.color);
const colorOf = viewColors();
const token = $derived(chosen ? seriesStyle(sensorId, chosen).token : colorOf(sensorId));
const label = $derived(attributeLabel(attribute));
const unit = $derived(attribute.unit);

const subject = $derived({
	sensor,
	attribute,
	type,
	buffer: track.buffer,
	isSlow: isSlow(sensor, attribute),
});
const sending = new SendingWindow();
const facts = $derived.by(() => {
	pulse.tick;
	const connected = session.state === "open";
	const deliveryMs = delivery.notice.interval_ms;
	const gatheredMs = sending.at(sensor.window_ms, performance.now());
	return tileFacts(
		{ ...subject, connected, deliveryMs, gatheredMs },
		viewClock.end(),
		viewClock.mode === "live",
	);
});

const signalState = $derived(facts.state);
$effect(() => {
	const id = attributeId;
	states.set(id, signalState);
	return () => states.delete(id);
});

/** Maximum transit time of a sample. Animations lag by this much so that they move smoothly. */
const delayMs = $derived(sensor.window_ms + delivery.notice.interval_ms + TRANSIT_MS);

// The last value when the page opened. It is used until an earlier sample is loaded.
// svelte-ignore state_referenced_locally
const initialValue = attribute.last_value;
const events = () =>
	withReportedEvent(reportedEvent(type, initialValue, track.buffer.offsetMs), track.segments());

/** Groups that have had a numeric value. Unused components of a vector get no plot. */
let seen = $state.raw<ReadonlySet<string>>(new Set());
const groups = $derived(panelGroups(type, unit));
const heartRate = $derived(heartRateInstead(sensor, attribute, axis.windowMs));
const shown = $derived(groups.length === 1 ? groups : groups.filter((group) => seen.has(group.title)));

let width = $state(0);
$effect(() => {
	pulse.tick;
	const { fromMs, toMs } = axis.span();
	track.ensure(fromMs, toMs + axis.aheadMs, width || 600);
	if (groups.length > 1 && pulse.tick % 4 === 0) noteSeen();
});

function noteSeen(): void {
	const segments = track.segments();
	const found = groups.filter((group) => seen.has(group.title) || hasNumber(group, segments));
	if (found.length !== seen.size) seen = new Set(found.map((group) => group.title));
}

function hasNumber(group: PanelGroup, segments: readonly TrendSegment[]): boolean {
	return segments.some((segment) => {
		const last = segment.length - 1;
		return group.components.some(({ index }) => last >= 0 && Number.isFinite(segment.value(last, index)));
	});
}

/** Whether the URL targets this signal. */
const isTargeted = $derived(router.query.get("signal") === attributeId);
const show = (panel: HTMLElement): void => panel.scrollIntoView({ block: "center" });

const sparse = $derived(attribute.interval_ms > axis.windowMs / 2 && type.delivery !== "event");
</script>

<article
	class="card-surface panel grid gap-2 min-w-0 px-4 pt-3.5 pb-2"
	class:old={facts.state === "stale" || facts.state === "unavailable"}
	aria-labelledby="title-{attribute.attribute_id}"
	class:meant={isTargeted}
	data-testid="attribute-{attribute.attribute_id}"
	{@attach watch}
	{@attach isTargeted && show}
>
	<PanelHead {sensor} {attribute} {type} {track} {axis} {facts} {label} />
	{#if type.tile === "map"}
		<PositionMap {track} {axis} {sensor} {token} />
	{/if}
	{#if type.type === "skeleton"}
		<PoseView buffer={track.buffer} {token} {delayMs} height={340} name={sensor.sensor_name} />
	{:else if type.type === "eye_gaze"}
		<GazeView buffer={track.buffer} {token} {delayMs} height={180} name={sensor.sensor_name} />
	{:else if type.tile === "event" && type.shape !== "structured" && groups.length === 0}
		<EventStrip sources={events} offsetMs={0} {type} {token} height={64} inset={[VALUE_AXIS_PX, 12]} />
	{/if}
	{#if isSwitch(attribute) || (subject.isSlow && groups.length === 1 && axis.windowMs < HOUR_MS)}
		<SlowTrend {subject} {token} height={84} windowMs={axis.windowMs} />
	{:else if type.shape === "structured"}
		<StructuredValue buffer={track.buffer} {attribute} />
	{/if}
	{#if heartRate !== undefined}
		{#key heartRate.attribute_id}
			<HeartRatePlot {sensor} attribute={heartRate} {axis} {token} />
		{/key}
	{/if}
	{#each heartRate === undefined ? shown : [] as group (group.title)}
		<SignalPlot
			{track}
			{axis}
			{group}
			label="{label}{group.title ? `, ${group.title}` : ""} of {sensor.sensor_name}"
			{token}
			low={attribute.min ?? null}
			high={attribute.max ?? null}
			onwidth={(px) => (width = px)}
		/>
	{/each}
	{#if sparse}
		<p class="text-soft text-sm">
			Samples arrive every {duration(attribute.interval_ms)}. Choose a longer time range to see more.
		</p>
	{/if}
	{#if track.loading}
		<Loading class="text-soft text-sm">Loading history …</Loading>
	{/if}
	{#if track.error}
		<p class="warn text-warn text-sm" role="alert">
			▲ Could not load history: {track.error.message} Showing live data only.
		</p>
	{/if}
	{#if track.isPartial && heartRate === undefined}
		<p class="text-soft text-sm" role="status">
			This time range has too many samples, so only a selection is shown. Choose a shorter range to see all of
			them.
		</p>
	{/if}
	{#if type.medical}
		<p class="text-caption">Not a medical device</p>
	{/if}
	<PanelTools {sensor} {attribute} {track} {axis} {label} />
</article>

<style>
.meant {
	border-color: var(--accent);
	scroll-margin-top: 120px;
}

.old :global(.trend canvas) {
	opacity: 0.75;
}

@media (max-width: 760px) {
	.panel {
		padding: 12px 12px 6px;
	}
}
</style>
