<script lang="ts">
import type { ActionOptions } from "../../api/attempt.svelte.ts";
import { sensorApi, type Visibility } from "../../api/sensor-api.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import SettingsCard from "../../ui/settings-card.svelte";
import { holdsUploads, isPracticeSensor, type OwnSensor } from "./own-devices.ts";
import SensorPractice from "./sensor-practice.svelte";
import SensorRooms from "./sensor-rooms.svelte";

interface Props {
	/** The sensors of one device. */
	sensors: readonly OwnSensor[];
	/** Runs a change and reloads the page's data. */
	change: (work: () => Promise<unknown>, options?: ActionOptions) => void;
}

const { sensors, change }: Props = $props();

const WIDEST_FIRST: readonly Visibility[] = ["public", "room", "private"];

const visibility = $derived(
	WIDEST_FIRST.find((each) => sensors.some((sensor) => sensor.visibility === each)),
);
/** A sensor that was just deleted has its ID as its name. */
const named = $derived(
	sensors.find(({ sensor_id, sensor_name }) => sensor_name !== sensor_id) ?? sensors[0]!,
);
const practising = $derived(sensors.filter(isPracticeSensor));
/** The server applies each action on this sensor to all of the phone's practice. */
const practice = $derived(practising.find(holdsUploads) ?? practising[0]);

/** The option for a public sensor states that it shares all history. */
async function setVisibility(chosen: Visibility): Promise<void> {
	for (const { sensor_id } of sensors)
		await sensorApi.change(sensor_id, {
			visibility: chosen,
			...(chosen === "public" && { public_history: "all" }),
		});
}
</script>

<SettingsCard title={named.sensor_name}>
	{#if sensors.some(({ recorded }) => recorded)}
		<p><b>Recording in progress</b></p>
	{/if}
	<label>
		<span>Who can see it</span>
		<select
			class="select w-full"
			value={visibility}
			onchange={({ currentTarget: { value } }) =>
				change(() => setVisibility(value as Visibility), { previous: visibility })}
		>
			<option value="private">Only me</option>
			<option value="room">The rooms it is in</option>
			<option value="public">Everyone on this server, with all history</option>
		</select>
	</label>
	{#each sensors as sensor (sensor.sensor_id)}
		{#if sensor === practice}
			<SensorPractice sensors={practising} {change} />
		{/if}
		<SensorRooms {sensor} {change} isDevicePrivate={visibility === "private"} />
		{#if sensor === practice || !isPracticeSensor(sensor)}
			<p><a href={sensorHref(sensor.sensor_id)}>View, export or delete its data</a></p>
		{/if}
	{/each}
</SettingsCard>
