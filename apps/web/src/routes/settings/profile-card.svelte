<script lang="ts">
import { accessToken } from "../../api/access-token.ts";
import { accountApi, type Me } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { person } from "../../stores/account/me.svelte.ts";
import SettingsCard from "../../ui/settings-card.svelte";
import SignOutButton from "./sign-out-button.svelte";

const { me }: { me: Me } = $props();

const attempt = new Attempt();
// svelte-ignore state_referenced_locally
let name = $state(me.display_name);

/** Whether the profile is public. Undefined until the server responds. */
let isPublic = $state<boolean>();
/** Whether this browser has a credential. The local user needs one only on another machine. */
let isSignedIn = $state(accessToken() !== null);
void attempt.load(async () => {
	if (me.email !== null) isPublic = await accountApi.isPublic();
	else isSignedIn ||= (await accountApi.sessions()).some(({ current }) => current);
});

const publish = ({ currentTarget }: Event & { currentTarget: HTMLInputElement }) =>
	attempt.run(async () => {
		const wanted = currentTarget.checked;
		await accountApi.publish(wanted);
		isPublic = wanted;
	});
const save = () =>
	attempt.run(async () => {
		await accountApi.rename(name);
		await person.refresh();
	});
</script>

<SettingsCard title="Profile" problem={attempt.problem}>
	<form onsubmit={save}>
		<label
			>Name
			<input class="input" required maxlength="100" autocomplete="name" name="name" bind:value={name}></label
		>
		<button type="submit" class="btn" disabled={name.trim() === me.display_name}>Save</button>
	</form>
	{#if me.email === null}
		<p>This server does not require sign-in. Everything created here belongs to the local user.</p>
	{:else}
		{#if isPublic !== undefined}
			<label class="check">
				<input type="checkbox" class="checkbox" data-testid="is-public" checked={isPublic} onchange={publish}>
				<span>
					Public profile
					<small>Others can find you in search, along with the sensors and rooms they have access to.</small>
				</span>
			</label>
		{/if}
	{/if}
	{#if me.email !== null || isSignedIn}
		<div class="flex flex-wrap gap-2">
			<SignOutButton {attempt} />
		</div>
	{/if}
</SettingsCard>

<style>
.check {
	display: flex;
	align-items: center;
	gap: 12px;
	min-height: var(--touch);
}
</style>
