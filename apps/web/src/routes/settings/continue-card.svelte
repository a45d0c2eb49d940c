<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { fetchShareAddresses, linkForOthers } from "../../api/share-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { timeText } from "../../text/date-text.ts";
import { copyText } from "../../ui/copy-text.ts";
import QrCode from "../../ui/qr-code.svelte";
import SettingsCard from "../../ui/settings-card.svelte";
import type { SignIns } from "./sign-ins.svelte.ts";

const { signIns }: { signIns: SignIns } = $props();

/** Interval between checks whether the code was used or has expired, in ms. */
const CHECK_MS = 2_000;

interface ShownCode {
	readonly text: string;
	readonly link: URL;
	readonly expiresAt: string;
	/** The sign-ins from before the code. */
	readonly knownIds: readonly string[];
}

const attempt = new Attempt();
let code = $state.raw<ShownCode>();
let outcome = $state<"used" | "expired">();
let isCopied = $state(false);

const create = () =>
	attempt.run(async () => {
		// The link falls back to the page's origin if the shared address is unknown.
		const [server] = await Promise.all([fetchShareAddresses().catch(() => undefined), signIns.refresh()]);
		const { expires_at, path, short_code } = await accountApi.phoneCode();
		code = {
			text: short_code.replace(/.{4}(?!$)/g, "$& "),
			link: new URL(linkForOthers(server?.address, path)),
			expiresAt: expires_at,
			knownIds: signIns.all.map(({ id }) => id),
		};
		outcome = undefined;
		isCopied = false;
	});

async function check(shown: ShownCode): Promise<void> {
	// The next check repeats a failed request.
	await signIns.refresh().catch(() => {});
	if (shown !== code) return;
	if (signIns.all.some(({ id }) => !shown.knownIds.includes(id))) outcome = "used";
	else if (session.serverNow() > Date.parse(shown.expiresAt)) outcome = "expired";
	if (outcome !== undefined) code = undefined;
}

$effect(() => {
	if (code === undefined) return;
	const timer = setInterval(check, CHECK_MS, code);
	return () => clearInterval(timer);
});

async function copy(button: HTMLElement): Promise<void> {
	await copyText(code!.link.href, button);
	isCopied = true;
}
</script>

<SettingsCard title="Continue on another device" problem={attempt.problem}>
	<div class="vstack gap-2.5" role="status">
		{#if code !== undefined}
			<p class="wrap-anywhere">
				Scan this with the other device, or open {code.link.host + code.link.pathname} there and type the
				code.
			</p>
			<div class="grid justify-items-center gap-2">
				<QrCode text={code.link.href} label="QR code to sign in on a phone" />
				<b class="font-mono text-[24px] select-all" translate="no" data-testid="sign-in-code">{code.text}</b>
			</div>
			<p>Works once and expires at {timeText(code.expiresAt)}.</p>
			<p>Anyone with this code can sign in as you. Do not give it to others, not even to your host.</p>
		{:else if outcome === "used"}
			<p>Your other device is signed in.</p>
		{:else if outcome === "expired"}
			<p>The code has expired.</p>
		{:else}
			<p>Use your rooms and results on a new phone or in another browser. You stay signed in here.</p>
		{/if}
	</div>
	<!-- One button for both steps keeps the keyboard focus. -->
	<button
		type="button"
		class="btn"
		data-testid="phone-code"
		onclick={(event) => (code === undefined ? create() : copy(event.currentTarget))}
	>
		{code === undefined ? "Show code" : isCopied ? "Copied" : "Copy link"}
	</button>
	{#if !person.me?.is_guest}
		<a class="content-center touch-target text-link" href="/mobile/link">QR code for the Sensocto app</a>
	{/if}
</SettingsCard>
