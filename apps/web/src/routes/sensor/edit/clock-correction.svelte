<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { confirmClock } from "../../../features/viewer/time/confirm-clock.ts";
import { currentPeriod } from "../../../stores/clock/sensor-clock.ts";
import { duration } from "../../../text/duration.ts";
import Problem from "../../../ui/problem.svelte";

/** The owner's choice whether an inferred clock offset applies. */
const { sensor }: { sensor: SensorSummary } = $props();

const attempt = new Attempt();
const period = $derived(currentPeriod(sensor));
</script>

{#if period && period.source !== "measured" && period.offset_ms !== 0}
	{@const amount = duration(Math.abs(period.offset_ms))}
	{@const isConfirmed = period.source === "confirmed"}
	<details data-testid="clock-correction">
		<summary>Device clock</summary>
		<form onsubmit={() => attempt.run(() => confirmClock(sensor.sensor_id, !isConfirmed))}>
			<p role="status">
				{#if period.offset_ms > 0}
					<span>Samples arrive {amount} after their timestamps.</span>
				{:else}
					<span>Samples are dated {amount} in the future.</span>
				{/if}
				{#if isConfirmed}
					<span>Plots and exports correct the times by this amount.</span>
				{:else}
					<span>Plots and exports use the device's times.</span>
				{/if}
			</p>
			<button type="submit" class="btn">
				{isConfirmed ? "Use the device's times" : "Correct the times"}
			</button>
		</form>
		<Problem message={attempt.problem} />
	</details>
{/if}
