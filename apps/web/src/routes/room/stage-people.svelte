<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import BreathingCircle from "../../features/circle/breathing-circle.svelte";
import OwnWave from "../../features/circle/own-wave.svelte";
import { followPacer } from "../../features/circle/pacer-history.svelte.ts";
import { playCues } from "../../features/circle/play-cues.svelte.ts";
import { meeting } from "../../features/meeting/meeting.svelte.ts";
import { asWorn, type RoomPerson, roomPeople } from "../../features/meeting/room-people.ts";
import type { Tile } from "../../features/meeting/tiles.ts";
import type { RoomClock } from "../../features/rooms/room-clock.ts";
import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import PacerSettings from "../../features/rooms/surfaces/pacer/pacer-settings.svelte";
import PacerView from "../../features/rooms/surfaces/pacer/pacer-view.svelte";
import SharedQuality from "../../features/sensing/quality/shared-quality.svelte";
import { ownSensorId } from "../../features/sensing/remembered.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { controlAttempt } from "../../stores/control-attempt.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { peopleNames } from "../../stores/people-names.svelte.ts";
import { sharedSources } from "../../stores/source-quality.ts";
import OnDemand from "../../ui/on-demand.svelte";
import Problem from "../../ui/problem.svelte";
import VideoTiles from "./video-tiles.svelte";

interface Props {
	live: RoomSession;
	room: RoomView;
	/** The main view. */
	view: string;
	/** The participants of the call. */
	tiles: readonly Tile[];
	clock: RoomClock;
	/** Server time in ms. */
	now: number;
}

/** The people on the stage: the circle, the user's wave, the host's rows and the videos. */
const { live, room, view, tiles, clock, now }: Props = $props();

const worn = $derived(asWorn(live.sensors, live.guided?.wearers));
peopleNames.follow(() => worn);
const pacerHistory = followPacer(
	() => live.pacer,
	() => clock.now(),
);
playCues(() => live, pacerHistory);
const muting = controlAttempt();
const { call } = $derived(meeting);

const self = $derived({ id: person.me?.id ?? "", deviceId: ownSensorId() });
const everyone = $derived(roomPeople(self, [...live.people.values()], worn, (id) => peopleNames.of(id)));
const isPrivate = $derived(room.live_audience === "hosts" && !live.mayChange);
const people = $derived(isPrivate ? everyone.filter(({ isMe }) => isMe) : everyone);
const me = $derived(people.find(({ isMe }) => isMe));
const isMeasured = $derived(people.some(({ body }) => body !== undefined));
/** The stage shows the state of this device's own sources separately. */
const otherSources = $derived(
	me?.body?.sensors
		.filter(({ sensor_id }) => sensor_id !== meeting.sensor?.sensorId)
		.flatMap(sharedSources) ?? [],
);
const rows = $derived(people.filter(({ body, isMe }) => !isMe || body !== undefined));
const pausedIds = $derived(live.mayChange ? (live.guided?.pauses.map(({ user_id }) => user_id) ?? []) : []);

const videos = $derived(
	tiles.filter(({ caller, other }) => caller.video_enabled && (other !== undefined || meeting.hasSelfView)),
);
/** Videos are the main view while there is nothing to breathe with, and when the user pins one. */
const hasLargeVideos = $derived.by(() => {
	if (view !== "people" || videos.length === 0) return false;
	return videos.some(({ id }) => id === call?.pinnedId) || !(live.guided || live.isPaced || isMeasured);
});
const isCircleLarge = $derived(view === "pacer" || (view === "people" && !hasLargeVideos));
/** In a row, people who have a video tile and no signal need no ring. */
const ringed = $derived(
	people.filter(({ body, id }) => isCircleLarge || body || !videos.some(({ personId }) => personId === id)),
);
/** Beside another view, a session without a pacer shows the rings only if they have something to show. */
const hasCircle = $derived(
	isCircleLarge || !live.guided || live.isPaced || (isMeasured && view !== "feedback"),
);
const hasRows = $derived(live.mayChange && rows.some(({ isMe }) => !isMe));

