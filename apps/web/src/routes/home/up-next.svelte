<script lang="ts">
import KeepOrDelete from "../../features/account/keep-or-delete.svelte";
import { userMayPractise } from "../../features/account/may-practise.ts";
import RestrictedNotice from "../../features/account/restricted-notice.svelte";
import { outbox } from "../../features/practice/outbox/outbox.svelte.ts";
import PracticeCard from "../../features/practice/practice-card.svelte";
import ShareCard from "../../features/share/share-card.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { usage } from "../../stores/account/usage.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { pageCode } from "../page-code.svelte.ts";
import LastResult from "./last-result.svelte";
import MyRooms from "./my-rooms.svelte";

const mayPractise = $derived(userMayPractise());
/** Whether Home has opened without a connection. It then starts with the practice, in place of errors. */
let isUnreachable = $state(session.announced);
$effect(() => {
	if (session.state !== "open") return;
	isUnreachable = false;
	// A browser without a service worker can then also start after the connection is lost.
	if (mayPractise) pageCode.of("practice");
});
</script>

<div class="grid grid-cols-2 items-start gap-3.5 max-[1000px]:grid-cols-1" data-testid="up-next">
	{#if !isUnreachable}
		<div class="vstack gap-3.5">
			<MyRooms offersSharing={mayPractise && !person.me?.restricted_to} />
			{#key outbox.arrivals}
				<LastResult />
			{/key}
		</div>
	{/if}
	<!-- On a participant's phone, Start must be on the first screen. -->
	<div class={["vstack", "gap-3.5", !usage.isHost && "max-[1000px]:-order-1"]}>
		{#if mayPractise}
			<PracticeCard />
		{/if}
		<RestrictedNotice class="card-surface p-4" />
		<KeepOrDelete class="card-surface p-4" />
		{#if person.me?.is_guest === false}
			<ShareCard />
		{/if}
	</div>
	<p class="cluster col-span-full gap-x-5 px-1 *:grid *:touch-target *:items-center">
		<a class="text-link" href="/sessions">All sessions</a>
		<a class="text-link" href="/my-data">My data</a>
	</p>
</div>
