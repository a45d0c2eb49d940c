<script lang="ts">
import type { Lane } from "@sensocto/protocol";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { partsOf } from "./card-reading.ts";
import NumberLane from "./number-lane.svelte";
import StateLane from "./state-lane.svelte";
import XyLane from "./xy-lane.svelte";

/** Chooses the content of a lane without a time axis, by its kind. See `isCard`. */
const { viewer, lane, signals }: { viewer: ViewerState; lane: Lane; signals: readonly ViewerSignal[] } =
	$props();

const signal = $derived(signals[0]!);
const parts = $derived(partsOf(signal));
const second = $derived(signals[1] ? partsOf(signals[1])[0] : parts[1]);
</script>

{#if parts[0] === undefined}
	<StateLane {viewer} {signal} />
{:else if signal.kind !== "xy"}
	<NumberLane {viewer} {lane} part={parts[0]} />
{:else if second}
	<XyLane {viewer} {lane} x={parts[0]} y={second} />
{:else}
	<p class="py-3 text-soft">XY needs a second signal.</p>
{/if}
