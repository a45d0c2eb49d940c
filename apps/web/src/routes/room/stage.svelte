<script lang="ts">
import type { RoomView, SharedMedia, SharedObject3D } from "@sensocto/protocol";
import { onMount, type Snippet, untrack } from "svelte";
import { meeting } from "../../features/meeting/meeting.svelte.ts";
import PersonTile from "../../features/meeting/person-tile.svelte";
import { bodyOf, callTiles, roomTiles, type Tile } from "../../features/meeting/tiles.ts";
import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import { followRoomClock } from "../../features/rooms/room-time.svelte.ts";
import HeldControl from "../../features/rooms/surfaces/control/held-control.svelte";
import { panelOf } from "../../features/rooms/surfaces/panels.ts";
import { enabledSurfaces } from "../../features/rooms/surfaces/registry.ts";
import { ownSensorId } from "../../features/sensing/remembered.ts";
import { announcePhases } from "../../features/sessions/follow-phases.svelte.ts";
import SessionBar from "../../features/sessions/session-bar.svelte";
import { peopleOf } from "../../lenses/people/people-of.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { callNow } from "../../stores/call-now.svelte.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { peopleNames } from "../../stores/people-names.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import GroupCircle from "./group-circle.svelte";
import PeopleTiles from "./people-tiles.svelte";
import StageControls from "./stage-controls.svelte";
import StageHeader from "./stage-header.svelte";
import StageNotices from "./stage-notices.svelte";
import StageSignals from "./stage-signals.svelte";
import { groupView } from "./stage-view.ts";

/** A joined room: one main thing, one tile per person, and the controls. `signals` renders the grid of signals. */
const { live, room, signals }: { live: RoomSession; room: RoomView; signals: Snippet } = $props();

const clock = followRoomClock(() => live);
const now = $derived.by(() => {
	pulse.tick;
	return clock.now();
});
announcePhases(() => live);
peopleNames.follow(() => live.sensors);
onMount(() => {
	viewClock.goLive();
	callNow.hasStage = true;
	return () => (callNow.hasStage = false);
});

const hasCall = $derived(room.calls_enabled && live.takesPart);
$effect(() => {
	if (hasCall) untrack(() => void meeting.connect());
	else untrack(() => meeting.closeMedia());
});

const { call } = $derived(meeting);
const tiles = $derived.by(() => {
	const { id = "", display_name: name = "" } = person.me ?? {};
	const first: Tile[] =
		call?.me && !call.endReason
			? callTiles(call, directory.sensors)
			: [
					{
						key: "",
						id,
						personId: id,
						name,
						source: "camera",
						isMe: true,
						body: bodyOf(id, ownSensorId(), live.sensors),
					},
				];
	return roomTiles(first, [...live.people.values()], live.sensors, (owner) => peopleNames.of(owner));
});
const screen = $derived(tiles.findLast(({ other }) => other?.view.screen_enabled));

const surfaces = $derived(enabledSurfaces(room).map(({ name }) => name));
const shared = $derived.by(() => {
	const media = surfaces.includes("media") ? live.surface<SharedMedia>("media") : undefined;
	const item = media?.items.find(({ id }) => id === media.player.item_id);
	const hasVideo = item !== undefined && item.kind !== "audio";
	const hasScene = surfaces.includes("object3d") && live.surface<SharedObject3D>("object3d")?.items.length;
	return groupView({
		hasScreen: screen !== undefined,
		isPaced: live.isPaced,
		isVideoPlaying: hasVideo && media?.player.state === "playing",
		hasOnlyDevices: !live.guided && live.sensors.length > 0 && peopleOf(live.sensors).length === 0,
		followable: ["group", ...(hasVideo ? ["media"] : []), ...(hasScene ? ["object3d"] : [])],
		people: [...live.people.values()],
	});
});
const chosen = $derived(
	["people", "signals", "group", ...surfaces].find((name) => name === router.query.get("panel")),
);
const view = $derived(chosen ?? shared);
$effect(() => live.look({ panel: chosen ?? "stage" }));

