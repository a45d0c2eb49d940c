<script lang="ts">
import { DAY_MS, HOUR_MS, MINUTE_MS, type SensorSummary } from "@sensocto/protocol";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { type SampleRange, sensorApi } from "../../../api/sensor-api.ts";
import { distinctLabels } from "../../../charts/readout/primary-attribute.ts";
import { changes } from "../../../stores/changes.svelte.ts";
import { storedPresent } from "../../../stores/clock/sensor-clock.ts";
import { session } from "../../../stores/session.svelte.ts";
import { invalidWith } from "../../../ui/action/field-problems.ts";
import Problem from "../../../ui/problem.svelte";
import RangeFields from "./range-fields.svelte";
import { type RemovalChoice, rangeOf } from "./removal-range.ts";

const { sensor }: { sensor: SensorSummary } = $props();

const attempt = new Attempt();
let kind = $state<"shift" | "rescale" | "missing">("shift");
let choice = $state<RemovalChoice>({ attribute: "", period: "all", from: "", to: "" });
let amount = $state<number>();
let unitMs = $state(HOUR_MS);
let direction = $state(1);
let attribute = $state<string>();
let comparison = $state<"equal" | "min" | "max">("equal");
let value = $state<number>();
let factor = $state(1);
let offset = $state(0);

const id = $derived(sensor.sensor_id);
const unit = $derived(sensor.attributes.find(({ attribute_id }) => attribute_id === attribute)?.unit);

function repair(range: SampleRange): Promise<unknown> {
	if (kind === "shift")
		return sensorApi.shiftSamples(id, { ...range, by_ms: Math.round(direction * amount! * unitMs) });
	if (kind === "rescale")
		return sensorApi.rescaleSamples(id, { ...range, attribute: attribute!, factor, offset });
	const values = comparison === "equal" ? { min: value!, max: value! } : { [comparison]: value! };
	return sensorApi.markMissing(id, { ...range, ...values, attribute: attribute! });
}

const apply = (): Promise<void> =>
	attempt.run(() =>
		repair(rangeOf(choice, storedPresent(sensor, session.serverNow()))!).finally(() =>
			changes.sensors.report(id),
		),
	);

function factorProblem(): string | false {
	if (factor === 0) return "Enter a factor other than 0.";
	return factor === 1 && offset === 0 && "Enter a factor other than 1, or a number to add.";
}
</script>

<details data-testid="repair">
	<summary>Repair samples</summary>
	<form onsubmit={apply}>
		<label class="field">
			<span>Action</span>
			<select class="select" bind:value={kind}>
				<option value="shift">Shift the times</option>
				<option value="rescale">Rescale values</option>
				<option value="missing">Mark values as missing</option>
			</select>
		</label>
		<RangeFields bind:choice />
		{#if kind === "shift"}
			<label class="field">
				<span>Shift by</span>
				<input class="input" type="number" step="any" min="0.001" required bind:value={amount}>
			</label>
			<label class="field">
				<span>Unit</span>
				<select class="select" bind:value={unitMs}>
					<option value={1_000}>Seconds</option>
					<option value={MINUTE_MS}>Minutes</option>
					<option value={HOUR_MS}>Hours</option>
					<option value={DAY_MS}>Days</option>
				</select>
			</label>
			<label class="field">
				<span>Direction</span>
				<select class="select" bind:value={direction}>
					<option value={1}>Later</option>
					<option value={-1}>Earlier</option>
				</select>
			</label>
		{:else}
			<label class="field">
				Signal
				<select class="select" required bind:value={attribute}>
					{#each distinctLabels(sensor.attributes) as [attributeId, label] (attributeId)}
						<option value={attributeId}>{label}</option>
					{/each}
				</select>
			</label>
		{/if}
		{#if kind === "rescale"}
			<label class="field">
				<span>Multiply by</span>
				<input
					class="input"
					type="number"
					step="any"
					required
					name="factor"
					bind:value={factor}
					{@attach invalidWith(factorProblem())}
				>
			</label>
			<label class="field">
				<span>Then add</span>
				<input class="input" type="number" step="any" required name="offset" bind:value={offset}>
			</label>
		{:else if kind === "missing"}
			<label class="field">
				<span>Condition</span>
				<select class="select" bind:value={comparison}>
					<option value="equal">Equal to</option>
					<option value="min">At least</option>
					<option value="max">At most</option>
				</select>
			</label>
			<label class="field">
				{unit ? `Value in ${unit}` : "Value"}
				<input class="input" type="number" step="any" required bind:value>
			</label>
		{/if}
		<button
			type="submit"
			class="btn"
			disabled={rangeOf(choice, storedPresent(sensor, session.serverNow())) === undefined}
		>
			Apply
		</button>
	</form>
	<Problem message={attempt.problem} />
</details>
