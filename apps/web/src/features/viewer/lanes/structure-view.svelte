<script lang="ts">
import { delivery } from "../../../stores/streams/delivery.svelte.ts";
import { duration } from "../../../text/duration.ts";
import GazeView from "../../../tiles/views/gaze-view.svelte";
import PoseView from "../../../tiles/views/pose-view.svelte";
import ScrollRegion from "../../../ui/scroll-region.svelte";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import PositionMap from "./position-map.svelte";
import type { SignalReader } from "./signal-reader.svelte.ts";
import ValueTree from "./value-tree.svelte";

interface Props {
	viewer: ViewerState;
	signal: ViewerSignal;
	reader: SignalReader;
	height: number;
}

const { viewer, signal, reader, height }: Props = $props();

const TRANSIT_MS = 250;

/** Whether the view follows the live stream instead of the cursor. */
const isAnimated = $derived(viewer.axis.live && viewer.axis.cursorMs === undefined);
const motion = $derived({
	buffer: reader.track.buffer,
	token: signal.token,
	name: signal.sensor.sensor_name,
	height,
	// Animations lag by the maximum transit time of a sample, so that they move smoothly.
	delayMs: signal.sensor.window_ms + delivery.notice.interval_ms + TRANSIT_MS,
});
const sample = $derived(reader.labels?.valueAt(reader.timeMs));
</script>

{#if signal.type.tile === "map"}
	<PositionMap {reader} {signal} axis={viewer.axis} />
{:else if signal.type.type === "skeleton"}
	<PoseView {...motion} still={isAnimated ? undefined : () => sample} />
{:else if signal.type.type === "eye_gaze"}
	<GazeView {...motion} still={isAnimated ? undefined : () => reader.reading?.values} />
{:else if sample}
	<ScrollRegion label={signal.name} maxHeight={height}>
		<div class="px-3 py-1.5">
			<p class="text-caption">{duration(reader.timeMs - sample.t)} old</p>
			<ValueTree value={sample.value} />
		</div>
	</ScrollRegion>
{:else}
	<p class="p-2 text-caption">No value at this time.</p>
{/if}
