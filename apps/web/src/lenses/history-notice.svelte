<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { timeRangeHref } from "../charts/compare/time-range-href.ts";
import { momentText } from "../charts/trend/time-text.ts";
import { REACH_MS, viewClock } from "../stores/clock/view-clock.svelte.ts";
import { directory } from "../stores/directory.svelte.ts";
import { pulse } from "../stores/pulse.svelte.ts";
import { session } from "../stores/session.svelte.ts";

const { sensors }: { sensors: readonly SensorSummary[] } = $props();

/** The time being viewed, if it is beyond the reach of the time control. Otherwise undefined. */
const at = $derived(pulse.poll(() => (viewClock.behindMs() > REACH_MS ? viewClock.end() : undefined)));
const href = $derived.by(() => {
	if (at === undefined) return "";
	const [from, to] = [at - viewClock.windowMs, at].map((ms) => new Date(ms).toISOString());
	const range = { from: from!, to: to!, sensors: sensors.map(({ sensor_id }) => sensor_id) };
	return timeRangeHref(range, (id) => directory.get(id), session.serverNow());
});
</script>

{#if at !== undefined}
	<p
		class="card-surface cluster gap-y-2 gap-x-3 px-4 py-2.5 mb-3 text-soft"
		role="status"
		data-testid="long-past"
	>
		Showing stored data for {momentText(at, session.serverNow())}.
		<a class="btn btn-sm touch-target" {href}>Compare signals</a>
	</p>
{/if}
