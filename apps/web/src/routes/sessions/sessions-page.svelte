<script lang="ts">
import type { GuidedSession } from "@sensocto/protocol/schemas";
import { ApiError } from "../../api/api-error.ts";
import { screenHref, sessionApi } from "../../api/session-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import RoomFilter from "../../features/rooms/room-filter.svelte";
import { hasAttended } from "../../features/sessions/attendance.ts";
import SessionList from "../../features/sessions/session-list.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { Current } from "../../stores/current.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { counted } from "../../text/counted.ts";
import { monthText } from "../../text/date-text.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";

/** Number of sessions that are shown at first, and that Show more adds. */
const PAGE = 50;

/** Returns the sessions of the hosted rooms and those that the user took part in, newest first. */
async function read(roomIds: readonly string[]): Promise<GuidedSession[]> {
	// Only a room's list names the people who joined without a sensor.
	const isListed = (session: GuidedSession): boolean =>
		hosted.some(({ id }) => id === session.room_id) || hasAttended(person.me?.id ?? "", session);
	const inRooms = roomIds.map(async (id) => (await sessionApi.inRoom(id)).filter(isListed));
	const lists = await Promise.all([sessionApi.mine(), ...inRooms]);
	const byId = new Map(lists.flat().map((session) => [session.id, session]));
	return [...byId.values()].sort((a, b) => Date.parse(b.from) - Date.parse(a.from));
}

const { hosted } = $derived(myRooms);
// The string keeps a reload of the same rooms from repeating the requests.
const roomIds = $derived(myRooms.all?.map(({ id }) => id).join());
const sessions = new Current(() =>
	roomIds === undefined ? undefined : read(roomIds.split(",").filter(Boolean)),
);
const problem = $derived(sessions.error ? ApiError.from(sessions.error).message : myRooms.problem);
const roomId = $derived(router.query.get("room"));
const matching = $derived(sessions.value?.filter(({ room_id }) => roomId === null || room_id === roomId));
/** The room in which a new session would start, if that is clear. */
const room = $derived(
	roomId === null && hosted.length === 1 ? hosted[0] : hosted.find(({ id }) => id === roomId),
);
let limit = $state(PAGE);
const months = $derived(Map.groupBy(matching?.slice(0, limit) ?? [], ({ from }) => monthText(from)));

const roomNameOf = (id: string): string | undefined => myRooms.all?.find((each) => each.id === id)?.name;
</script>

<PageHeader title="Sessions" sub={matching?.length ? counted(matching.length, "session") : ""} />

<div class="page vstack max-w-240 gap-3.5">
	<div class="hstack gap-2 empty:hidden">
		<RoomFilter rooms={myRooms.all ?? []} />
		{#if room && matching?.length}
			<a class="btn btn-primary" href={screenHref(room.id)}>Join to start a session</a>
		{/if}
	</div>
	{#if matching === undefined}
		<Loading {problem} />
	{:else}
		{#each months as [month, inMonth] (month)}
			<section class="card-surface px-4 pt-3 pb-1" aria-label={month}>
				<h2>{month}</h2>
				<SessionList sessions={inMonth} {roomNameOf} />
			</section>
		{:else}
			<EmptyState title="No sessions yet">
				The sessions that you host or take part in appear here, and open as reports.
				{#snippet actions()}
					{#if room}
						<a class="btn btn-primary" href={screenHref(room.id)}>Join to start a session</a>
					{:else}
						<a class="btn btn-primary" href="/rooms">Rooms</a>
					{/if}
				{/snippet}
			</EmptyState>
		{/each}
		{#if matching.length > limit}
			<button type="button" class="btn justify-self-start" onclick={() => (limit += PAGE)}>Show more</button>
		{/if}
	{/if}
</div>
