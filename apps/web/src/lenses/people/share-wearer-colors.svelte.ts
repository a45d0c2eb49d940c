import { untrack } from "svelte";
import { directory } from "../../stores/directory.svelte.ts";
import { shareColors } from "../../tiles/view-colors.ts";
import { colorsKey, wearerColors } from "./sensor-colors.ts";

/** Gives the sensors in descendant components the colours of their wearers. Call it during component initialization. */
export function shareWearerColors(): void {
	const key = $derived(colorsKey(directory.sensors));
	const colors = $derived.by(() => {
		void key;
		return untrack(() => wearerColors(directory.sensors));
	});
	shareColors((sensorId) => colors.get(sensorId));
}
