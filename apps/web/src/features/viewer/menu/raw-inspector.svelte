<script lang="ts">
import type { AttributeType } from "@sensocto/protocol";
import { viewClock } from "../../../stores/clock/view-clock.svelte.ts";
import { pulse } from "../../../stores/pulse.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import type { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";
import { duration } from "../../../text/duration.ts";
import ScrollRegion from "../../../ui/scroll-region.svelte";
import { RAW_SAMPLES, rawSamples } from "./raw-samples.ts";

const { buffer, type, label }: { buffer: StreamBuffer; type: AttributeType; label: string } = $props();

const beat = $derived(viewClock.mode === "live" ? Math.floor(pulse.tick / 2) : -1);
const rows = $derived.by(() => {
	void beat;
	const now = session.serverNow();
	return rawSamples(buffer, type).map((sample) => ({
		...sample,
		t: sample.t - buffer.offsetMs,
		age: now - sample.t,
	}));
});
</script>

<ScrollRegion label="{label}: raw samples" maxHeight={320}>
	<table class="samples-table w-full text-note">
		<caption class="px-3 py-2 text-left text-muted">
			The last {RAW_SAMPLES} samples as received, newest first. Time is the device's clock, UTC.
		</caption>
		<thead>
			<tr>
				<th scope="col">Device time</th>
				<th scope="col">Age</th>
				<th scope="col">Payload</th>
			</tr>
		</thead>
		<tbody>
			{#each rows as row, index (index)}
				<tr>
					<th scope="row">{new Date(row.t).toISOString()}</th>
					<td class="age">{duration(row.age)}</td>
					<td><code class="whitespace-pre-wrap wrap-anywhere">{JSON.stringify(row.payload)}</code></td>
				</tr>
			{:else}
				<tr>
					<td colspan="3">Nothing received since this page was opened.</td>
				</tr>
			{/each}
		</tbody>
	</table>
</ScrollRegion>

<style>
th,
td {
	text-align: left;
}

.age {
	color: var(--text-2);
	text-align: right;
}
</style>
