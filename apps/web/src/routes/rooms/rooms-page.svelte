<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { ApiError } from "../../api/api-error.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { type DeletedRoom, joinPath, roomApi, roomHref, ticketPath } from "../../api/room-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import DeletedRooms from "./deleted-rooms.svelte";
import RoomCards from "./room-cards.svelte";

const reading = new Attempt();
const joining = new Attempt();
let mine = $state.raw<readonly RoomView[]>();
let others = $state.raw<readonly RoomView[]>([]);
let deleted = $state.raw<readonly DeletedRoom[]>([]);
let code = $state("");
let link = $state("");

void reading.load(async () => {
	const [own, open] = await Promise.all([roomApi.mine(), roomApi.public()]);
	mine = own;
	others = open.filter(({ id }) => !own.some((room) => room.id === id));
	if (person.me?.is_guest === false) deleted = await roomApi.deleted();
});

async function join(): Promise<void> {
	try {
		router.navigate(roomHref((await roomApi.join(code)).id));
	} catch (error) {
		if (ApiError.from(error).code !== "waiting_for_host") throw error;
		// Only that page waits for the admission.
		router.navigate(joinPath(code));
	}
}
const openLink = (event: SubmitEvent) => {
	event.preventDefault();
	router.navigate(ticketPath(link));
};
</script>

<PageHeader title="Rooms" sub="See and feel signals together">
	{#if person.me?.is_guest === false}
		<a class="btn btn-primary" href="/rooms/new" data-testid="new-room">New room</a>
	{/if}
</PageHeader>

<div class="page grid content-start gap-5.5">
	<form class="card-surface" onsubmit={() => joining.run(join)}>
		<label class="grid flex-1 gap-1">
			Room code
			<input
				class="input w-full uppercase"
				name="code"
				placeholder="ABCD EFGH"
				maxlength="12"
				autocapitalize="characters"
				autocomplete="off"
				required
				bind:value={code}
				data-testid="room-code"
			>
		</label>
		<button type="submit" class="btn" data-testid="join">Join</button>
		<Problem class="basis-full" message={joining.problem} />
	</form>
	<details>
		<summary class="content-center touch-target">Join a room on another server</summary>
		<form class="card-surface" onsubmit={openLink}>
			<label class="grid flex-1 gap-1">
				Link from the other server
				<input
					class="input w-full normal-case"
					placeholder="https://…/rooms/join?ticket=…"
					autocomplete="off"
					required
					bind:value={link}
					data-testid="room-link"
				>
			</label>
			<button type="submit" class="btn" data-testid="open-link">Open link</button>
		</form>
	</details>
	{#if reading.problem}
		<Problem class="basis-full" message={reading.problem} />
	{:else if mine === undefined}
		<Loading>Loading your rooms …</Loading>
	{:else}
		<RoomCards
			title="Your rooms"
			rooms={mine}
			empty={person.me?.is_guest === true
				? "You have not joined a room yet. Enter a room code to join one."
				: "No rooms yet. Create one and share its code to see each other's signals."}
		/>
		{#if others.length > 0}
			<RoomCards title="Public rooms" rooms={others} />
		{/if}
		{#if deleted.length > 0}
			<DeletedRooms rooms={deleted} />
		{/if}
	{/if}
</div>

<style>
form {
	display: flex;
	flex-wrap: wrap;
	gap: 10px;
	align-items: end;
	width: min(100%, 420px);
	padding: 14px 16px;
}
</style>
