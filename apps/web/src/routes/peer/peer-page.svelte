<script lang="ts">
import LogOut from "@lucide/svelte/icons/log-out";
import { Attempt } from "../../api/attempt.svelte.ts";
import { language } from "../../stores/account/language.svelte.ts";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import ConnectionCard from "./connection-card.svelte";
import PeerRoom from "./peer-room.svelte";
import { PeerSession } from "./peer-session.svelte.ts";
import WelcomeCard from "./welcome-card.svelte";

const leaving = new Attempt();
let live = $state.raw(new PeerSession(location.hash));
const title = $derived(live.status?.roomName ?? live.link?.room_name ?? document.title);

$effect(() => {
	document.title = title;
	document.documentElement.lang = language.locale;
});

const leave = () =>
	leaving.run(() => live.leave(), {
		question: {
			title: "Leave this room?",
			loss: "This deletes the room's copy from this browser. Changes that are saved only here are lost.",
			action: "Leave and delete",
		},
	});

function reopen(): void {
	live.close();
	live = new PeerSession(location.hash);
}

function takeOverIfVisible(): void {
	if (live.phase === "elsewhere" && !document.hidden) reopen();
}
</script>

<svelte:window onhashchange={reopen} />
<svelte:document onvisibilitychange={takeOverIfVisible} />

<main id="main" class="vstack mx-auto max-w-5xl gap-3 p-3.5">
	<header class="hstack gap-3">
		<h1 class="min-w-0 flex-1 wrap-anywhere">{title}</h1>
		{#if live.link && live.phase !== "left"}
			<button type="button" class="btn" data-testid="leave" onclick={leave}>
				<LogOut size={15} aria-hidden="true" />
				<span>Leave</span>
			</button>
		{/if}
	</header>
	<Problem message={leaving.problem} />
	{#if live.phase === "unlinked"}
		<p role="status">No room is open. To join one, open the link that you were sent.</p>
	{:else if live.phase === "damaged"}
		<Problem message="This link is damaged or incomplete. Copy the whole link, or ask for a new one." />
	{:else if live.phase === "unrelayed"}
		<Problem message="This server has no relay, so browsers cannot join with this link." />
	{:else if live.phase === "failed"}
		<Problem message="The room could not be loaded. Check your connection, and reload the page." />
	{:else if live.phase === "left"}
		<p role="status">You have left the room. Its copy is deleted from this browser.</p>
	{:else if live.phase === "elsewhere"}
		<p role="status">This room is open in another tab.</p>
		<button type="button" class="btn btn-primary" onclick={reopen}>Continue in this tab</button>
	{:else if live.content && live.status}
		<WelcomeCard {live} />
		<ConnectionCard {live} status={live.status} />
		{#if live.status.hasJoined}
			<PeerRoom {live} content={live.content} status={live.status} />
		{/if}
	{:else}
		<Loading />
	{/if}
</main>
