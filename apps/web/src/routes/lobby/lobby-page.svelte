<script lang="ts">
import Search from "@lucide/svelte/icons/search";
import Users from "@lucide/svelte/icons/users";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { roomHref } from "../../api/room-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import RecordButton from "../../features/recordings/record-button.svelte";
import AnnotateButton from "../../features/rooms/annotations/annotate-button.svelte";
import { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import Workspace from "../../features/workspace/workspace.svelte";
import LensChips from "../../lenses/lens-chips.svelte";
import { entriesByLens, matchesSearch } from "../../lenses/lens-entries.ts";
import LensView from "../../lenses/lens-view.svelte";
import { findLens, LENSES } from "../../lenses/registry.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { counted } from "../../text/counted.ts";
import { word } from "../../text/word.ts";
import { LAYOUT_PARAMETER, ViewLayout } from "../../tiles/layout/view-layout.svelte.ts";
import EmptyState from "../../ui/empty-state.svelte";
import OnDemand from "../../ui/on-demand.svelte";
import type { PageProps } from "../pages.ts";
import AttentionStrip from "./attention-strip.svelte";
import NoAccess from "./no-access.svelte";
import NoSensors from "./no-sensors.svelte";

const { params }: PageProps = $props();

/** Maximum number of sensors in one recording. */
const MAX_SENSORS = 1_000;

const live = new RoomSession(LOBBY_ROOM_ID);
// Join the room only after the sensor list has loaded, so that signals appear first.
$effect(() => (directory.known ? live.open() : undefined));

/** The people and content panels start collapsed. Once opened, they stay open when a phone switches panels. */
let isOpen = $state(router.query.has("panel"));
$effect(() => {
	if (router.query.has("panel")) isOpen = true;
});

function toggle(): void {
	isOpen = !isOpen;
	router.setQuery({ panel: isOpen ? "people" : null });
}

const lens = $derived(params.lens === undefined ? undefined : findLens(params.lens));
const search = $derived(router.query.get("q") ?? "");
const sensors = $derived(directory.sensors);
const matching = $derived(
	search === "" ? sensors : sensors.filter((sensor) => matchesSearch(sensor, search)),
);
const byLens = $derived(entriesByLens(matching, LENSES));
const entries = $derived(byLens.get(lens?.id ?? "") ?? []);
const online = $derived(sensors.filter((sensor) => sensor.status === "online").length);
const sub = $derived(
	lens === undefined || lens.choose !== undefined
		? `${online} of ${sensors.length} sensors live`
		: `${counted(entries.length, "signal")} of ${counted(new Set(entries.map((entry) => entry.sensorId)).size, "sensor")}`,
);

const layout = new ViewLayout(LOBBY_ROOM_ID, () => sensors.map(({ sensor_id }) => sensor_id));

/** Switching views keeps the search text and the shared layout. */
const hrefOf = (id: string): string => router.keeping(["q", LAYOUT_PARAMETER], roomHref(LOBBY_ROOM_ID, id));
</script>

<PageHeader
	title={word(lens?.title ?? "Lobby")}
	sub={session.announced ? "not connected" : sensors.length > 0 ? sub : undefined}
	time={sensors.length > 0}
>
	{#if sensors.length > 0}
		<label class="search hstack">
			<Search size={16} aria-hidden="true" />
			<span class="hint">Filter sensors</span>
			<input
				type="search"
				placeholder="Filter"
				value={search}
				data-testid="lobby-search"
				oninput={(event) => router.setQuery({ q: event.currentTarget.value })}
			>
		</label>
	{/if}
	<div class="more contents" class:shown={isOpen}>
		<RecordButton sensors={matching.slice(0, MAX_SENSORS).map(({ sensor_id }) => sensor_id)} name="Lobby" />
	</div>
	{#if live.room && (sensors.length > 0 || live.people.size > 1)}
		{#if isOpen}
			<AnnotateButton {live} />
		{/if}
		<button
			type="button"
			class="btn btn-sm"
			aria-label={live.people.size > 1
				? `${live.people.size} people and shared content`
				: "People and shared content"}
			aria-pressed={isOpen}
			data-testid="together"
			onclick={toggle}
		>
			<Users size={15} />
			{#if live.people.size > 1}
				<span>{live.people.size}</span>
			{/if}
		</button>
	{/if}
</PageHeader>

{#if params.lens !== undefined && lens === undefined}
	<EmptyState title="There is no view called “{params.lens}”">
		{#snippet actions()}
			<a class="btn btn-primary" href="/lobby">Show all sensors</a>
		{/snippet}
	</EmptyState>
{:else if session.refusal}
	<NoAccess />
{:else if !directory.known}
	<div class="page waiting card-grid-292 gap-3.5" role="status">
		<span class="hint">Loading sensors …</span>
		{#each { length: 9 } as _, index (index)}
			<div class="skeleton" aria-hidden="true"></div>
		{/each}
	</div>
{:else}
	<Workspace {live} {lens} isFolded={!isOpen}>
		{#if sensors.length === 0}
			<NoSensors />
		{:else}
			<LensChips {byLens} current={lens?.id ?? ""} {hrefOf} />
			<AttentionStrip {sensors} />
			<div class="page" data-testid="lobby">
				<LensView
					{byLens}
					{lens}
					{search}
					clear={() => router.setQuery({ q: null })}
					allHref="/lobby"
					{layout}
				>
					{#snippet emptyAction()}
						{#if lens && person.isOperator}
							<OnDemand load={() => import("./scenario-offer.svelte")}>
								{#snippet children(ScenarioOffer)}
									<ScenarioOffer lensId={lens.id} />
								{/snippet}
							</OnDemand>
						{/if}
					{/snippet}
				</LensView>
			</div>
		{/if}
	</Workspace>
{/if}

<style>
.search {
	gap: 8px;
	min-height: 36px;
	padding: 0 12px;
	color: var(--text-2);
	background: var(--surface-1);
	border: 1px solid var(--line);
	border-radius: 11px;
}

.search:focus-within {
	outline: 2px solid var(--accent);
	outline-offset: 2px;
}

.search input {
	width: 110px;
	background: none;
	outline: none;
	color: var(--text-0);
}

.search input::placeholder {
	color: var(--text-2);
	opacity: 1;
}

.waiting .skeleton {
	height: 177px;
	border-radius: var(--r);
	background: var(--surface-1);
	border: 1px solid var(--line);
	animation: none;
}

@media (max-width: 760px) {
	.more:not(.shown) {
		display: none;
	}

	/* Time, filter and people must fit one 390 px row. A second row would push the first signals off the screen. */
	.search {
		min-height: var(--touch);
		padding: 0 8px;
		gap: 4px;
		flex: 1;
	}

	.search input {
		width: 100%;
		min-width: var(--touch);
		min-height: var(--touch);
		font-size: 16px;
	}
}
</style>
