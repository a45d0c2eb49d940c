<script lang="ts">
import type { SensorSharing } from "@sensocto/protocol/schemas";
import type { MyData } from "../../api/account-api.ts";
import type { ActionOptions } from "../../api/attempt.svelte.ts";
import { sensorApi } from "../../api/sensor-api.ts";
import ConsentText from "../../features/privacy/consent-text.svelte";
import { acceptAudience } from "../../features/privacy/shown-audience.ts";
import WithdrawData from "../../features/privacy/withdraw-data.svelte";
import { dateTimeText } from "../../text/date-text.ts";

interface Props {
	sensor: MyData["sensors"][number];
	/** Whether all sensors of this device are private. */
	isDevicePrivate: boolean;
	/** Runs a change and reloads the page's data. */
	change: (work: () => Promise<unknown>, options?: ActionOptions) => void;
}

const { sensor, isDevicePrivate, change }: Props = $props();

/** Number of shared periods to list per room. */
const SHOWN_PERIODS = 3;

const id = $derived(sensor.sensor_id);
const groupRooms = $derived(sensor.rooms.filter(({ is_practice }) => !is_practice));

function audienceText({ is_deleted, live, paused }: SensorSharing): string {
	if (paused) return "Sharing is paused";
	if (is_deleted) return "This room was deleted. If it is restored, sharing resumes.";
	if (live === "none") return "Not shared";
	if (live === "hosts") return "Visible to the hosts";
	return live === "members" ? "Visible to the members" : "Visible to everyone on this server";
}

function periodText({ from, until }: SensorSharing["periods"][number]): string {
	if (from === null)
		return until === null ? "All history is shared" : `History is shared until ${dateTimeText(until)}`;
	if (until === null) return `History is shared from ${dateTimeText(from)}`;
	return `History is shared from ${dateTimeText(from)} to ${dateTimeText(until)}`;
}

const update = ({ room_id }: SensorSharing, body: Parameters<typeof sensorApi.changeSharing>[2]): void =>
	change(() => sensorApi.changeSharing(id, room_id, body));

function resume(room: SensorSharing): void {
	if (room.requested === undefined) update(room, { paused: false });
	else update(room, { agree: true, audience: acceptAudience(room.room_id, room.requested) });
}
</script>

{#each groupRooms as room (room.room_id)}
	<div class="room cluster gap-2 pt-2.5 border-t border-t-line" data-testid="shared-room">
		<p>
			<b>{room.room_name}</b>
			{#if sensor.visibility !== "public"}
				<small>{audienceText(room)}</small>
				{#if room.history !== "none"}
					{#if room.periods.length > SHOWN_PERIODS}
						<small>Earlier shared periods: {room.periods.length - SHOWN_PERIODS}</small>
					{/if}
					{#each room.periods.slice(-SHOWN_PERIODS) as period}
						<small>{periodText(period)}</small>
					{/each}
					{#if room.history === "hosts"}
						<small>Only hosts can read the history</small>
					{:else if room.periods[0]?.from === null}
						<small>Members who join later can read the whole history too</small>
					{:else}
						<small>New members read only the time since they joined</small>
					{/if}
					{#if !room.stored}
						<small>Stored only during recordings</small>
					{/if}
				{/if}
			{/if}
		</p>
		{#if !room.paused && (room.live !== "none" || room.is_deleted)}
			<button type="button" class="btn" onclick={() => update(room, { paused: true })}>Pause sharing</button>
		{:else if !room.is_deleted && !room.cannot_resume && !isDevicePrivate}
			{#if room.requested}
				<small class="basis-full"><ConsentText room={room.requested} /></small>
			{/if}
			<button type="button" class="btn" onclick={() => resume(room)}>Resume sharing</button>
		{/if}
		{#if room.live !== "none"}
			<button
				type="button"
				class="btn"
				onclick={() => update(room, { history: room.history_from === null ? "since_added" : "all" })}
			>
				{room.history_from === null ? "Hide earlier history" : "Share all history"}
			</button>
		{/if}
		{#if !room.paused || room.periods.length > 0}
			<WithdrawData
				withdraw={(question) => change(() => sensorApi.withdraw(id, room.room_id), { question })}
			/>
		{/if}
	</div>
{/each}

<style>
.room p {
	flex: 1 1 220px;
	overflow-wrap: anywhere;
}
</style>
