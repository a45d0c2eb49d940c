<script lang="ts">
import { DAY_MS } from "@sensocto/protocol";
import { accountApi, type TokenEntry } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { dateText } from "../../text/date-text.ts";
import SettingsCard from "../../ui/settings-card.svelte";

const attempt = new Attempt();
let tokens = $state.raw<readonly TokenEntry[]>([]);
let name = $state("");
let days = $state<number | null>(null);
let mayCommand = $state(false);
let made = $state("");

const WARNING_MS = 3 * DAY_MS;
const msLeft = ({ expires_at }: TokenEntry): number => new Date(expires_at).getTime() - Date.now();
const neverExpires = ({ expires_at }: TokenEntry): boolean => new Date(expires_at).getUTCFullYear() === 9999;

const read = async (): Promise<void> => {
	tokens = await accountApi.tokens();
};
void attempt.load(read);

const make = () =>
	attempt.run(async () => {
		made = (await accountApi.makeToken(name, days, mayCommand)).token;
		name = "";
		mayCommand = false;
		await read();
	});
const removeExpiry = (id: string) =>
	attempt.run(async () => {
		await accountApi.removeTokenExpiry(id);
		await read();
	});
const end = (token: TokenEntry) =>
	attempt.run(() => accountApi.endToken(token.id).then(read), {
		question: {
			title: `Revoke “${token.name}”?`,
			loss: "All devices and scripts that use this access token are blocked until you give them a new one.",
			action: "Revoke token",
		},
	});
</script>

<SettingsCard title="Access tokens" problem={attempt.problem}>
	<p>
		Devices and scripts use access tokens to send and read data on your behalf. The
		<a href="/api/docs">API reference</a>
		lists what they can do.
	</p>
	{#if made}
		<p role="status">Copy it now. It will not be shown again: <code data-testid="made-token">{made}</code></p>
	{/if}
	<ul>
		{#each tokens as token (token.id)}
			<li>
				<span>
					{token.name}
					{#if neverExpires(token)}
						<small>Never expires</small>
					{:else if msLeft(token) < WARNING_MS}
						<small><b class="text-warn">Expires soon: {dateText(token.expires_at)}</b></small>
					{:else}
						<small>until {dateText(token.expires_at)}</small>
					{/if}
					{#if token.may_command}
						<small>Can send commands</small>
					{/if}
				</span>
				{#if !neverExpires(token)}
					<button type="button" class="btn ml-auto" onclick={() => removeExpiry(token.id)}>
						Remove expiry
					</button>
				{/if}
				<button type="button" class="btn" onclick={() => end(token)}>Revoke</button>
			</li>
		{/each}
	</ul>
	<form onsubmit={make}>
		<label>Token name <input class="input" required maxlength="100" name="name" bind:value={name}></label>
		<label
			>Days
			<input class="input" type="number" min="1" max="3650" placeholder="No expiry" bind:value={days}></label
		>
		<label class="check"
			><input type="checkbox" class="checkbox" bind:checked={mayCommand}><span>Can send commands</span></label
		>
		<button type="submit" class="btn" data-testid="make-token">Create token</button>
	</form>
</SettingsCard>

<style>
.check {
	display: flex;
	align-items: center;
	gap: 12px;
	min-height: var(--touch);
}

code {
	overflow-wrap: anywhere;
	user-select: all;
}
</style>
