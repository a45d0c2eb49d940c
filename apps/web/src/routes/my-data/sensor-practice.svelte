<script lang="ts">
import type { ActionOptions } from "../../api/attempt.svelte.ts";
import { sensorApi } from "../../api/sensor-api.ts";
import WithdrawData from "../../features/privacy/withdraw-data.svelte";
import { directory } from "../../stores/directory.svelte.ts";
import type { OwnSensor } from "./own-devices.ts";

interface Props {
	/** The sensors with which one device has measured practice. */
	sensors: readonly OwnSensor[];
	/** Runs a change and reloads the page's data. */
	change: (work: () => Promise<unknown>, options?: ActionOptions) => void;
}

/** Who can read the practice that a device has measured. */
const { sensors, change }: Props = $props();

/** A guest who has moved to an account has a second practice room. */
const rooms = $derived(
	sensors
		.flatMap(({ rooms, sensor_id }) => rooms.map((room) => ({ ...room, sensor_id })))
		.filter(({ is_practice }) => is_practice),
);
const isShared = $derived(rooms.some(({ history }) => history !== "none"));
const withdrawable = $derived(
	rooms.filter(({ history, paused, periods }) => !paused || history !== "none" || periods.length > 0),
);
const isPrivate = $derived(sensors.some(({ visibility }) => visibility === "private"));
/** `paused` stops only a connected device. */
const isPaused = $derived(
	rooms.some(({ practice_paused }) => practice_paused) ||
		rooms.every(({ paused, sensor_id }) => paused && directory.get(sensor_id)?.status === "online"),
);

function resume(): Promise<unknown> {
	const { room_id, sensor_id } = rooms.at(-1)!;
	return sensorApi.changeSharing(sensor_id, room_id, { agree: true });
}

async function withdraw(): Promise<void> {
	for (const { room_id, sensor_id } of withdrawable) await sensorApi.withdraw(sensor_id, room_id);
}
</script>

<div class="cluster gap-2 pt-2.5 border-t border-t-line" data-testid="sensor-practice">
	<p class="flex-[1_1_220px]">
		<b>Practice</b>
		{#if sensors.every(({ visibility }) => visibility !== "public")}
			<small>{isShared ? "Visible to the hosts with whom you share your practice" : "Not shared"}</small>
		{/if}
		{#if isPaused}
			<small>Sharing is paused</small>
		{/if}
	</p>
	{#if isPaused || isPrivate}
		<button type="button" class="btn h-auto" onclick={() => change(resume)}>
			Resume sharing with all my hosts
		</button>
	{/if}
	{#if withdrawable.length > 0}
		<WithdrawData isPractice withdraw={(question) => change(withdraw, { question })} />
	{/if}
</div>
