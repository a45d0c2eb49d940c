<script lang="ts">
import { untrack } from "svelte";
import { isRecording } from "../../../charts/trend/data/is-recording.ts";
import { dwell } from "../../../stores/attention/attention.ts";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { SignalReader } from "./signal-reader.svelte.ts";

/** Keeps a signal loaded while it is mounted, and holds attention while the signal is visible. */
const { viewer, signal, isVisible }: { viewer: ViewerState; signal: ViewerSignal; isVisible: boolean } =
	$props();

const { axis, readers, timeline } = untrack(() => viewer);
const { attributeId, key, sensor, sensorId } = untrack(() => signal);
const reader = new SignalReader(() => signal, axis, timeline);

$effect(() => {
	untrack(() => readers.set(key, reader));
	return () => readers.delete(key);
});
$effect(() => (isVisible && !isRecording(sensor) ? dwell(sensorId, attributeId) : undefined));
</script>
