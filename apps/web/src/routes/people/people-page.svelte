<script lang="ts">
import type { HostedPerson } from "@sensocto/protocol/schemas";
import { onDestroy, untrack } from "svelte";
import { ApiError } from "../../api/api-error.ts";
import { roomHref } from "../../api/room-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import PlanButton from "../../features/practice/plan-button.svelte";
import { practiceApi } from "../../features/practice/practice-api.ts";
import RoomFilter from "../../features/rooms/room-filter.svelte";
import { personColors } from "../../lenses/people/sensor-colors.ts";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { Current } from "../../stores/current.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { staleness } from "../../stores/staleness.svelte.ts";
import { counted } from "../../text/counted.ts";
import { word } from "../../text/word.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import { ORDERS, sortPeople } from "./people-order.ts";
import PersonLine from "./person-line.svelte";
import type { PersonSummary } from "./person-summary.ts";
import { RowSummaries } from "./row-summaries.svelte.ts";

const people = new Current(() => practiceApi.people());
const summaries = new RowSummaries();
onDestroy(() => summaries.load([]));

const { hosted } = $derived(myRooms);
const all = $derived(people.value ?? []);
const search = $derived(router.query.get("q") ?? "");
const roomId = $derived(router.query.get("room"));
const planRooms = $derived(hosted.filter(({ id }) => roomId === null || id === roomId));
const matching = $derived(
	all
		.filter(({ room_ids }) => roomId === null || room_ids.includes(roomId))
		.filter(({ name }) => name.toLowerCase().includes(search.trim().toLowerCase())),
);
const order = $derived(ORDERS.find(({ id }) => id === router.query.get("sort"))?.id ?? "name");
const shown = $derived(sortPeople(matching, order, loadedSummaryOf, session.calendarNow()));
const colors = $derived.by(() => {
	directory.known;
	const ids = all.map(({ id }) => id);
	return untrack(() => personColors(ids, directory.sensors));
});

$effect(() => {
	all;
	staleness.returns;
	untrack(() => summaries.reload(shown));
});
// The order can depend on the summaries, so their arrival must not start another load.
$effect(() => {
	matching;
	untrack(() => summaries.load(shown));
});

function loadedSummaryOf(person: HostedPerson): PersonSummary | undefined {
	const loaded = summaries.of(person);
	return typeof loaded === "string" ? undefined : loaded;
}

function roomsOf({ room_ids }: HostedPerson): string {
	if (planRooms.length === 1) return "";
	const rooms = hosted.filter(({ id }) => room_ids.includes(id));
	return rooms.map(({ name }) => name).join(", ");
}
</script>

<PageHeader title="People" sub={all.length > 0 ? counted(all.length, "person", "people") : ""} />

<div class="page vstack max-w-300 gap-3">
	{#if people.value === undefined}
		<Loading problem={people.error ? ApiError.from(people.error).message : undefined} />
	{:else if all.length === 0}
		<EmptyState title="No people yet">
			Everyone who joins a room that you host appears here, with their sessions and progress.
			{#snippet actions()}
				{#if hosted[0]}
					<a class="btn btn-primary" href={roomHref(hosted[0].id)}>Open {hosted[0].name}</a>
				{:else}
					<a class="btn btn-primary" href="/rooms">Rooms</a>
				{/if}
			{/snippet}
		</EmptyState>
	{:else}
		<div class="cluster gap-2 print:hidden">
			<input
				class="input min-w-0 phone:flex-[1_1_45%]"
				type="search"
				aria-label="Find a person"
				placeholder="Search"
				value={search}
				oninput={({ currentTarget }) => router.setQuery({ q: currentTarget.value })}
			>
			<RoomFilter rooms={hosted} />
			<label class="hstack gap-2 whitespace-nowrap text-soft phone:order-last phone:w-full">
				<span>Sort by</span>
				<select
					class="select w-55 phone:w-auto phone:flex-1"
					value={order}
					onchange={({ currentTarget: { value } }) =>
						router.setQuery({ sort: value === "name" ? "" : value })}
				>
					{#each ORDERS as { id, label } (id)}
						<option value={id}>{word(label)}</option>
					{/each}
				</select>
			</label>
			{#if planRooms.length > 0}
				<PlanButton rooms={planRooms} onchange={people.reload} />
			{/if}
		</div>
		<div class="list card-surface @container px-2 py-1">
			<div class="head person-columns border-b border-line px-2 py-2 text-caption" aria-hidden="true">
				<span>Name</span>
				<span>Last 7 days</span>
				<span>Last feeling</span>
				<span>Trend</span>
			</div>
			<ul class="divide-y divide-line">
				{#each shown as person (person.id)}
					<li><PersonLine {person} token={colors.get(person.id)!} rooms={roomsOf(person)} {summaries} /></li>
				{:else}
					<li class="px-2 py-3 text-soft">No matching people.</li>
				{/each}
			</ul>
		</div>
	{/if}
</div>

<style>
.list :global(.person-columns) {
	position: relative;
	display: grid;
	grid-template-columns: minmax(0, 1.3fr) repeat(2, minmax(0, 1fr)) minmax(0, 1.4fr);
	align-items: center;
	gap: 8px 12px;
}

@media screen {
	@container (max-width: 800px) {
		.list :global(.person-columns) {
			grid-template-columns: minmax(0, 1.3fr) minmax(0, 1fr);
			column-gap: 8px;
			align-items: start;
		}

		.list > .head {
			display: none;
		}
	}
}
</style>
