<script lang="ts">
import { storeAccessToken } from "../../api/access-token.ts";
import { accountApi } from "../../api/account-api.ts";
import type { ApiError } from "../../api/api-error.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { RestClient } from "../../api/rest-client.ts";
import { joinPath } from "../../api/room-api.ts";
import AccountForm from "../../features/account/account-form.svelte";
import MailSent from "../../features/account/mail-sent.svelte";
import ProviderProblem from "../../features/account/provider-problem.svelte";
import RegistrationNotice from "../../features/account/registration-notice.svelte";
import { returnPath } from "../../features/account/return-path.ts";
import { signInOptions } from "../../features/account/sign-in-options.svelte.ts";
import SignedOutNotice from "../../features/account/signed-out-notice.svelte";
import { router } from "../../stores/navigation/router.svelte.ts";
import Problem from "../../ui/problem.svelte";

let email = $state("");
let password = $state("");
let needsCode = $state(router.query.has("totp"));
let secondFactor = $state("");
let mailed = $state(false);
const attempt = new Attempt();
const asGuest = new Attempt();
const unlocking = new Attempt();
let name = $state("");
let token = $state("");
let code = $state("");

const hasMail = $derived(signInOptions.current.mail !== "none");
const back = $derived(returnPath(router.query));
/** Does a full page load, because the current socket was opened unauthenticated. */
const enter = (): void => location.assign(back);

async function send(): Promise<void> {
	if (password === "") {
		await accountApi.mailLink(email, back);
		mailed = true;
		return;
	}
	needsCode = (await accountApi.signIn(email, password)).twoFactorRedirect === true;
	if (!needsCode) enter();
}

const useProvider = () => attempt.run(async () => location.assign(await accountApi.provider("google", back)));
const joinAsGuest = () => asGuest.run(() => accountApi.guest(name.trim()).then(enter));
const openRoom = (event: SubmitEvent) => {
	event.preventDefault();
	router.navigate(joinPath(code));
};

/** Checks the token first, because a stored one takes precedence over every other sign-in. */
async function useToken(): Promise<void> {
	const typed = token.trim();
	const invalid = new Error("This access token is wrong or has expired.");
	// A header cannot contain other characters.
	if (!/^[!-~]+$/.test(typed)) throw invalid;
	await new RestClient(undefined, () => typed).request("/api/me").catch((error: ApiError) => {
		throw error.status === 401 ? invalid : error;
	});
	storeAccessToken(typed);
	enter();
}
</script>

{#if needsCode}
	<AccountForm
		title="Two-factor authentication"
		action="Verify"
		send={() => accountApi.verifySecondFactor(secondFactor).then(enter)}
	>
		<label>
			Code from your authenticator app, or a recovery code
			<input
				class="input"
				autocomplete="one-time-code"
				autocapitalize="none"
				required
				bind:value={secondFactor}
				data-testid="second-factor"
			>
		</label>
		{#snippet foot()}
			<button type="button" class="btn btn-ghost" onclick={() => (needsCode = false)}>Back to sign-in</button>
		{/snippet}
	</AccountForm>
{:else if mailed}
	<AccountForm title="Check your email" action="Resend email" send={() => accountApi.mailLink(email, back)}>
		<MailSent {email}
			>If {email} can sign in here, we have sent a link. It works once and expires in one hour.</MailSent
		>
		{#snippet foot()}
			<button type="button" class="btn btn-ghost" onclick={() => (mailed = false)}>
				Use another email address
			</button>
		{/snippet}
	</AccountForm>
{:else}
	<AccountForm title="Sign in" action={password === "" && hasMail ? "Email me a link" : "Sign in"} {send}>
		<SignedOutNotice />
		{#if back.startsWith("/rooms/join?ticket=")}
			<p role="status">
				This link shares a room's annotations, playlists and 3D scenes. Sign in to open it here, or paste it
				under Rooms on your own Sensocto server.
			</p>
		{/if}
		{#if signInOptions.current.is_exposed}
			<p role="status" data-testid="exposed-notice">
				This server was opened through a proxy, so it now requires a sign-in. If it is your server, open the
				link that it printed in the terminal.
			</p>
		{:else if signInOptions.current.has_sign_in_link}
			<p role="status" data-testid="sign-in-link-notice">
				If this is your server, open the link or scan the QR code that it printed in the terminal.
			</p>
		{/if}
		{#if router.query.get("password") === "new"}
			<p role="status">Your new password is saved. Sign in with it.</p>
		{/if}
		<ProviderProblem />
		<label>
			Email address
			<input class="input" type="email" autocomplete="username" required bind:value={email}>
		</label>
		<label>
			{hasMail ? "Password, if you have one" : "Password"}
			<input
				required={!hasMail}
				class="input"
				type="password"
				autocomplete="current-password"
				bind:value={password}
			>
		</label>
		{#snippet foot()}
			{#if signInOptions.providerName !== undefined}
				<button type="button" class="btn" onclick={useProvider}>
					Continue with {signInOptions.providerName}
				</button>
			{/if}
			<Problem message={attempt.problem} />
			{#if signInOptions.canRegister}
				<p><a href="/register{location.search}">Register</a> · <a href="/reset">Forgot your password?</a></p>
			{:else}
				{#if hasMail}
					<p><a href="/reset">Forgot your password?</a></p>
				{:else}
					<p>Forgot your password? Ask this server's operator for a reset link.</p>
				{/if}
				<RegistrationNotice />
			{/if}
		{/snippet}
		{#snippet after()}
			<div class="others">
				{#if signInOptions.current.guests !== "off"}
					<form onsubmit={openRoom}>
						<label>
							Room code (no account needed)
							<input
								class="input uppercase"
								placeholder="ABCD EFGH"
								maxlength="12"
								autocapitalize="characters"
								autocomplete="off"
								required
								bind:value={code}
								data-testid="room-code"
							>
						</label>
						<button type="submit" class="btn" data-testid="open-room">Join</button>
					</form>
				{/if}
				<a class="content-center touch-target text-link underline" href="/continue{location.search}"
					>Use a code from another device</a
				>
				{#if signInOptions.current.guests === "open"}
					<details>
						<summary class="content-center touch-target">Join as a guest</summary>
						<form onsubmit={joinAsGuest}>
							<label
								>Your name
								<input class="input" maxlength="50" autocomplete="nickname" bind:value={name}></label
							>
							<button type="submit" class="btn" data-testid="guest">Join</button>
						</form>
						<Problem message={asGuest.problem} />
					</details>
				{/if}
				<details>
					<summary class="content-center touch-target">Use an access token</summary>
					<form onsubmit={() => unlocking.run(useToken)}>
						<label>
							Access token
							<input class="input" type="password" autocomplete="off" required bind:value={token}>
						</label>
						<button type="submit" class="btn" data-testid="unlock">Continue</button>
					</form>
					<Problem message={unlocking.problem} />
				</details>
				<a class="content-center touch-target text-link underline" href="/help">Help</a>
			</div>
		{/snippet}
	</AccountForm>
{/if}

<style>
.others {
	display: grid;
	grid-template-columns: minmax(0, 1fr);
	gap: 8px;
	width: min(100%, 420px);
}

.others form {
	display: flex;
	flex-wrap: wrap;
	gap: 10px;
	align-items: end;
	padding: 8px 0;
}

.others label {
	display: grid;
	gap: 4px;
	flex: 1;
	min-width: 0;
}

.others input {
	width: 100%;
}
</style>
