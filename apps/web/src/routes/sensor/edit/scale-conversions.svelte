<script lang="ts">
import { isIdentityScale } from "@sensocto/protocol";
import type { ScaleConversion } from "@sensocto/protocol/schemas";
import { onMount } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { sensorApi } from "../../../api/sensor-api.ts";
import { distinctLabels } from "../../../charts/readout/primary-attribute.ts";
import { conditionsText } from "../../../features/alerts/thresholds/alarm-text.ts";
import LimitConversion from "../../../features/alerts/thresholds/limit-conversion.svelte";
import { ThresholdList } from "../../../features/alerts/thresholds/threshold-list.svelte.ts";
import { changes } from "../../../stores/changes.svelte.ts";
import { directory } from "../../../stores/directory.svelte.ts";
import { dateTimeText } from "../../../text/date-text.ts";
import Problem from "../../../ui/problem.svelte";
import { scaleText } from "./edit-text.ts";

interface Props {
	title: string;
	conversions: readonly ScaleConversion[];
	close: () => void;
}

/** Offers to convert the stored samples and the alarm limits of the signals that a recipe or a mapping has rescaled. */
const { close, conversions, title }: Props = $props();

const attempt = new Attempt();
const thresholds = new ThresholdList();
/** The number of converted samples, by conversion. */
let converted = $state.raw<ReadonlyMap<ScaleConversion, number>>(new Map());
let heading: HTMLElement;

// The button that had the focus is gone.
onMount(() => heading.focus());

function thresholdsOf(conversion: ScaleConversion) {
	return (thresholds.all ?? []).filter(
		({ above, attribute_id, below, sensor_id }) =>
			sensor_id === conversion.sensor_id &&
			attribute_id === conversion.attribute_id &&
			(above ?? below) !== null,
	);
}

async function convert(conversion: ScaleConversion): Promise<void> {
	const { attribute_id: attribute, factor, from, offset, sensor_id: id, to } = conversion;
	const range = { ...(from && { from: Date.parse(from) }), to: Date.parse(to) };
	await attempt.run(async () => {
		const { samples } = await sensorApi.rescaleSamples(id, { attribute, factor, offset, ...range }, "device");
		converted = new Map(converted).set(conversion, samples);
		changes.sensors.report(id);
	});
}
</script>

<h2 class="text-[17px]" tabindex="-1" bind:this={heading}>{title}</h2>
{#each conversions as conversion (conversion)}
	{@const sensor = directory.get(conversion.sensor_id)}
	{@const label = distinctLabels(sensor?.attributes ?? []).get(conversion.attribute_id)}
	<section class="grid gap-2" data-testid="conversion">
		<h3 class="font-semibold wrap-anywhere">
			{[sensor?.sensor_name ?? conversion.sensor_id, label ?? conversion.attribute_id].join(" · ")}
		</h3>
		{#if isIdentityScale(conversion)}
			<p>The unit has changed. The stored numbers need no conversion.</p>
		{:else if converted.has(conversion)}
			<p role="status">Samples converted: {converted.get(conversion)}. You can undo this under Settings.</p>
		{:else}
			<p>The stored samples are still in the old scale. The conversion is {scaleText(conversion)}.</p>
			{#if conversion.from}
				<p>
					It leaves out the samples before {dateTimeText(conversion.from)}, because you did not convert them
					after an earlier change.
				</p>
			{/if}
			<button
				type="button"
				class="btn btn-sm btn-primary justify-self-start"
				onclick={() => convert(conversion)}
			>
				Convert the stored samples
			</button>
		{/if}
		{#each thresholdsOf(conversion) as threshold (threshold.id)}
			<h4 class="font-semibold mt-2">Alarm</h4>
			<p>{conditionsText(threshold, sensor)}</p>
			{#if threshold.converted_limits}
				<p>This alarm is not checked until you convert or keep its limits.</p>
			{/if}
			<LimitConversion {threshold} {sensor} reload={thresholds.reload} />
		{/each}
	</section>
{/each}
<Problem message={attempt.problem} />
<button type="button" class="btn justify-self-start" onclick={close}>Done</button>
