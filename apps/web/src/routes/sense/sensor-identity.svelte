<script lang="ts">
import { LIMITS, type RoomView } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { roomApi, roomHref } from "../../api/room-api.ts";
import ConsentText from "../../features/privacy/consent-text.svelte";
import { acceptAudience } from "../../features/privacy/shown-audience.ts";
import { deviceSensor } from "../../features/sensing/device-sensor.svelte.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { session } from "../../stores/session.svelte.ts";

const reading = new Attempt();
let rooms = $state.raw<readonly RoomView[]>();
const roomParam = router.query.get("room");
if (roomParam !== null) deviceSensor.moveTo(roomParam);

void reading.load(async () => {
	rooms = await roomApi.mine();
	// Preselect a guest's only room.
	if (person.me?.is_guest && rooms.length === 1 && !deviceSensor.roomId) visit(rooms[0]!.id);
});

const room = $derived(rooms?.find(({ id }) => id === deviceSensor.roomId));
// The buttons that share are beside the text that names this audience.
$effect(() => {
	if (room !== undefined) acceptAudience(room.id, room);
});
/**
 * Whether the user is a guest or has an account. False on a server without accounts, where all sensors are visible to
 * everyone.
 */
const isNamed = $derived(person.me?.is_guest === true || typeof person.me?.email === "string");
const isElsewhere = $derived(rooms !== undefined && deviceSensor.roomId !== undefined && room === undefined);
/**
 * Whether samples are buffered because of an outage. The name and room cannot be changed in the meantime, because that
 * would start a new stream and discard those samples.
 */
const isBuffering = $derived(
	deviceSensor.isSharing && (session.announced || deviceSensor.stats?.isCatchingUp === true),
);

function visit(id: string): void {
	deviceSensor.moveTo(id === "" ? undefined : id);
	router.setQuery({ room: id });
}
</script>

<div class="flex flex-wrap gap-2.5">
	<label>
		Name
		<input
			class="input"
			maxlength={LIMITS.nameLength}
			autocomplete="off"
			value={deviceSensor.name}
			onchange={({ currentTarget }) => {
				deviceSensor.rename(currentTarget.value);
				currentTarget.value = deviceSensor.name;
			}}
			disabled={isBuffering}
			data-testid="sensor-name"
		>
	</label>
	{#if rooms && rooms.length > 0}
		<label>
			Room
			<select
				class="select"
				value={room?.id ?? ""}
				onchange={({ currentTarget }) => visit(currentTarget.value)}
				disabled={isBuffering}
				data-testid="sensor-room"
			>
				<option value="">None</option>
				{#each rooms as { id, name } (id)}
					<option value={id}>{name}</option>
				{/each}
			</select>
		</label>
	{/if}
</div>
{#if room}
	<p class="text-soft">
		<ConsentText {room} />
		The room keeps access for its reports until you remove the sensor in My data.
	</p>
	<a class="text-link underline" href={roomHref(room.id)}>Open {room.name}</a>
{:else if isNamed && !isElsewhere}
	<p class="text-soft"><ConsentText room={undefined} /></p>
{:else if isElsewhere}
	<p class="text-soft" role="alert">
		You are not a member of the linked room. Ask for the room code and
		<a class="text-link underline" href="/rooms">join</a>.
	</p>
{/if}

<style>
label {
	/* Stack the fields where a room name would overlap the select arrow. */
	flex: 1 1 160px;
	display: grid;
	gap: 4px;
	min-width: 0;
	font-size: 13px;
	color: var(--text-1);
}

.input,
.select {
	width: 100%;
	/* iPhones zoom in on inputs with smaller text. */
	font-size: 16px;
	color: var(--text-0);
}
</style>
