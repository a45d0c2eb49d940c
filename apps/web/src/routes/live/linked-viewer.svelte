<script lang="ts">
import type { View } from "@sensocto/protocol";
import { untrack } from "svelte";
import Viewer from "../../features/viewer/viewer.svelte";
import { ViewerState } from "../../features/viewer/viewer-state.svelte.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";

const { view, sourcesVersion }: { view: View; sourcesVersion: number } = $props();

viewClock.goLive();
const viewer = new ViewerState(undefined, () => view, true);

$effect(() => {
	void sourcesVersion;
	void untrack(viewer.thresholds.reload);
});
</script>

{#if viewer.timeline.isReady}
	<Viewer {viewer} />
{/if}
