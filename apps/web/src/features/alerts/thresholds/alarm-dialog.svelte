<script lang="ts">
import type { AttributeSummary } from "@sensocto/protocol";
import { onDestroy } from "svelte";
import type { Threshold } from "../../../api/threshold-api.ts";
import { directory } from "../../../stores/directory.svelte.ts";
import Problem from "../../../ui/problem.svelte";
import ThresholdCard from "./threshold-card.svelte";
import ThresholdForm from "./threshold-form.svelte";
import { ThresholdList } from "./threshold-list.svelte.ts";

/** Creates an alarm for a signal, or without one for the whole sensor, and lists the existing alarms. */
const {
	sensorId,
	attribute,
	close,
	onclosed,
}: {
	sensorId: string;
	attribute: AttributeSummary | undefined;
	close: () => void;
	onclosed?: () => unknown;
} = $props();

onDestroy(() => void onclosed?.());

const list = new ThresholdList();
const existing = $derived(
	list.all?.filter(
		(each) => each.sensor_id === sensorId && each.attribute_id === (attribute?.attribute_id ?? ""),
	),
);
let isFailing = $state(false);

async function saved({ deliveries }: Threshold): Promise<void> {
	if (!Object.values(deliveries).some((delivery) => delivery?.reason)) return close();
	await list.reload();
	isFailing = true;
}
</script>

{#if isFailing}
	<Problem message="The alarm is saved, but one of its notifications cannot be delivered." />
	<button type="button" class="btn" onclick={close}>Close</button>
{:else}
	<ThresholdForm {sensorId} sensor={directory.get(sensorId)} {attribute} {close} {saved} />
{/if}
{#each existing?.toReversed() ?? [] as threshold (threshold.id)}
	<ThresholdCard {threshold} reload={list.reload} />
{/each}
