<script lang="ts">
import { accountApi, type InvitationEntry } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { dateText } from "../../text/date-text.ts";
import SettingsCard from "../../ui/settings-card.svelte";

const attempt = new Attempt();
let invitations = $state.raw<readonly InvitationEntry[]>([]);
let email = $state("");
let created = $state.raw<{ id: string; url: string }>();

const load = async (): Promise<void> => {
	invitations = await accountApi.invitations();
};
void attempt.load(load);

const create = () =>
	attempt.run(async () => {
		created = await accountApi.invite(email);
		email = "";
		await load();
	});
const revoke = ({ email: address, id }: InvitationEntry) =>
	attempt.run(
		async () => {
			await accountApi.revokeInvitation(id);
			if (created?.id === id) created = undefined;
			await load();
		},
		{
			question: {
				title: `Revoke the invitation for ${address}?`,
				loss: "Its link stops working.",
				action: "Revoke",
			},
		},
	);
</script>

<SettingsCard title="Invitations" problem={attempt.problem}>
	<p>
		An invitation link creates one account and expires after 7 days, or when you sign out. No email is sent:
		share the link yourself.
	</p>
	{#if created !== undefined}
		<p role="status">
			Copy it now. It will not be shown again: <code data-testid="invitation-link">{created.url}</code>
		</p>
	{/if}
	<ul>
		{#each invitations as invitation (invitation.id)}
			<li>
				<span>
					{invitation.email}
					<small>until {dateText(invitation.expires_at)}</small>
				</span>
				<button type="button" class="btn" onclick={() => revoke(invitation)}>Revoke</button>
			</li>
		{/each}
	</ul>
	<form onsubmit={create}>
		<label
			>Email address
			<input class="input" type="email" name="email" required maxlength="254" bind:value={email}></label
		>
		<button type="submit" class="btn">Create link</button>
	</form>
</SettingsCard>

<style>
code,
span {
	overflow-wrap: anywhere;
}

code {
	user-select: all;
}
</style>
