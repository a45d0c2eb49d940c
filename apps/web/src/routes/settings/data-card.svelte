<script lang="ts">
import { accountApi, type Me } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { saveDownload } from "../../api/export-api.ts";
import { signOutWith } from "../../features/sign-out/sign-out-with.ts";
import UnsentWarning from "../../features/sign-out/unsent-warning.svelte";
import SettingsCard from "../../ui/settings-card.svelte";
import GuestWarning from "./guest-warning.svelte";

const { me }: { me: Me } = $props();

const attempt = new Attempt();
/** The effects of the deletion, while the user is asked to confirm it. */
let deletion = $state.raw<Awaited<ReturnType<typeof accountApi.previewDeletion>>>();
let guestName = $state<string>();
let typed = $state("");
const undecided = $derived(deletion?.rooms.filter(({ next_owner }) => next_owner === null) ?? []);

const save = () => attempt.run(() => saveDownload("/api/me/archive"));
const ask = () =>
	attempt.run(async () => {
		guestName = (await accountApi.browserGuest()).guest?.name;
		deletion = await accountApi.previewDeletion();
	});
const remove = () => attempt.run(() => signOutWith(accountApi.remove));
</script>

<SettingsCard title="Your data" problem={attempt.problem}>
	<p>The download is a ZIP file with your account's details and all samples of your sensors.</p>
	<a class="btn" href="/my-data">Who sees my data</a>
	<button type="button" class="btn" data-testid="export-account" onclick={save}>Download my data</button>
	{#if me.email !== null}
		{#if deletion?.is_last_admin}
			<p role="alert">
				You are the only admin of this server. To delete your account, make another user an admin first.
			</p>
			<a class="btn" href="/admin/resources/users">Users</a>
		{:else if undecided.length > 0}
			<p role="alert">
				These rooms have other members, but no admin who can become the owner. To delete your account,
				transfer or delete each of them first.
			</p>
			<ul data-testid="undecided-rooms">
				{#each undecided as { id, name } (id)}
					<li><a class="link" href="/rooms/{id}/settings">{name}</a></li>
				{/each}
			</ul>
		{:else if deletion}
			<p>
				Your sensors, their data, your annotations, your files and your rooms without other members are
				deleted too. To keep a sensor, transfer it to someone else first.
			</p>
			{#each deletion.rooms as { id, name, next_owner } (id)}
				<p>{next_owner} becomes the owner of {name}.</p>
			{/each}
			{#if guestName !== undefined}
				<GuestWarning name={guestName} />
			{/if}
			<UnsentWarning />
			<form onsubmit={remove}>
				<label>
					Type {me.email} to permanently delete your account
					<input class="input" autocomplete="off" bind:value={typed}>
				</label>
				<button
					type="submit"
					class="btn btn-error"
					disabled={typed !== me.email}
					data-testid="delete-account"
				>
					Delete
				</button>
				<button type="button" class="btn" onclick={() => (deletion = undefined)}>Cancel</button>
			</form>
		{:else}
			<button type="button" class="btn" data-testid="ask-delete" onclick={ask}>Delete account</button>
		{/if}
	{/if}
</SettingsCard>
