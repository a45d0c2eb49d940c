<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { accountApi, type MyData } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { replayApi } from "../../api/replay-api.ts";
import { roomApi } from "../../api/room-api.ts";
import { SPEEDS } from "../../stores/clock/speeds.ts";
import { playingSpeed } from "../../text/playing-time.ts";
import Problem from "../../ui/problem.svelte";
import { activeReplays } from "./active-replays.svelte.ts";

interface Span {
	readonly fromMs: number;
	readonly toMs: number;
}

interface Props {
	name: string;
	sensors: readonly string[];
	span: Span | undefined;
	shown: (() => Span) | undefined;
	close: () => void;
}

const { name, sensors, span, shown, close }: Props = $props();

const attempt = new Attempt();
let rooms = $state.raw<readonly RoomView[]>([]);
let own = $state.raw<MyData["sensors"]>([]);
let room = $state("");
let addsToRoom = $state(false);
let speed = $state(1);
let isLoop = $state(false);
let isOnlyShown = $state(false);

/** The user's sensors that others can see only in rooms. */
const hidden = $derived(
	own.filter(({ sensor_id, visibility }) => sensors.includes(sensor_id) && visibility === "room"),
);
const sharingOf = ({ rooms: shared }: MyData["sensors"][number]) =>
	shared.find(({ room_id }) => room_id === room);
const isPaused = (sensor: MyData["sensors"][number]): boolean => sharingOf(sensor)?.paused === true;
/** Adding a paused sensor would resume its sharing. */
const addable = $derived(
	hidden.filter((each) => !isPaused(each) && (sharingOf(each)?.live ?? "none") === "none"),
);

$effect(() => {
	// Users without rooms or without an account replay in the lobby.
	roomApi.mine().then(
		(all) => {
			rooms = all.filter(({ my_role }) => my_role !== "viewer");
		},
		() => {},
	);
	accountApi.myData().then(
		(data) => (own = data.sensors),
		() => {},
	);
});

async function play(): Promise<void> {
	const range = isOnlyShown ? shown?.() : span;
	if (addsToRoom) for (const { sensor_id } of addable) await roomApi.bring(room, sensor_id, undefined, "all");
	await activeReplays.change(() =>
		replayApi.play({
			name: name.slice(0, 200),
			sensors: [...sensors],
			speed,
			loop: isLoop,
			...(room !== "" && { room_id: room }),
			...(range && {
				from: new Date(range.fromMs).toISOString(),
				to: new Date(range.toMs).toISOString(),
			}),
		}),
	);
	close();
}
</script>

<form onsubmit={() => attempt.run(play)}>
	<h2 class="text-xl wrap-anywhere">Play {name} as live sensors</h2>
	<p>
		Everyone who can see the original sensors sees their data as if it were live, labelled as replayed. The
		replay sensors are removed at the end; the originals are not changed.
	</p>
	<label class="field">
		Where
		<select
			class="select"
			data-testid="play-live-room"
			bind:value={room}
			onchange={() => (addsToRoom = false)}
		>
			<option value="">In the lobby</option>
			{#each rooms as { id, name: called } (id)}
				<option value={id}>{called}</option>
			{/each}
		</select>
	</label>
	{#if hidden.some(isPaused)}
		<p>Your sharing with this room stays paused. People in it see only the times that you have shared.</p>
	{/if}
	{#if room !== "" && addable.length > 0}
		<label class="check hstack gap-2.5 touch-target">
			<input type="checkbox" class="checkbox" bind:checked={addsToRoom}>
			<span>
				Also add the original sensors to the room, including all their stored data. Otherwise people in the
				room see neither the originals nor the replay.
			</span>
		</label>
	{:else if room === "" && hidden.length > 0}
		<p>In the lobby, the replay is visible only to people who share a room with the original sensors.</p>
	{/if}
	{#if shown}
		<label class="field">
			<span>Time range</span>
			<select class="select" data-testid="play-live-stretch" bind:value={isOnlyShown}>
				<option value={false}>All stored data</option>
				<option value={true}>The time range shown</option>
			</select>
		</label>
	{/if}
	<label class="field">
		Speed
		<select class="select" data-testid="play-live-speed" bind:value={speed}>
			{#each SPEEDS as each (each)}
				<option value={each}>{playingSpeed(each)}</option>
			{/each}
		</select>
	</label>
	<label class="check hstack gap-2.5 touch-target">
		<input type="checkbox" class="checkbox" data-testid="play-live-loop" bind:checked={isLoop}>
		<span>Loop</span>
	</label>
	<Problem message={attempt.problem} />
	<div class="actions flex flex-wrap gap-2.5">
		<button type="submit" class="btn btn-primary" data-testid="play-live-start">
			{attempt.isBusy ? "Starting …" : "Play"}
		</button>
		<button type="button" class="btn" onclick={close}>Cancel</button>
	</div>
</form>
