<script lang="ts">
import { untrack } from "svelte";
import type { TrendAxis } from "../../../charts/trend/trend-axis.svelte.ts";
import { coordinatesText } from "../../../lenses/location/geodesy.ts";
import { mapTrack } from "../../../lenses/location/map-track.ts";
import Loading from "../../../ui/loading.svelte";
import OnDemand from "../../../ui/on-demand.svelte";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { SignalReader } from "./signal-reader.svelte.ts";

const { reader, signal, axis }: { reader: SignalReader; signal: ViewerSignal; axis: TrendAxis } = $props();

let follow = $state(false);
const sensor = $derived(signal.sensor);
const drawn = $derived.by(() => {
	reader.version;
	const look = {
		id: sensor.sensor_id,
		name: sensor.sensor_name,
		token: signal.token,
		dash: [],
		fresh: reader.facts?.state !== "unavailable",
	};
	// The trail ends at the cursor's sample, so that the map and the plots show the same instant.
	return mapTrack(
		look,
		untrack(() => reader.segments()),
		signal.type,
		axis.span().fromMs,
		(reader.reading?.timeMs ?? reader.timeMs) - reader.shiftMs,
	);
});
const place = $derived(drawn.last ? coordinatesText(drawn.last, 5) : "no position in this window");
</script>

<div class="box flex-1 min-h-0 isolate">
	<OnDemand load={() => import("../../../lenses/location/map-view.svelte")}>
		{#snippet pending()}
			<Loading>Loading the map …</Loading>
		{/snippet}
		{#snippet children(MapView)}
			<MapView
				tracks={[drawn]}
				brightFromMs={0}
				chosen={sensor.sensor_id}
				{follow}
				summary="{sensor.sensor_name}: {place}"
				onfollow={(on) => (follow = on)}
			/>
		{/snippet}
		{#snippet failed()}
			<p role="alert">The map could not be loaded. Position: {place}</p>
		{/snippet}
	</OnDemand>
</div>
<p class="text-muted text-note">Position {place}</p>
