<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import NewPasswordField from "../../features/account/new-password-field.svelte";
import { signInOptions } from "../../features/account/sign-in-options.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import SettingsCard from "../../ui/settings-card.svelte";

const { onchange }: { onchange: () => void } = $props();

const attempt = new Attempt();
let hasPassword = $state<boolean>();
let current = $state("");
let next = $state("");
let isChanged = $state(false);

void attempt.load(async () => {
	hasPassword = await accountApi.hasPassword();
});

const change = () =>
	attempt.run(async () => {
		isChanged = false;
		await accountApi.changePassword(current, next);
		[current, next, isChanged] = ["", "", true];
		onchange();
	});

/** The search links to this card, which is far down the page. */
function reveal(element: HTMLElement): void {
	if (router.query.has("password")) element.focus();
}
</script>

<SettingsCard title="Password" problem={attempt.problem}>
	{#if hasPassword}
		<form class="*:basis-full" onsubmit={change}>
			<label>
				Current password
				<input
					class="input"
					type="password"
					autocomplete="current-password"
					required
					bind:value={current}
					{@attach reveal}
				>
			</label>
			<NewPasswordField label="New password, 8 characters or more" bind:value={next} />
			<button type="submit" class="btn" data-testid="change-password">Change password</button>
		</form>
		<p role="status">
			{isChanged ? "Your password has been changed, and your other devices are signed out." : ""}
		</p>
	{:else if hasPassword === false}
		<p>You sign in without a password.</p>
	{/if}
	{#if hasPassword !== undefined && signInOptions.current.mail !== "none"}
		<a class="btn btn-ghost" href="/reset">Set a password by email</a>
	{/if}
</SettingsCard>
