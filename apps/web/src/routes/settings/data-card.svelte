<script lang="ts">
import { accountApi, type Me } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { signOutWith } from "../../features/account/sign-out-with.ts";
import UnsentWarning from "../../features/practice/unsent-warning.svelte";
import { saveText } from "../../ui/save-text.ts";
import SettingsCard from "../../ui/settings-card.svelte";

const { me }: { me: Me } = $props();

const attempt = new Attempt();
let isConfirming = $state(false);
let typed = $state("");

const save = () =>
	attempt.run(async () => {
		const text = JSON.stringify(await accountApi.exportData(), null, "\t");
		saveText(text, "sensocto-account.json", "application/json");
	});
const remove = (event: SubmitEvent) => {
	event.preventDefault();
	return attempt.run(() => signOutWith(accountApi.remove));
};
</script>

<SettingsCard title="Your data" problem={attempt.problem}>
	<p>
		The server stores your profile, preferences, sessions, tokens, devices, sensors, rooms, annotations,
		recordings, formulas, thresholds and message mappings.
	</p>
	<a class="btn" href="/my-data">Who sees my data</a>
	<button type="button" class="btn" data-testid="export-account" onclick={save}>Download my data</button>
	{#if me.email !== null}
		{#if isConfirming}
			<p>
				Your sensors, their data, your annotations and your files are deleted too. To keep a sensor, transfer
				it to someone else first.
			</p>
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
				<button type="button" class="btn" onclick={() => (isConfirming = false)}>Cancel</button>
			</form>
		{:else}
			<button type="button" class="btn" data-testid="ask-delete" onclick={() => (isConfirming = true)}>
				Delete account
			</button>
		{/if}
	{/if}
</SettingsCard>
