<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { sensorApi } from "../../../api/sensor-api.ts";
import { distinctLabels } from "../../../charts/readout/primary-attribute.ts";
import { changes } from "../../../stores/changes.svelte.ts";
import { storedPresent } from "../../../stores/clock/sensor-clock.ts";
import { session } from "../../../stores/session.svelte.ts";
import { word } from "../../../text/word.ts";
import Problem from "../../../ui/problem.svelte";
import RangeFields from "./range-fields.svelte";
import { REMOVAL_RANGES, type RemovalChoice, rangeOf } from "./removal-range.ts";

const { sensor }: { sensor: SensorSummary } = $props();

const attempt = new Attempt();
const id = $derived(sensor.sensor_id);
let choice = $state<RemovalChoice>({ attribute: "", period: "hour", from: "", to: "" });

const range = $derived(rangeOf(choice, storedPresent(sensor, session.serverNow())));
const labels = $derived(distinctLabels(sensor.attributes));
const what = (attribute: string | null): string =>
	attribute ? (labels.get(attribute) ?? attribute) : "all signals";

const remove = () =>
	attempt.run(
		async () => {
			const chosen = rangeOf(choice, storedPresent(sensor, session.serverNow()));
			if (chosen !== undefined) await sensorApi.removeSamples(id, chosen);
			changes.sensors.report(id);
		},
		{
			question: {
				title: `Delete ${word(REMOVAL_RANGES[choice.period])} of ${what(choice.attribute)}?`,
				loss: "You can restore the samples for ten minutes. After that, they are permanently deleted.",
				action: "Delete",
			},
		},
	);
</script>

<details>
	<summary>Delete samples</summary>
	<form onsubmit={remove}>
		<label class="field">
			Signals
			<select class="select" bind:value={choice.attribute}>
				<option value="">all signals</option>
				{#each labels as [attribute, label] (attribute)}
					<option value={attribute}>{label}</option>
				{/each}
			</select>
		</label>
		<RangeFields bind:choice testId="stretch" />
		<button type="submit" class="btn" data-testid="remove" disabled={range === undefined}>Delete …</button>
	</form>
	<Problem message={attempt.problem} />
</details>
