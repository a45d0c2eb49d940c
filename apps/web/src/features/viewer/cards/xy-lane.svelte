<script lang="ts">
import type { Lane } from "@sensocto/protocol";
import { untrack } from "svelte";
import XyDisplay from "../../../charts/dashboard/xy-display.svelte";
import { type PairSource, xyPairs } from "../../../charts/dashboard/xy-pairs.ts";
import { toShown } from "../../../text/shown-unit.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { limitOf, readingOf, type SignalPart } from "./card-reading.ts";

/** Plots one component against another. */
const { viewer, lane, x, y }: { viewer: ViewerState; lane: Lane; x: SignalPart; y: SignalPart } = $props();

function sourceOf({ component, signal }: SignalPart): PairSource {
	const reader = viewer.readers.get(signal.key);
	reader?.version;
	const segments = untrack(() => reader?.segments() ?? []);
	return { component, segments, intervalMs: signal.attribute.interval_ms };
}

const points = $derived(
	xyPairs([sourceOf(x), sourceOf(y)], viewer.axis.window).map(
		([a, b]) => [toShown(x.group.shown, a), toShown(y.group.shown, b)] as const,
	),
);

/** The lane's limits are in the unit of its first signal, so they apply to both components of a vector. */
function axisOf(part: SignalPart, index: 0 | 1) {
	const { low, high } = part.group === x.group ? lane : { low: null, high: null };
	const values = points.map((point) => point[index]);
	return {
		name: x.signal === y.signal ? part.label : `${part.signal.name} ${part.label}`.trim(),
		reading: readingOf(viewer, part, values),
		low: limitOf(part, low, "min"),
		high: limitOf(part, high, "max"),
	};
}
</script>

<XyDisplay x={axisOf(x, 0)} y={axisOf(y, 1)} {points} token={x.signal.token} />
