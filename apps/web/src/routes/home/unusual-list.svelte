<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import AlertLine from "../../features/alerts/alert-line.svelte";
import { recentAlerts } from "../../stores/alerts/alert-list.ts";
import { alerts } from "../../stores/alerts/alerts.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { delivery } from "../../stores/streams/delivery.svelte.ts";
import { concerns } from "../../tiles/attention-list.ts";
import FoldList from "./fold-list.svelte";

const { sensors }: { sensors: readonly SensorSummary[] } = $props();

const slow = $derived(Math.floor(pulse.tick / 8));
/** Alerts that are still active come first. */
const lines = $derived.by(() => {
	void slow;
	const now = session.serverNow();
	const silent = concerns(sensors, now, delivery.directoryDelayMs).filter(({ kind }) => kind !== "battery");
	return recentAlerts(alerts.all, now, new Set(silent.map(({ sensorId }) => sensorId)))
		.map((group) => ({ group, now, key: group.alert.id }))
		.sort((a, b) => Number(b.group.held) - Number(a.group.held));
});
</script>

{#if lines.length > 0}
	<section class="card-surface p-3.5" aria-labelledby="lately-unusual">
		<h2 id="lately-unusual">Recent alerts</h2>
		<p class="mt-0.5 text-muted text-sm">Changed recently; may be harmless.</p>
		<FoldList {lines} first={{ phone: 2, wide: 3 }} testid="more-unusual">
			{#snippet line(index)}
				{@const { group, now } = lines[index]!}
				<AlertLine {group} {now} />
			{/snippet}
		</FoldList>
	</section>
{/if}
