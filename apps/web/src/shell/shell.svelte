<script lang="ts">
import { untrack } from "svelte";
import AlarmNotices from "../features/alerts/thresholds/alarm-notices.svelte";
import PrivacyNotices from "../features/privacy/privacy-notices.svelte";
import { pageCode } from "../routes/page-code.svelte.ts";
import { person } from "../stores/account/me.svelte.ts";
import { myRooms } from "../stores/account/my-rooms.svelte.ts";
import { callNow } from "../stores/call-now.svelte.ts";
import { changes } from "../stores/changes.svelte.ts";
import { isPublicPage } from "../stores/navigation/route-match.ts";
import { router } from "../stores/navigation/router.svelte.ts";
import { session } from "../stores/session.svelte.ts";
import { sharingNow } from "../stores/sharing-now.svelte.ts";
import { staleness } from "../stores/staleness.svelte.ts";
import OnDemand from "../ui/on-demand.svelte";
import AccessGate from "./access-gate.svelte";
import BottomBar from "./bottom-bar.svelte";
import ConnectionBanner from "./connection-banner.svelte";
import { keepFocus } from "./keep-focus.ts";
import NotFound from "./not-found.svelte";
import PageAnnouncer from "./page-announcer.svelte";
import PageError from "./page-error.svelte";
import PageUnavailable from "./page-unavailable.svelte";
import PaletteHost from "./palette/palette-host.svelte";
import RoomSharing from "./room-sharing.svelte";
import SectionTabs from "./section-tabs.svelte";
import SharingNote from "./sharing-note.svelte";
import SideNav from "./side-nav.svelte";

const match = $derived(router.match);
const page = $derived(match?.page);
const userId = $derived(person.me?.id);
// The previous page may have created or joined a room, and a request during an outage has failed.
$effect(() => {
	staleness.ticks;
	const id = userId;
	if (id !== undefined && !isPublicPage(page) && !session.announced) untrack(() => void myRooms.refresh(id));
});
// Reading these counts makes the tab follow the user's rooms and name.
$effect(() => {
	changes.rooms.of(myRooms.all?.map(({ id }) => id) ?? []);
	changes.people.of([userId]);
});
$effect(() => changes.people.listeners.add((id) => void (id === userId && person.refresh())));
$effect(() => keepFocus());

/** Delay of the preparations for a practice without a connection, in ms. In a room, they must not slow down the join. */
const OFFLINE_DELAY_MS = { room: 30_000, elsewhere: 2_000 };
const isInRoom = $derived(isPublicPage(page) || page === "room" || page === "session");
$effect(() => {
	if (userId === undefined || session.state !== "open") return;
	// The next connection or page tries again.
	const prepare = () =>
		import("./prepare-offline.ts").then(({ prepareOffline }) => prepareOffline()).catch(() => {});
	const timer = setTimeout(prepare, isInRoom ? OFFLINE_DELAY_MS.room : OFFLINE_DELAY_MS.elsewhere);
	return () => clearTimeout(timer);
});

// The room's page shows its join form at the session's URL.
const code = $derived(page === undefined ? undefined : pageCode.of(page === "session" ? "room" : page));
</script>

<AccessGate>
	{#if isPublicPage(page) || (page === "help" && person.isUnknown)}
		<main id="main">{@render content()}</main>
	{:else}
		<a class="skip btn btn-primary" href="#main">Skip to content</a>
		<!-- Alarms come first in the tab order. -->
		<AlarmNotices />
		<div class="app">
			<SideNav {page} />
			<main id="main" tabindex="-1">
				<ConnectionBanner />
				<!-- The dashboard lists all checks, and a stage has its own notice. -->
				{#if person.me && person.isOperator && page !== "admin" && !callNow.hasStage}
					<OnDemand load={() => import("../features/checks/checks-banner.svelte")}>
						{#snippet children(ChecksBanner)}
							<ChecksBanner />
						{/snippet}
						{#snippet failed()}
							<!-- The server is offline, which the connection banner reports. -->
						{/snippet}
					</OnDemand>
				{/if}
				<!-- These notices offer to share, and nothing may share a running practice. -->
				{#if page !== "practice"}
					<PrivacyNotices />
				{/if}
				<RoomSharing {match} />
				{#if page !== "sense" && !callNow.hasStage}
					<SharingNote />
				{/if}
				{#if sharingNow.hasBoard && page !== "board"}
					<OnDemand load={() => import("../features/boards/board-note.svelte")}>
						{#snippet children(BoardNote)}
							<BoardNote />
						{/snippet}
					</OnDemand>
				{/if}
				<SectionTabs {page} />
				{@render content()}
			</main>
			<BottomBar {page} />
			<PaletteHost />
			<PageAnnouncer />
		</div>
	{/if}
</AccessGate>

{#if callNow.room}
	<OnDemand load={() => import("../features/meeting/call-window.svelte")}>
		{#snippet children(CallWindow)}
			<CallWindow room={callNow.room!} />
		{/snippet}
	</OnDemand>
{/if}

{#snippet content()}
	<svelte:boundary>
		{#if code === undefined || match === undefined}
			<NotFound />
		{:else if code.value}
			<code.value.default params={match.params} />
		{:else if code.hasFailed || session.announced}
			<PageUnavailable hasFailed={code.hasFailed} />
		{:else}
			<p class="hint" role="status">Loading</p>
		{/if}
		{#snippet failed(error, reset)}
			<PageError {error} {reset} />
		{/snippet}
	</svelte:boundary>
{/snippet}

<style>
.app {
	display: grid;
	grid-template-columns: 208px minmax(0, 1fr);
	min-height: 100dvh;
}

/* A room's stage and join form replace the navigation. Alarms, consent requests and the connection banner stay. */
.app:has(:global([data-whole-page])) {
	display: block;
}

.app:has(:global([data-whole-page])) > :global(nav) {
	display: none;
}

main {
	display: flex;
	flex-direction: column;
	min-width: 0;
	outline: none;
}

/* On a phone, the alarm notices are as wide as the page. */
@media (max-width: 760px) {
	.app:not(:has(:global([data-whole-page]))) main {
		padding-bottom: var(--alarms-height, 0);
	}
}

.skip {
	position: fixed;
	top: 8px;
	left: 8px;
	z-index: 50;
	transform: translateY(-80px);
}

.skip:focus {
	transform: none;
}

@media (max-width: 760px) {
	.app {
		grid-template-columns: minmax(0, 1fr);
	}
}
</style>
