<script lang="ts">
import { accountApi, type GuestDevice, type Me } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { saveDownload } from "../../api/export-api.ts";
import ChangeName from "../../features/account/change-name.svelte";
import RememberMe from "../../features/account/remember-me.svelte";
import RememberTerms from "../../features/account/remember-terms.svelte";
import { signInOptions } from "../../features/account/sign-in-options.svelte.ts";
import RestrictedNotice from "../../features/practice/restricted-notice.svelte";
import { sendWaiting } from "../../features/sign-out/send-waiting.svelte.ts";
import { signOutWith } from "../../features/sign-out/sign-out-with.ts";
import UnsentWarning from "../../features/sign-out/unsent-warning.svelte";
import { dateTimeText } from "../../text/date-text.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import SettingsCard from "../../ui/settings-card.svelte";

const { me }: { me: Me } = $props();

const attempt = new Attempt();
const browser = new Loaded(accountApi.browserGuest());
let isLeaving = $state(false);
let devices = $state.raw<readonly GuestDevice[]>([]);

const toggleLeaving = () =>
	attempt.run(async () => {
		if (!isLeaving) [devices] = await Promise.all([accountApi.guestDevices(), sendWaiting()]);
		isLeaving = !isLeaving;
	});
const endThisDevice = () => accountApi.endGuestDevice(devices.find(({ current }) => current)!.id);

const download = () => attempt.run(() => saveDownload("/api/me/archive"));
const leave = (request?: () => Promise<unknown>) => attempt.run(() => signOutWith(request));
</script>

<SettingsCard title="You are signed in as {me.display_name}" problem={attempt.problem}>
	<ChangeName />
	{#if me.is_remembered}
		<p>This device remembers you.</p>
		<RememberTerms />
	{:else}
		<p>As a guest, you lose access to your rooms and history after two hours.</p>
		<RememberMe />
	{/if}
	{#if me.restricted_to}
		<RestrictedNotice />
	{:else if signInOptions.canRegister}
		<p>With an account, you can sign in on any device and take your rooms and history with you.</p>
	{/if}
	<div class="flex flex-wrap gap-2">
		{#if signInOptions.canRegister && !me.restricted_to}
			<a class="btn btn-primary" href="/register?return=/settings">Add an email address</a>
		{/if}
		<a class="btn" href="/sign-in?return=/settings">Sign in</a>
		<a class="btn" href="/my-data">My data</a>
		{#if !me.restricted_to}
			<button type="button" class="btn" data-testid="export-account" onclick={download}>
				Download my data
			</button>
		{/if}
		<button type="button" class="btn" aria-expanded={isLeaving} onclick={toggleLeaving}>Sign out</button>
	</div>
	{#if isLeaving}
		<UnsentWarning />
	{/if}
	{#if isLeaving && devices.length > 1}
		<p role="alert">
			You stay signed in on your other devices. To return here, you need a code from one of them.
		</p>
		<div class="flex flex-wrap gap-2">
			<button type="button" class="btn" onclick={() => leave(endThisDevice)}>Sign out on this device</button>
			{#if !me.restricted_to}
				<button type="button" class="btn btn-error h-auto" onclick={() => leave(accountApi.forgetGuest)}>
					Delete my data and sign out everywhere
				</button>
			{/if}
		</div>
	{:else if isLeaving && me.restricted_to}
		<p role="alert">To sign in again, you need a new link from your host.</p>
		<div class="flex flex-wrap gap-2">
			<button type="button" class="btn" onclick={() => leave()}>Sign out without deleting</button>
		</div>
	{:else if isLeaving}
		<p role="alert">
			Without an email address, you cannot sign in again. You leave all rooms, and can no longer see or delete
			the signals that you have shared.
		</p>
		<div class="flex flex-wrap gap-2">
			<button type="button" class="btn btn-error" onclick={() => leave(accountApi.forgetGuest)}>
				Delete my data and sign out
			</button>
			<button type="button" class="btn" onclick={() => leave()}>Sign out without deleting</button>
		</div>
	{/if}
</SettingsCard>

{#if browser.value?.device_links.length}
	<SettingsCard title="Links for a new phone">
		<ul data-testid="device-links">
			{#each browser.value.device_links as { action, at, host }}
				<li>
					<span>
						{action === "created" ? `${host} created a link` : `The link from ${host} was used`}
						<small>{dateTimeText(at)}</small>
					</span>
				</li>
			{/each}
		</ul>
	</SettingsCard>
{/if}