// A new phase brings everyone back to the group's view, and so does a pacer or a screen that starts.
const phaseStart = $derived(live.guided?.phases.at(-1)?.from);
const started = $derived(screen ? "screen" : live.isPaced ? "pacer" : undefined);
let before = untrack(() => ({ phaseStart, started }));
$effect(() => {
	const isNew = started !== undefined && started !== before.started && started !== untrack(() => chosen);
	if (phaseStart !== before.phaseStart || isNew) untrack(() => router.setQuery({ panel: null }));
	before = { phaseStart, started };
});
</script>

<svelte:head><title>{room.name} · Sensocto</title></svelte:head>

<div
	class="stage"
	data-whole-page
	data-testid="stage"
	data-view={view}
	data-topology={call?.isJoined ? call.topology : undefined}
>
	<StageHeader {live} {room} {now} />
	<SessionBar {live} isOnStage />
	<StageNotices {live} />
	{#each surfaces as surface (surface)}
		<HeldControl {live} {surface} hidden={chosen === surface ? "nowhere" : "everywhere"} />
	{/each}
	<div class="flex min-h-0 flex-1 gap-2 px-3 py-1 phone:flex-col phone:gap-1 phone:px-2">
		<div class="view" class:bare={live.guided && chosen === undefined} hidden={view === "people"}>
			<!-- Hidden surfaces stay mounted, so that their sound continues. -->
			{#each surfaces as name (name)}
				{@const Panel = panelOf(name)}
				<div class="surface" hidden={view !== name}>
					<Panel {live} mayForce={live.mayChange} {clock} {now} />
				</div>
			{/each}
			{#if view === "signals"}
				<StageSignals {live}>{@render signals()}</StageSignals>
			{:else if view === "group"}
				<GroupCircle {live} roomId={room.id} />
			{:else if view === "screen" && screen}
				<ul class="grid flex-1">
					{#key screen.key}
						<PersonTile tile={{ ...screen, source: "screen", body: undefined }} {call} />
					{/key}
				</ul>
			{/if}
		</div>
		<PeopleTiles {live} {tiles} isLarge={view === "people"} />
	</div>
	{#if tiles[0]?.body?.sensors.some(({ attributes }) =>
		attributes.some(({ attribute_type }) => attribute_type === "rr"),
	)}
		{#await import("../../features/rooms/coherence/coherence-ring.svelte") then { default: CoherenceRing }}
			<!-- A low screen needs the space for the pacer. The ring is also under My signals. -->
			<div
				class="flex justify-center px-3 [@media(max-height:600px)]:hidden [--ring-size:36px] phone:[--ring-size:28px]"
			>
				<CoherenceRing sensors={tiles[0].body.sensors} />
			</div>
		{/await}
	{/if}
	<StageControls {live} {room} {view} {chosen} body={tiles[0]?.body} />
</div>

<style>
:global(main:has(> .stage)) {
	height: 100dvh;
}

.stage {
	display: flex;
	flex: 1;
	flex-direction: column;
	/* The smallest phones (568 px) also have space for the waiting room above the stage. */
	min-height: 480px;
}

.view:not([hidden]),
.surface:not([hidden]) {
	display: flex;
	flex: 1;
	flex-direction: column;
	min-width: 0;
}

.view {
	position: relative;
	min-height: 0;
	overflow-y: auto;
	container-type: size;
}

.surface {
	--pacer-size: clamp(64px, 100cqh - 96px, 380px);
	justify-content: center;
	gap: 12px;
	width: min(100%, max(420px, 140cqh));
	margin-inline: auto;
}

/* With its controls, the pacer has less space. */
.view:not(.bare) .surface {
	--pacer-size: clamp(96px, 45cqh, 300px);
}

/* During a session, the group's view shows no controls. They appear when the user chooses the view. */
.view.bare :global(:is([data-tools], .card-surface > h2)) {
	display: none;
}

.bare :global(section.card-surface) {
	padding-block: 0;
	background: none;
	border: 0;
}
</style>
