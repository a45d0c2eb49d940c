<script lang="ts">
import { ApiError } from "../../api/api-error.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { roomApi, roomHref } from "../../api/room-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { router } from "../../stores/navigation/router.svelte.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Problem from "../../ui/problem.svelte";

/** Null while navigating to the room, because the URL changes before this page is unmounted. */
const text = $derived(router.path === "/rooms/join" ? (router.query.get("ticket") ?? "") : null);
const answer = $derived(text === null ? new Promise<never>(() => {}) : roomApi.verifyTicket(text));
const joining = new Attempt();

const join = () =>
	joining.run(async () =>
		router.navigate(roomHref((await roomApi.joinByTicket(text ?? "")).id), { replace: true }),
	);
</script>

<PageHeader title="Join a room" sub="With a server link" />

{#await answer}
	<p class="page" role="status">{text === null ? "Joining …" : "Checking the link …"}</p>
{:then { expired, is_own, may_join, peer_url, ticket, valid }}
	<EmptyState title={ticket.room_name}>
		{#if valid && !may_join}
			This link shares the room's annotations, playlists and 3D scenes with other servers and browsers, but no
			live signals. To become a member on this server, ask a host for the room code.
		{:else if valid && is_own}
			This room is on this server, so you can join it here. To add it to another Sensocto server, go to Rooms
			on that server, open “Join a room on another server” and paste the link to this page.
		{:else if valid && ticket.rights === "write"}
			This room is on another server. You join as a member: both servers share annotations, playlists, 3D
			scenes and who is online. Signals are not shared.
		{:else if valid}
			This room is on another server. You join as a viewer: you can see its annotations, playlists and 3D
			scenes, but not change them.
		{:else if expired}
			This link has expired. Ask for a new one.
		{:else}
			This link has been revoked. Ask for a new one.
		{/if}
		<Problem message={joining.problem} />
		{#snippet actions()}
			{#if may_join}
				<button type="button" class="btn btn-primary" data-testid="join-ticket" onclick={join}>Join</button>
			{:else if peer_url}
				<a class="btn btn-primary" href={peer_url} target="_blank" rel="noreferrer">Open in this browser</a>
			{/if}
			<a class="btn" href="/rooms">Your rooms</a>
		{/snippet}
	</EmptyState>
{:catch error}
	<EmptyState title="Cannot open this link">
		{ApiError.from(error).message}
		{#snippet actions()}
			<a class="btn btn-primary" href="/rooms">Your rooms</a>
		{/snippet}
	</EmptyState>
{/await}
