<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import AccountForm from "../../features/account/account-form.svelte";
import MailSent from "../../features/account/mail-sent.svelte";
import NewPasswordField from "../../features/account/new-password-field.svelte";
import NoMail from "../../features/account/no-mail.svelte";
import { signInOptions } from "../../features/account/sign-in-options.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import type { PageProps } from "../pages.ts";

const { params }: PageProps = $props();

const token = $derived(params.token);
let email = $state("");
let password = $state("");
let mailed = $state(false);

async function ask(): Promise<void> {
	await accountApi.askReset(email);
	mailed = true;
}

async function choose(): Promise<void> {
	await accountApi.reset(token ?? "", password);
	router.navigate("/sign-in?password=new", { replace: true });
}
</script>

{#if token !== undefined}
	<AccountForm title="Choose a new password" action="Save" send={choose}>
		<p>You will be signed out on all other devices.</p>
		<NewPasswordField label="New password, 8 characters or more" bind:value={password} />
		{#snippet foot()}
			<a href="/reset">Get a new link</a>
		{/snippet}
	</AccountForm>
{:else if signInOptions.current.mail === "none"}
	<NoMail title="Forgot your password?" />
{:else if mailed}
	<AccountForm title="Check your email" action="Resend email" send={ask}>
		<MailSent {email}
			>If there is an account for {email}, we have sent a link to reset your password.</MailSent
		>
	</AccountForm>
{:else}
	<AccountForm title="Forgot your password?" action="Email me a link" send={ask}>
		<label>
			Email address
			<input class="input" type="email" autocomplete="username" required bind:value={email}>
		</label>
	</AccountForm>
{/if}
