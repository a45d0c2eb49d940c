<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { sensorApi } from "../../api/sensor-api.ts";
import { meeting } from "../../features/meeting/meeting.svelte.ts";
import AdminAccessNote from "../../features/privacy/admin-access-note.svelte";
import ConsentText from "../../features/privacy/consent-text.svelte";
import { privacy } from "../../features/privacy/privacy.svelte.ts";
import { acceptAudience } from "../../features/privacy/shown-audience.ts";
import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import { deviceSensor } from "../../features/sensing/device-sensor.svelte.ts";
import LensChoice from "../../features/sensing/pulse/lens-choice.svelte";
import ResumeButton from "../../features/sensing/resume-button.svelte";
import type { SourceId } from "../../features/sensing/sensing.ts";
import SourceButton from "../../features/sensing/source-button.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { BODY_SOURCES } from "../../stores/source-quality.ts";
import Problem from "../../ui/problem.svelte";
import { pairedPhone } from "./paired-phone.ts";
import UseMyPhone from "./use-my-phone.svelte";

/** Chooses the signals that this device shares with the room. */
const { live, room, close }: { live: RoomSession; room: RoomView; close: () => void } = $props();

const pausing = new Attempt();
const isHere = $derived(deviceSensor.roomId === room.id && deviceSensor.isSharing);
const phone = $derived(pairedPhone(live, live.serverRoomId));
meeting.sensor = deviceSensor;

function share(...sources: SourceId[]): void {
	acceptAudience(room.id, room);
	deviceSensor.shareIn({ roomId: room.id, sources });
}

function toggle(id: SourceId, isOn: boolean): void {
	meeting.sources = [...meeting.sources.filter((each) => each !== id), ...(isOn ? [] : [id])];
	if (isOn) deviceSensor.end(id);
	else if (live.isOnDevice) void deviceSensor.start(id);
	else share(id);
}

function pause(): Promise<void> {
	meeting.sources = [];
	return pausing.run(() =>
		Promise.all([
			// This comes first, because `pauseRecorded` stops the device, which makes `isHere` false.
			isHere && deviceSensor.pause(),
			privacy.pauseRecorded(),
			phone && sensorApi.pauseEverywhere(phone.sensorId),
		]),
	);
}
</script>

<h2>My signals</h2>
<div class="vstack gap-2">
	{#each BODY_SOURCES as id (id)}
		{@const view = deviceSensor.view(id)}
		{@const isOn = meeting.sources.includes(id) || (isHere && view.isShared)}
		<SourceButton {id} {view} {isOn} onclick={() => toggle(id, isOn)} />
		<ResumeButton {view} onclick={() => deviceSensor.start(id)} />
		{#if id === "pulse"}
			<LensChoice />
		{/if}
	{/each}
	{#if !person.me?.restricted_to && live.serverRoomId}
		<UseMyPhone {phone} roomId={live.serverRoomId} />
	{/if}
</div>
{#if meeting.isCameraBlocked}
	<p>Your camera stays off while this phone measures.</p>
{/if}
<p>Coherence needs the beat-to-beat intervals of a fingertip or a chest strap.</p>
{#if room.is_practice}
	<p><ConsentText {room} /></p>
{:else}
	<p><ConsentText {room} /> The room keeps access for its reports until you remove the sensor in My data.</p>
	<AdminAccessNote />
{/if}
<Problem message={pausing.problem || deviceSensor.problem} />
<div class="modal-action flex-wrap">
	{#if !live.isOnDevice}
		<a class="btn btn-ghost" href="/sense?room={encodeURIComponent(room.id)}">More signals</a>
	{/if}
	{#if isHere || phone?.isPaused === false || privacy.recorded.length > 0}
		<button type="button" class="btn" onclick={pause}>Pause sharing</button>
	{/if}
	<button type="button" class="btn btn-primary" onclick={close}>Done</button>
</div>
