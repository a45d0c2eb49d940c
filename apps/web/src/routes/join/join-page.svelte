<script lang="ts">
import { onDestroy } from "svelte";
import { accountApi } from "../../api/account-api.ts";
import { ApiError } from "../../api/api-error.ts";
import { roomApi, roomHref } from "../../api/room-api.ts";
import { screenHref } from "../../api/session-api.ts";
import AccountForm from "../../features/account/account-form.svelte";
import RememberTerms from "../../features/account/remember-terms.svelte";
import { signInHref } from "../../features/account/return-path.ts";
import { signInOptions } from "../../features/account/sign-in-options.svelte.ts";
import SignedOutNotice from "../../features/account/signed-out-notice.svelte";
import JoinForm from "../../features/meeting/join-form.svelte";
import { meeting } from "../../features/meeting/meeting.svelte.ts";
import { joinWhenAdmitted } from "../../features/rooms/waiting/join-when-admitted.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { pageCode } from "../page-code.svelte.ts";
import type { PageProps } from "../pages.ts";

const { params }: PageProps = $props();

const PRELOAD_AFTER_MS = 50;

const code = $derived(params.code ?? "");
const invitation = $derived(roomApi.invitation(code));
/** The signed-in user. Undefined if there is none, or if this tab's guest session has expired. */
const me = $derived(person.isUnknown ? undefined : person.me);
let name = $state("");
const needsAccount = $derived(me === undefined && signInOptions.current.guests === "off");
const canRemember = $derived(
	signInOptions.current.can_remember && (me === undefined || (me.is_guest && !me.is_remembered)),
);
let shouldRemember = $state(false);
let isWaiting = $state(false);
let hasGuest = false;

/** Withdraws a request for admission when the user leaves the page. */
const leaving = new AbortController();
onDestroy(() => leaving.abort());

// Preload the room page while the user types a name, without delaying the form.
$effect(() => {
	const load = () => setTimeout(() => pageCode.of("room"), PRELOAD_AFTER_MS);
	// Ignore the rejection here: the markup below reports an invalid code.
	invitation.then(load, () => {});
});

const join = () =>
	joinWhenAdmitted(code, { onWaiting: () => (isWaiting = true), signal: leaving.signal }).finally(
		() => (isWaiting = false),
	);

async function enter(): Promise<void> {
	// On a slow connection, a returning guest can tap before the server has identified them.
	if (person.me === undefined && !person.isUnknown) await person.refresh();
	if (needsAccount) return location.assign(signInHref(location.pathname));
	const isNew = me === undefined;
	// After a failure to remember the guest, the next attempt must not create another one.
	if (isNew && !hasGuest) await accountApi.guest(name.trim(), code);
	hasGuest = true;
	if (canRemember && shouldRemember) await accountApi.rememberGuest();
	if (isNew) {
		// Reload to discard all state of the previous identity.
		if (person.me !== undefined) return location.replace(screenHref((await join()).id));
		// Reconnect with the new guest session, because the current socket was opened without authentication.
		session.renew();
	}
	const [room] = await Promise.all([join(), person.refresh()]);
	meeting.enter(room);
	// Navigate client-side: with a self-signed certificate, browsers cache nothing and would reload every asset.
	router.navigate(roomHref(room.id), { replace: true });
}
</script>

{#await invitation}
	<p class="hint" role="status">Loading the room …</p>
{:then room}
	<JoinForm
		{room}
		takesPart={!needsAccount}
		usesPhones={room.uses_phones}
		action={needsAccount ? "Sign in" : isWaiting ? "Waiting …" : "Join"}
		{enter}
	>
		{#if room.description}
			<p>{room.description}</p>
		{/if}
		<SignedOutNotice />
		{#if me?.is_remembered && !isWaiting}
			<p>Welcome back, {me.display_name}.</p>
		{:else if me}
			<p>You will join as {me.display_name}.</p>
		{:else if needsAccount}
			<p>You need an account to join this room.</p>
		{:else}
			<label>
				Your name
				<input
					class="input"
					maxlength="50"
					autocomplete="nickname"
					placeholder="Visible to others"
					bind:value={name}
					data-testid="guest-name"
				>
			</label>
		{/if}
		{#if canRemember}
			<div>
				<label class="check">
					<input type="checkbox" class="checkbox" bind:checked={shouldRemember}>
					<span>Remember me on this device</span>
				</label>
				{#if shouldRemember}
					<RememberTerms />
				{/if}
			</div>
		{/if}
		{#snippet foot()}
			{#if isWaiting}
				<p role="status" {@attach (node) => node.scrollIntoView({ block: "center" })}>
					Waiting for the host to admit you. No one can see or hear you yet.
				</p>
				<a class="btn btn-ghost" href="/rooms">Stop waiting</a>
			{:else if !me && !needsAccount}
				<p><a href={signInHref(location.pathname)}>I have an account</a></p>
			{/if}
		{/snippet}
	</JoinForm>
{:catch error}
	<AccountForm title="Cannot join with this code" action="Try again" send={async () => location.reload()}>
		<Problem message={ApiError.from(error).message} />
		{#snippet foot()}
			<a class="btn btn-ghost" href="/rooms">Enter another code</a>
		{/snippet}
	</AccountForm>
{/await}

<style>
div > label.check {
	display: flex;
	align-items: center;
	gap: 10px;
	min-height: 44px;
}
</style>
