<script lang="ts">
import Pause from "@lucide/svelte/icons/pause";
import Play from "@lucide/svelte/icons/play";
import Square from "@lucide/svelte/icons/square";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { type Replay, replayApi } from "../../api/replay-api.ts";
import { roomHref } from "../../api/room-api.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { playingSpeed, playingTime } from "../../text/playing-time.ts";
import Problem from "../../ui/problem.svelte";
import { activeReplays } from "./active-replays.svelte.ts";

/** Maximum number of live sensors listed by name. */
const NAMED = 5;

/** Shows only replays with this sensor as the original or the live copy. If omitted, shows all. */
const { sensorId }: { sensorId?: string } = $props();

const attempt = new Attempt();
$effect(() => activeReplays.watch());

const isOf = ({ sensors }: Replay): boolean =>
	sensorId === undefined ||
	sensors.some(({ original_id, sensor_id }) => original_id === sensorId || sensor_id === sensorId);
const shown = $derived(activeReplays.all.filter(isOf));
const lengthOf = ({ from, to }: Replay): number => Date.parse(to) - Date.parse(from);
const played = (replay: Replay): number => {
	pulse.tick;
	return activeReplays.playedMs(replay);
};
const pause = ({ id, paused }: Replay) =>
	attempt.run(() => activeReplays.change(() => replayApi.pause(id, !paused)));
const end = ({ id }: Replay) => attempt.run(() => activeReplays.change(() => replayApi.end(id)));
</script>

{#if shown.length > 0}
	<ul class="grid gap-2" aria-label="Active replays">
		{#each shown as replay (replay.id)}
			<li class="card-surface" data-testid="replaying">
				<div class="cluster gap-y-1 gap-x-2.5 min-w-0 wrap-anywhere">
					<strong>{replay.name}</strong>
					<span class="tag">replayed</span>
					{#if replay.room}
						<a class="text-link underline" href={roomHref(replay.room.id)}>in {replay.room.name}</a>
					{:else}
						<a class="text-link underline" href={roomHref(LOBBY_ROOM_ID)}>in the lobby</a>
					{/if}
					{#each replay.sensors.slice(0, NAMED) as { sensor_id } (sensor_id)}
						{#if sensor_id !== sensorId}
							<a class="text-link underline" href={sensorHref(sensor_id)}
								>{directory.get(sensor_id)?.sensor_name ?? "the live sensor"}</a
							>
						{/if}
					{/each}
				</div>
				<progress
					class="level-bar col-1"
					value={played(replay)}
					max={lengthOf(replay)}
					aria-label="Progress"
				></progress>
				<small>
					{playingTime(played(replay))}
					of {playingTime(lengthOf(replay) + 500)}
					{#if replay.speed !== 1}
						· {playingSpeed(replay.speed)}
					{/if}
					{#if replay.loop}
						· looping
					{/if}
					{#if replay.paused}
						· paused
					{/if}
				</small>
				{#if replay.may_change}
					<div class="actions">
						<button
							type="button"
							class="btn btn-sm min-h-10 phone:touch-square"
							aria-label={replay.paused ? "Resume" : "Pause"}
							data-testid="replaying-pause"
							onclick={() => pause(replay)}
						>
							{#if replay.paused}
								<Play size={14} aria-hidden="true" />
							{:else}
								<Pause size={14} aria-hidden="true" />
							{/if}
						</button>
						<button
							type="button"
							class="btn btn-sm min-h-10 phone:touch-square"
							data-testid="replaying-stop"
							onclick={() => end(replay)}
						>
							<Square size={13} fill="currentColor" aria-hidden="true" />
							Stop
						</button>
					</div>
				{/if}
			</li>
		{/each}
	</ul>
{/if}
<Problem message={attempt.problem} />

<style>
li {
	display: grid;
	grid-template-columns: minmax(0, 1fr) auto;
	align-items: center;
	gap: 6px 12px;
	padding: 10px 14px;
	border-color: var(--accent);
}

small {
	grid-column: 1;
	color: var(--text-2);
}

.actions {
	grid-row: 1 / span 3;
	grid-column: 2;
	display: flex;
	gap: 6px;
}
</style>
