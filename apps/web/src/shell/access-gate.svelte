<script lang="ts">
import type { Snippet } from "svelte";
import { person } from "../account/me.svelte.ts";
import { signInHref } from "../account/return-path.ts";
import { session } from "../stores/session.svelte.ts";
import { isEntrance } from "./route-match.ts";
import { router } from "./router.svelte.ts";

/** Shows its content, unless the server wants to know first who is here: then it leads to the sign-in page. */
const { children }: { children: Snippet } = $props();

const isOpen = $derived(
	!person.isUnknown || isEntrance(router.match?.page) || router.match?.page === "mailbox",
);
// Where a session has ended, so has the connection. One question at a time: in a network that is cut each holds one of the
// browser's six connections to the server, which an event stream needs to come back.
let isDue = $state(false);
let isAsking = $state(false);
$effect(() => {
	if (session.state === "waiting") isDue = true;
});
$effect(() => {
	if (!isDue || isAsking) return;
	isDue = false;
	isAsking = true;
	void person.refresh().finally(() => {
		isAsking = false;
	});
});
$effect(() => {
	if (isOpen) return;
	router.navigate(signInHref(location.pathname + location.search), { replace: true });
});
</script>

{#if isOpen}
	{@render children()}
{/if}
