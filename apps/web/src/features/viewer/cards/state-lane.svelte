<script lang="ts">
import ValueDisplay from "../../../charts/dashboard/value-display.svelte";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { timeNote } from "./card-reading.ts";

/** Shows the state or the last event of a signal as a value. */
const { viewer, signal }: { viewer: ViewerState; signal: ViewerSignal } = $props();

const last = $derived(viewer.readers.get(signal.key)?.lastKnown);
const reading = $derived({ ...last, value: Number.NaN, decimals: 0, unit: "", note: timeNote(viewer) });
</script>

<ValueDisplay {reading} token={signal.token} />
