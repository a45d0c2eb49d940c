<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { sensorApi } from "../../../api/sensor-api.ts";
import Problem from "../../../ui/problem.svelte";

/** Afterwards, the sensor's page offers to restore it. */
const { sensor, close }: { sensor: SensorSummary; close: () => void } = $props();

const attempt = new Attempt();

function remove(): Promise<void> {
	const { sensor_id, sensor_name, status } = sensor;
	const loss =
		"Its samples and notes are permanently deleted after ten minutes. Until then, you can restore it.";
	const returns = "If its device keeps sending, the sensor appears again.";
	return attempt.run(() => sensorApi.remove(sensor_id).then(close), {
		question: {
			title: `Delete “${sensor_name}”?`,
			loss: status === "online" ? [loss, returns].join(" ") : loss,
			action: "Delete sensor",
		},
	});
}
</script>

<button
	type="button"
	class="btn btn-error btn-outline justify-self-start"
	data-testid="delete-sensor"
	onclick={remove}
>
	Delete sensor
</button>
<Problem message={attempt.problem} />
