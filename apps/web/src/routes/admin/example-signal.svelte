<script lang="ts">
import { entriesByLens } from "../../lenses/lens-entries.ts";
import { directory } from "../../stores/directory.svelte.ts";
import SignalTile from "../../tiles/signal-tile.svelte";
import { previewEntries } from "../home/preview-entries.ts";

// The dashboard shows this only on request, because viewing a signal changes its attention level.
const online = $derived(directory.sensors.filter(({ status }) => status === "online"));
const signal = $derived(previewEntries(online, entriesByLens(online, []).get("") ?? [])[0]);
</script>

{#if signal}
	{#key signal.sensorId}
		<SignalTile sensorId={signal.sensorId} attributeId={signal.attributeId} />
	{/key}
{/if}
