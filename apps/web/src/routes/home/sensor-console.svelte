<script lang="ts">
import { DEMO_ROOM_ID } from "@sensocto/protocol";
import PageHeader from "../../features/page-header/page-header.svelte";
import { roomApi } from "../../features/rooms/room-api.ts";
import ShareCard from "../../features/share/share-card.svelte";
import { entriesByLens } from "../../lenses/lens-entries.ts";
import { favorites } from "../../stores/account/favorites.svelte.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import SignalTile from "../../tiles/signal-tile.svelte";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Loading from "../../ui/loading.svelte";
import NoAccess from "../lobby/no-access.svelte";
import NoSensors from "../lobby/no-sensors.svelte";
import AtAGlance from "./at-a-glance.svelte";
import ConcernList from "./concern-list.svelte";
import FirstSteps from "./first-steps.svelte";
import MyRooms from "./my-rooms.svelte";
import { previewEntries } from "./preview-entries.ts";
import UnusualList from "./unusual-list.svelte";

/** A guest's Home has its own header, practice and rooms. */
const { isBelowGuestHome = false }: { isBelowGuestHome?: boolean } = $props();

const rooms = roomApi.mine();
const loadedRooms = new Loaded(rooms);
const demoRoom = $derived(
	loadedRooms.value?.find(({ id, my_role }) => id === DEMO_ROOM_ID && my_role === "owner"),
);
const sensors = $derived(directory.sensors);
$effect(() => void favorites.load());
const entries = $derived(
	previewEntries(sensors, entriesByLens(sensors, []).get("") ?? [], (id) => favorites.has(id)),
);
</script>

{#snippet personal()}
	{#if !isBelowGuestHome}
		<MyRooms {rooms} />
		{#if person.me && person.me.role !== "token"}
			{#await import("../../features/practice/practice-card.svelte") then { default: PracticeCard }}
				<PracticeCard>
					<a class="-my-2 grid touch-target items-center justify-self-start text-link" href="/progress"
						>Your progress</a
					>
				</PracticeCard>
			{/await}
		{/if}
	{/if}
{/snippet}

{#if !isBelowGuestHome}
	<PageHeader title="Home" sub="Live signals and current issues" time={entries.length > 0} />
{/if}
{#if demoRoom}
	{#await import("./demo-room-card.svelte") then { default: DemoRoomCard }}
		<div class="page demo"><DemoRoomCard room={demoRoom} /></div>
	{/await}
{/if}

{#if session.refusal}
	<NoAccess />
{:else if !directory.known}
	<Loading class="page">Loading sensors …</Loading>
{:else if sensors.length === 0}
	<NoSensors />
	<div class="page alone grid gap-5.5 w-full max-w-141 mx-auto my-0">
		<ShareCard />{@render personal()}<FirstSteps {sensors} />
	</div>
{:else}
	<div class="page home">
		<div class="main grid gap-5.5 min-w-0">
			<AtAGlance {sensors} />
			<section aria-labelledby="live-now">
				<div class="hstack justify-between mb-2.5">
					<h2 id="live-now">Live now</h2>
					<a
						class="all phone:inline-flex phone:items-center phone:touch-target"
						href="/lobby"
						data-testid="open-lobby"
						>Open the lobby</a
					>
				</div>
				<div class="card-grid-292 gap-3.5">
					{#each entries as entry (entry.sensorId)}
						<SignalTile sensorId={entry.sensorId} attributeId={entry.attributeId} />
					{/each}
				</div>
			</section>
		</div>
		<div class="side grid gap-5.5 min-w-0">
			<div class="phone:-order-1"><ConcernList {sensors} /></div>
			<UnusualList {sensors} />
			<ShareCard />
			{@render personal()}
			<FirstSteps {sensors} />
		</div>
	</div>
{/if}

<style>
.demo {
	padding-bottom: 0;
}

.home {
	display: grid;
	grid-template-columns: minmax(0, 1fr) 320px;
	gap: 22px;
	align-items: start;
}

.all {
	color: var(--accent-text);
	padding: 4px 0;
}

.all:hover {
	text-decoration: underline;
}

@media (max-width: 1100px) {
	.alone {
		width: 100%;
		max-width: 564px;
		margin: 0 auto;
	}

	.home {
		grid-template-columns: minmax(0, 1fr);
	}
}

@media (max-width: 760px) {
	/* Single column: urgent items first, then the live signals. */
	.side {
		display: contents;
	}
}
</style>
