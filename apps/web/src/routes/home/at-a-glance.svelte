<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { delivery } from "../../stores/streams/delivery.svelte.ts";
import { roundedText } from "../../text/number-text.ts";
import { word } from "../../text/word.ts";

const { sensors }: { sensors: readonly SensorSummary[] } = $props();

const online = $derived(sensors.filter((sensor) => sensor.status === "online"));
const connectors = $derived(new Set(online.map((sensor) => sensor.connector_id)).size);
const measured = $derived(
	online.reduce((sum, sensor) => sum + sensor.attributes.reduce((rates, one) => rates + one.rate_hz, 0), 0),
);
const simulated = $derived(online.filter((sensor) => sensor.provenance === "simulated").length);
const counts = $derived([
	{ value: online.length, label: online.length === 1 ? "sensor live" : "sensors live" },
	{ value: connectors, label: word(connectors === 1 ? "connector" : "connectors") },
	{ value: Math.round(measured), label: "samples/s measured" },
	{ value: Math.round(delivery.samplesPerSecond), label: "samples/s on this page" },
]);
</script>

<section aria-label="At a glance">
	<dl>
		{#each counts as count (count.label)}
			<div class="card-surface flex flex-col-reverse px-3.5 py-3">
				<dt class="text-caption">{count.label}</dt>
				<dd>{roundedText(count.value)}</dd>
			</div>
		{/each}
	</dl>
	{#if delivery.slowed}
		<p role="status" class="mt-2.5 text-warn text-xs">{delivery.reason}</p>
	{/if}
	{#if simulated > 0}
		<p class="mt-2.5 text-caption">
			{simulated === 1
				? "One of the live sensors is simulated and labelled as such."
				: `${simulated} of the live sensors are simulated and labelled as such.`}
		</p>
	{/if}
</section>

<style>
dl {
	display: grid;
	gap: 14px;
	grid-template-columns: repeat(auto-fit, minmax(140px, 1fr));
}

dd {
	font-size: 25px;
	font-weight: 650;
	letter-spacing: -0.02em;
}
</style>
