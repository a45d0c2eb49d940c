<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { outbox } from "../../features/outbox/outbox.svelte.ts";
import { userMayPractise } from "../../features/practice/may-practise.ts";
import { practiceApi } from "../../features/practice/practice-api.ts";
import PracticeCard from "../../features/practice/practice-card.svelte";
import RestrictedNotice from "../../features/practice/restricted-notice.svelte";
import ShareCard from "../../features/share/share-card.svelte";
import KeepOrDelete from "../../features/sign-out/keep-or-delete.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { usage } from "../../stores/account/usage.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import { pageCode } from "../page-code.svelte.ts";
import MyRooms from "./my-rooms.svelte";

/** `groups` are the hosted rooms that Home shows above. */
const { groups }: { groups: readonly RoomView[] } = $props();

const mayPractise = $derived(userMayPractise());
/** Whether Home has opened without a connection. It then starts with the practice, in place of errors. */
let isUnreachable = $state(session.announced);
$effect(() => {
	if (session.state !== "open") return;
	isUnreachable = false;
	// A browser without a service worker can then also start after the connection is lost.
	if (mayPractise) pageCode.of("practice");
});

const hostsGroup = $derived(groups.length > 0);
const week = $derived(hostsGroup && mayPractise ? new Loaded(practiceApi.recentSessions()) : undefined);
const practises = $derived(
	usage.purpose.value === "practise" ||
		outbox.unsent.length > 0 ||
		outbox.arrivals > 0 ||
		week?.value?.recent_sessions.some(({ is_practice }) => is_practice),
);
const isRequested = $derived.by(() => {
	router.arrivals;
	return location.hash === "#practise";
});
const showsPractice = $derived(!hostsGroup || practises || isRequested || isUnreachable);
const showsRooms = $derived(!hostsGroup || myRooms.all?.length !== groups.length);
/** The members of a group have come for its sessions, and find devices under Sensors. */
const offersDevices = $derived(
	!person.me?.restricted_to && (person.isOperator || usage.isMaker || myRooms.all?.length === 0),
);
</script>

<div class="vstack gap-3.5" data-testid="up-next">
	{#if mayPractise && showsPractice}
		<PracticeCard />
	{/if}
	{#if showsRooms && !isUnreachable}
		<MyRooms offersSharing={mayPractise && !person.me?.restricted_to} except={groups} />
	{/if}
	<RestrictedNotice class="card-surface p-4" />
	<KeepOrDelete class="card-surface p-4" />
	{#if person.me?.is_guest === false && !hostsGroup}
		<ShareCard />
	{/if}
	<p class="cluster gap-x-6 px-1 *:grid *:touch-target *:items-center">
		{#if mayPractise && !showsPractice}
			<a class="text-link" href="/?view=next#practise">Practise myself</a>
		{/if}
		{#if !usage.isHost}
			<a class="text-link" href="/sessions">Sessions</a>
		{/if}
		{#if offersDevices}
			<a class="text-link" href="/sensors?connect">Connect a device</a>
		{/if}
		<a class="text-link" href="/my-data">My data</a>
	</p>
</div>
