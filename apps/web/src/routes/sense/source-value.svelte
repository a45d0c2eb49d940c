<script lang="ts">
import { fieldText } from "../../charts/readout/value-text.ts";
import { coordinatesText, formatLength } from "../../lenses/location/geodesy.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import type { StreamBuffer } from "../../stores/streams/stream-buffer.ts";

const { buffer }: { buffer: StreamBuffer } = $props();

/** Decimal places shown for a position (about ten metres). */
const PLACE_DIGITS = 4;

const value = $derived.by(() => {
	pulse.tick;
	const latest = (index: number) => buffer.latest(index);
	if (buffer.type.tile === "map")
		return {
			text: coordinatesText({ latitude: latest(0), longitude: latest(1) }, PLACE_DIGITS),
			unit: `± ${formatLength(latest(2))}`,
		};
	// A source declares its type, which states the unit.
	return fieldText(buffer.type, 0, latest(0), buffer.type.unit);
});
</script>

<span class="value text-soft whitespace-nowrap"
	><b class="text-strong text-[20px] font-heading">{value.text}</b> {value.unit}</span
>
