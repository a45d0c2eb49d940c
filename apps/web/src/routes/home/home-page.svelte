<script lang="ts">
import { DEMO_ROOM_ID } from "@sensocto/protocol";
import { untrack } from "svelte";
import { DEMO_SENSOR_ID } from "../../api/demo-names.ts";
import { planApi } from "../../api/plan-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import SavedViewList from "../../features/viewer/saved/saved-view-list.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { usage } from "../../stores/account/usage.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { word } from "../../text/word.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Loading from "../../ui/loading.svelte";
import OnDemand from "../../ui/on-demand.svelte";
import NoAccess from "../lobby/no-access.svelte";
import MergeCard from "../settings/merge-card.svelte";
import ConcernList from "./concern-list.svelte";
import FirstStart from "./first-start.svelte";
import GroupCard from "./group-card.svelte";
import RunningSessions from "./running-sessions.svelte";
import SensorConsole from "./sensor-console.svelte";
import UpNext from "./up-next.svelte";

const VIEWS = [
	{ id: "next", label: "Up next" },
	{ id: "live", label: "Live signals" },
] as const;
/** More cards would push the people who need attention off the screen. */
const MAX_GROUPS = 3;

const exploresDemo = $derived(usage.exploresDemo);
const plans = $derived(exploresDemo ? new Loaded(planApi.mine()) : undefined);
const awaitsPlans = $derived(plans !== undefined && !plans.value && !plans.error);
const hasRealPlan = $derived(plans?.value?.plan && plans.value.plan.room_id !== DEMO_ROOM_ID);
/** If the server is unreachable, only the practice works. */
const opensLive = $derived(usage.isMaker || (exploresDemo && !hasRealPlan && !plans?.error));

/** Home stays on the screen when a connection returns, because the user may be starting a practice. */
let wasShown = $state(false);
/** Home waits for what decides its view, so that the view does not change under the user's finger. */
const isKnown = $derived(
	wasShown ||
		session.announced ||
		(directory.known && !awaitsPlans && (myRooms.all !== undefined || myRooms.problem !== "")),
);
$effect(() => {
	if (isKnown) wasShown = true;
});
const chosen = $derived(VIEWS.find(({ id }) => id === router.query.get("view"))?.id);
const view = $derived(chosen ?? usage.homeView.value ?? (opensLive ? "live" : "next"));
const hasBothViews = $derived(view === "live" || person.isOperator || usage.isMaker);
const demoRoom = $derived(myRooms.all?.find(({ id, my_role }) => id === DEMO_ROOM_ID && my_role === "owner"));
const groups = $derived(myRooms.groups.slice(0, MAX_GROUPS));
const isFirstStart = $derived(chosen === undefined && usage.isNew);
const hostsOnlyDemo = $derived(myRooms.hosted.length === 1 && demoRoom !== undefined);
const hasDemoSensor = $derived(directory.ids.includes(DEMO_SENSOR_ID));
const userId = $derived(person.me?.id);

// After the server's first start, Home can open before the demo room exists.
$effect(() => {
	const id = userId;
	if (id === undefined || !hasDemoSensor) return;
	untrack(() => {
		if (demoRoom === undefined) void myRooms.refresh(id);
	});
});
</script>

{#snippet demoCard()}
	{#if demoRoom}
		<OnDemand load={() => import("./demo-room-card.svelte")}>
			{#snippet children(DemoRoomCard)}
				<DemoRoomCard room={demoRoom} />
			{/snippet}
		</OnDemand>
	{/if}
{/snippet}

<PageHeader title="Home" time={isKnown && !isFirstStart && view === "live" && directory.ids.length > 0} />

{#if session.refusal}
	<NoAccess />
{:else if !isKnown}
	<Loading class="page" />
{:else if isFirstStart}
	<div class="page vstack gap-3.5">
		<MergeCard isOffer />
		<ConcernList />
		<FirstStart />
		<SavedViewList />
	</div>
{:else}
	<div class="page vstack gap-3.5" class:max-w-200={view === "next"}>
		{#if hasBothViews}
			<nav class="hstack gap-2" aria-label="Views">
				{#each VIEWS as { id, label } (id)}
					<a
						class="chip"
						href="/?view={id}"
						aria-current={id === view ? "page" : undefined}
						onclick={() => usage.homeView.choose(id)}
						>{word(label)}</a
					>
				{/each}
			</nav>
		{/if}
		<MergeCard isOffer />
		<RunningSessions />
		{#if view === "live"}
			{#if directory.ids.length === 0}
				<p class="text-md text-soft">
					Sensocto shows signals from any device live, stores them, and shares them with your group.
				</p>
			{/if}
			{#if person.isOperator}
				<OnDemand load={() => import("./next-steps.svelte")}>
					{#snippet children(NextSteps)}
						<NextSteps {demoRoom} />
					{/snippet}
				</OnDemand>
			{:else if directory.sensors.length > 0}
				<a class="btn justify-self-start" href="/sensors?connect">Connect a device</a>
			{/if}
			<SavedViewList offersFirst={directory.sensors.length > 0} />
			<SensorConsole />
		{:else}
			<!-- The demo's lines arrive seconds after the first start, and must not move its main button. -->
			{#if hostsOnlyDemo}
				{@render demoCard()}
			{/if}
			{#each groups as room (room.id)}
				<GroupCard {room} />
			{/each}
			<ConcernList />
			{#if !hostsOnlyDemo}
				{@render demoCard()}
			{/if}
			<UpNext {groups} />
			<SavedViewList />
		{/if}
	</div>
{/if}
