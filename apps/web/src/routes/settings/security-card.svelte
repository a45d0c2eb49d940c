<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import QrCode from "../../ui/qr-code.svelte";
import SettingsCard from "../../ui/settings-card.svelte";

const attempt = new Attempt();
let isEnabled = $state<boolean>();
let setup = $state.raw<{ totpURI: string; backupCodes: string[] }>();
let password = $state("");
let code = $state("");

void attempt.load(async () => {
	isEnabled = await accountApi.hasTotp();
});

// Enabling or disabling two-factor authentication replaces the session, so the page reloads to use the new one.
const toggle = () =>
	attempt.run(async () => {
		if (isEnabled) await accountApi.disableTotp(password).then(() => location.reload());
		else setup = await accountApi.setUpTotp(password);
	});
const verify = () => attempt.run(() => accountApi.verifySecondFactor(code).then(() => location.reload()));
</script>

<SettingsCard title="Two-factor authentication" problem={attempt.problem}>
	{#if setup}
		<p>Scan this code with your authenticator app, or enter the key below.</p>
		<QrCode text={setup.totpURI} label="QR code for the authenticator app" />
		<code data-testid="totp-key">{new URL(setup.totpURI).searchParams.get("secret")}</code>
		<p>Save these recovery codes now. Each works once if you lose the app.</p>
		<code class="codes" data-testid="recovery-codes">{setup.backupCodes.join("\n")}</code>
		<form onsubmit={verify}>
			<label>
				Six-digit code
				<input
					class="input"
					inputmode="numeric"
					pattern="[0-9 ]+"
					autocomplete="one-time-code"
					required
					bind:value={code}
				>
			</label>
			<button type="submit" class="btn btn-primary">Verify</button>
			<button type="button" class="btn" onclick={() => (setup = undefined)}>Cancel</button>
		</form>
	{:else if isEnabled !== undefined}
		<p>
			{isEnabled
				? "On. Every sign-in asks for a code from your authenticator app."
				: "Protect your account with a code from an authenticator app."}
		</p>
		<form onsubmit={toggle}>
			<label>
				Password, if you have one
				<input class="input" type="password" autocomplete="current-password" bind:value={password}>
			</label>
			<button type="submit" class="btn" data-testid="toggle-totp">{isEnabled ? "Turn off" : "Set up"}</button>
		</form>
	{/if}
</SettingsCard>

<style>
code {
	white-space: pre-line;
	overflow-wrap: anywhere;
	user-select: all;
}

.codes {
	columns: 2;
}
</style>
