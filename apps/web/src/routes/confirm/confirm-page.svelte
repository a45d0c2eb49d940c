<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import AccountForm from "../../features/account/account-form.svelte";
import NewPasswordField from "../../features/account/new-password-field.svelte";
import { returnPath, signInHref } from "../../features/account/return-path.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import type { PageProps } from "../pages.ts";

const { params }: PageProps = $props();

let needsPassword = $state(false);
let password = $state("");

const enter = (): void => location.assign(returnPath(router.query));

async function send(): Promise<void> {
	needsPassword = (await accountApi.confirm(params.token ?? "")).needs_password;
	if (!needsPassword) enter();
}
</script>

{#if needsPassword}
	<AccountForm
		title="Choose a password"
		action="Save"
		send={() => accountApi.setPassword(password).then(enter)}
	>
		<p>Your email address is confirmed. For your security, set your password in this browser.</p>
		<NewPasswordField bind:value={password} />
	</AccountForm>
{:else}
	<AccountForm title="Confirm your email address" action="Confirm" {send}>
		<p>This completes your registration.</p>
		{#snippet foot()}
			<a href={signInHref(returnPath(router.query))}>Get a new link</a>
		{/snippet}
	</AccountForm>
{/if}