function restText(): string {
	if (live.guided?.paused_at) return "Paused";
	return live.guided || isMeasured ? "Breathe at your own pace" : "No signals yet";
}

function colorOf({ body, id }: RoomPerson): string {
	// In a practice, the ring lies on the pacer, and need not differ from anyone's.
	if (room.is_practice) return "--accent";
	return body ? live.colorOfSensor(body.lead.sensorId) : live.colorOf(id);
}

const mute = (id: string): Promise<void> => muting.run(() => call!.mute(id));

function audibleTile({ id }: RoomPerson): Tile | undefined {
	return tiles.find(({ caller, personId }) => personId === id && caller.audio_enabled);
}

function microphoneOf(person: RoomPerson): "on" | "speaking" | undefined {
	const tile = audibleTile(person);
	return tile && (tile.caller.speaking ? "speaking" : "on");
}

function muteOf(person: RoomPerson): (() => void) | undefined {
	const tile = audibleTile(person);
	return tile?.other && (() => mute(tile.id));
}
</script>

{#if call && videos.length > 0}
	<VideoTiles
		{live}
		{call}
		tiles={videos}
		isLarge={hasLargeVideos}
		mute={live.mayChange ? mute : undefined}
	/>
{/if}
<div class="flex min-h-0 min-w-0 flex-col px-2" style:grid-area={isCircleLarge ? "main" : "below"}>
	{#if hasCircle}
		<BreathingCircle people={ringed} {clock} {colorOf} {microphoneOf} {pausedIds} isRow={!isCircleLarge}>
			<PacerView {live} {clock} restText={isCircleLarge ? restText() : undefined} isSmall={!isCircleLarge} />
		</BreathingCircle>
	{/if}
	<Problem message={muting.problem} />
</div>
{#if isCircleLarge && me && (me.body || (live.isOnDevice && meeting.sources.length > 0))}
	<div class="own" style:--colour="var({colorOf(me)})">
		<OwnWave person={me} {pacerHistory} />
		<div class="cluster justify-center gap-x-4 text-center text-sm">
			{#each otherSources as shared (shared.sensorId + shared.source)}
				<SharedQuality {shared} />
			{/each}
		</div>
	</div>
{/if}
{#if view === "pacer"}
	<div class="side settings">
		<section class="card-surface vstack gap-2 overflow-y-auto px-4 py-2" aria-label="Pacer">
			<div class="hstack justify-between">
				<h2>Pacer</h2>
				<button type="button" class="btn btn-sm" onclick={() => router.setQuery({ panel: null })}>
					Done
				</button>
			</div>
			<PacerSettings {live} {now} />
		</section>
	</div>
{:else if isCircleLarge && hasRows}
	<div class="side" style:--count={rows.length}>
		<OnDemand load={() => import("../../features/circle/host-rows.svelte")}>
			{#snippet children(HostRows)}
				<HostRows
					people={rows}
					{pacerHistory}
					{colorOf}
					{pausedIds}
					isInRoom={(id) => live.sensorIds.has(id)}
					{muteOf}
				/>
			{/snippet}
		</OnDemand>
	</div>
{/if}

<style>
.own {
	grid-area: below;
	width: min(100%, 680px);
	margin-inline: auto;
	padding: 4px 8px 0;
}

.side {
	display: flex;
	flex-direction: column;
	grid-area: side;
	justify-content: center;
	width: clamp(400px, 40vw, 640px);
	min-height: 0;
	padding: 8px 16px 4px 0;
}

.settings {
	width: 380px;
}

@media (max-width: 900px), (orientation: landscape) and (max-height: 500px) {
	.side {
		width: auto;
		padding: 4px 8px 0;
	}
}

@media (max-width: 900px) and (min-height: 501px), (max-width: 900px) and (orientation: portrait) {
	.side {
		height: min(24dvh, var(--count) * 40px + 46px);
	}

	.settings {
		height: auto;
		max-height: 40dvh;
	}
}
</style>
