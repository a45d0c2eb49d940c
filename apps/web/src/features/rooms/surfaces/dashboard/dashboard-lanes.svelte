<script lang="ts">
import type { ViewContent } from "@sensocto/protocol";
import { onDestroy } from "svelte";
import { viewClock } from "../../../../stores/clock/view-clock.svelte.ts";
import { router } from "../../../../stores/navigation/router.svelte.ts";
import Loading from "../../../../ui/loading.svelte";
import {
	clearRange,
	followSavedRange,
	openSavedRange,
} from "../../../viewer/saved/follow-saved-range.svelte.ts";
import Viewer from "../../../viewer/viewer.svelte";
import { ViewerState } from "../../../viewer/viewer-state.svelte.ts";

const { view }: { view: ViewContent } = $props();

const viewer = new ViewerState(undefined, () => view, true);
followSavedRange(() => view);

const hasMoved = $derived(
	view.at === undefined &&
		!viewer.timeline.isRecorded &&
		(viewClock.mode !== "live" || viewClock.windowMs !== (view.window_ms ?? viewer.suitedMs)),
);

// The room's signals must not inherit the dashboard's range. During a teardown, the router still has the former URL.
const { path } = router;
onDestroy(() => queueMicrotask(() => router.path === path && clearRange()));
</script>

{#if hasMoved}
	<button type="button" class="btn btn-sm justify-self-start" onclick={openSavedRange}>Back to live</button>
{/if}
{#if viewer.timeline.isReady}
	<div class="lanes"><Viewer {viewer} /></div>
{:else}
	<Loading>Loading sensors …</Loading>
{/if}

<style>
/* A wall display fills the screen. The room needs space for its header and its controls. */
.lanes :global(.viewer.wall.dashboard) {
	min-height: calc(100dvh - 240px);
}
</style>
