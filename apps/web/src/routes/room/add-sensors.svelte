<script lang="ts">
import Plus from "@lucide/svelte/icons/plus";
import { Attempt } from "../../api/attempt.svelte.ts";
import { roomApi } from "../../api/room-api.ts";
import { sensorApi } from "../../api/sensor-api.ts";
import ConsentText from "../../features/privacy/consent-text.svelte";
import { acceptAudience } from "../../features/privacy/shown-audience.ts";
import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import SimulatedPeople from "../../features/rooms/simulated-people.svelte";
import { matchesSearch } from "../../lenses/lens-entries.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { word } from "../../text/word.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import Problem from "../../ui/problem.svelte";

interface Props {
	live: RoomSession;
	/** Whether the user is an owner or admin of the room. */
	mayChange: boolean;
	isOpen?: boolean;
}

let { live, mayChange, isOpen = $bindable(false) }: Props = $props();

/** Maximum number of listed sensors. Users find the others by searching. */
const SHOWN = 50;

const attempt = new Attempt();
let search = $state("");
const matching = $derived(
	directory.sensors.filter((sensor) => !sensor.formula_id && matchesSearch(sensor, search)),
);

function toggle(isAdded: boolean, sensorId: string, name: string): Promise<void> {
	const roomId = live.room?.id ?? "";
	if (isAdded)
		return attempt.run(() => roomApi.bring(roomId, sensorId, live.room && acceptAudience(roomId, live.room)));
	// Removing a sensor would also take it out of the room's earlier reports.
	if (directory.get(sensorId)?.owner_id === person.me?.id)
		return attempt.run(() => sensorApi.changeSharing(sensorId, roomId, { paused: true }));
	return attempt.run(() => roomApi.takeOut(roomId, sensorId), {
		question: {
			title: `Remove ${name} from the room?`,
			loss: "The room also loses this sensor's past data, and its results disappear from earlier reports. Its owner keeps the data.",
			action: "Remove",
		},
	});
}
</script>

<DialogButton label="Sensors in this room" icon={Plus} text="Sensors" testid="bring" bind:isOpen>
	{#snippet children(close)}
		<h2>Sensors in this room</h2>
		<p><ConsentText room={live.room} /></p>
		<p>
			Earlier data stays private, except for imported files, which later members can read too. Unchecking your
			own sensor pauses sharing. You can withdraw your data in
			<a class="link" href="/my-data">My data</a>.
		</p>
		{#if directory.sensors.length > 8}
			<input class="input" type="search" aria-label="Find a sensor" placeholder="Search" bind:value={search}>
		{/if}
		<ul class="max-h-[46vh] overflow-y-auto">
			{#each matching.slice(0, SHOWN) as { sensor_id, sensor_name, status } (sensor_id)}
				{@const isIn = live.sensorIds.has(sensor_id)}
				<li>
					<label class="hstack min-h-12 cursor-pointer gap-3 wrap-anywhere">
						<input
							type="checkbox"
							class="checkbox"
							checked={isIn}
							onchange={(event) => toggle(event.currentTarget.checked, sensor_id, sensor_name)}
						>
						<span
							>{sensor_name}<small class="block text-muted"
								>{status === "online" ? word("live") : "not connected"}</small
							></span
						>
					</label>
				</li>
			{:else}
				<li>{search === "" ? "You have no connected sensors yet." : "No matching sensors."}</li>
			{/each}
		</ul>
		{#if matching.length > SHOWN}
			<p>{matching.length - SHOWN} more. Search by name to find them.</p>
		{/if}
		{#if mayChange}
			<SimulatedPeople roomId={live.room?.id ?? ""} />
		{/if}
		<Problem message={attempt.problem} />
		<div class="modal-action">
			<button type="button" class="btn btn-primary" onclick={close}>Done</button>
		</div>
	{/snippet}
</DialogButton>
