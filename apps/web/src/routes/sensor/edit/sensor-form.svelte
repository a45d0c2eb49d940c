<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import {
	type SensorChange,
	type SensorHardware,
	sensorApi,
	type Visibility,
} from "../../../api/sensor-api.ts";
import { person } from "../../../stores/account/me.svelte.ts";
import ClockCorrection from "./clock-correction.svelte";
import ColorField from "./color-field.svelte";
import DeleteSensor from "./delete-sensor.svelte";
import EditForm from "./edit-form.svelte";
import EditList from "./edit-list.svelte";
import RemoveNotes from "./remove-notes.svelte";
import RemoveSamples from "./remove-samples.svelte";
import RepairSamples from "./repair-samples.svelte";
import TransferSensor from "./transfer-sensor.svelte";

const { sensor, close }: { sensor: SensorSummary; close: () => void } = $props();

const SEEN_BY: readonly (readonly [Visibility, string])[] = [
	["private", "Only me"],
	["room", "The rooms it is in"],
	["public", "Everyone on this server"],
];

// Take a snapshot, so that updates to the record do not overwrite the user's input.
const before = untrack(() => sensor);
const attempt = new Attempt();
let name = $state(before.sensor_name);
let color = $state(before.color ?? null);
let hidden = $state(before.hidden ?? false);
let visibility = $state<Visibility>();
let known: Visibility | undefined;
let hardware = $state.raw<SensorHardware>();
let macAddress = $state("");

const allowed = $derived(hardware?.type.allowed_attributes ?? []);
const unexpected = $derived(
	sensor.attributes
		.filter(({ attribute_id, provenance }) => provenance !== "derived" && !allowed.includes(attribute_id))
		.map(({ attribute_id }) => attribute_id)
		.join(", "),
);

/** Whether the user has an account. False on a server without accounts, where every user sees everything. */
const hasPeople = $derived(person.me !== undefined && person.me.email !== null);

void attempt.load(async () => {
	known = (await sensorApi.access(before.sensor_id)).visibility;
	visibility = known;
	hardware = await sensorApi.hardware(before.sensor_id);
	macAddress = hardware.mac_address ?? "";
});

function save(): Promise<SensorSummary> {
	const change: SensorChange = {
		...(name.trim() !== before.sensor_name && { sensor_name: name.trim() || null }),
		...(color !== (before.color ?? null) && { color }),
		...(hidden !== (before.hidden ?? false) && { hidden }),
		...(macAddress !== (hardware?.mac_address ?? "") && { mac_address: macAddress.trim() || null }),
		...(visibility !== undefined && visibility !== known && { visibility }),
	};
	return sensorApi.change(before.sensor_id, change);
}
</script>

<EditForm {attempt} {save} {close}>
	<label class="field">
		Name
		<input class="input" maxlength="255" placeholder="Device default" name="sensor_name" bind:value={name}>
	</label>
	<label class="field">
		MAC address
		<input
			class="input"
			maxlength="64"
			placeholder="Optional"
			disabled={!hardware}
			name="mac_address"
			bind:value={macAddress}
		>
	</label>
	{#if hardware}
		<p>Sensor type: {hardware.type.title ?? hardware.type.name}</p>
	{/if}
	{#if allowed.length > 0 && unexpected !== ""}
		<p role="status">Unexpected signals for this type: {unexpected}. They are stored anyway.</p>
	{/if}
	<ColorField bind:color />
	<label class="check hstack gap-2.5 min-h-8">
		<input type="checkbox" class="checkbox" bind:checked={hidden}>
		Hide from lists
	</label>
	{#if hasPeople}
		<label class="field">
			Who can see it
			<select class="select" bind:value={visibility}>
				{#each SEEN_BY as [value, words] (value)}
					<option {value}>{words}</option>
				{/each}
			</select>
		</label>
	{/if}
</EditForm>
{#if hasPeople}
	<TransferSensor sensorId={before.sensor_id} />
{/if}
<ClockCorrection {sensor} />
<RepairSamples {sensor} />
<RemoveSamples {sensor} />
<RemoveNotes sensorId={before.sensor_id} />
<EditList {sensor} />
<DeleteSensor {sensor} {close} />
