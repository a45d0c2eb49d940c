<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import AccountForm from "../../features/account/account-form.svelte";
import { returnPath, signInHref } from "../../features/account/return-path.ts";
import SignedOutNotice from "../../features/account/signed-out-notice.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";

/** The code of the link that was opened. Only the button uses it, so a link scanner does not. */
let linked = $state(location.hash.slice(1));
let code = $derived(linked);
const back = $derived(returnPath(router.query));
const isReminder = $derived(back.endsWith("#practise"));

async function send(): Promise<void> {
	await accountApi.useCode(code);
	// A full page load discards the previous identity's state.
	location.replace(back);
}
</script>

<svelte:window onhashchange={() => (linked = location.hash.slice(1))} />

<AccountForm title={isReminder ? "Open your practice" : "Continue on this device"} action="Continue" {send}>
	<SignedOutNotice />
	{#if isReminder}
		<p data-testid="other-browser">
			This browser is not signed in. Open Sensocto in the browser or Home Screen app in which you usually
			practise.
		</p>
		<p>To practise here too, select Menu there, then Continue on another device, and type the code below.</p>
	{:else if linked === ""}
		<p>On the device where you are signed in, open Settings and select Show code.</p>
	{:else}
		<p>Continue only if you have just created this code yourself. Your other device stays signed in.</p>
	{/if}
	<label>
		Code from your other device
		<input
			class="input font-mono uppercase"
			placeholder="ABCD EFGH JKLM"
			maxlength="20"
			autocapitalize="characters"
			autocomplete="off"
			spellcheck="false"
			required
			bind:value={code}
		>
	</label>
	{#if person.me?.is_guest && !person.me.is_remembered}
		<p>You will no longer be the guest {person.me.display_name} on this device.</p>
	{/if}
	{#snippet foot()}
		{#if person.hasSignedIn && !person.isUnknown}
			<a class="content-center touch-target" href={back}>Stay signed in as {person.me?.display_name}</a>
		{:else}
			<p>Lost your phone? Ask your host for a link.</p>
			<a class="content-center touch-target" href={signInHref(back)}>I have an account or a room code</a>
		{/if}
	{/snippet}
</AccountForm>
