<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import Problem from "../../ui/problem.svelte";
import QrCode from "../../ui/qr-code.svelte";

/**
 * Lifetime and refresh interval of a QR code, in minutes. The lifetime is longer, so that a code scanned just before a
 * refresh is still valid.
 */
const LIFETIME_MINUTES = 10;
const REFRESH_MINUTES = 5;

const attempt = new Attempt();
let link = $state("");

const renew = () =>
	attempt.load(async () => {
		link = (await accountApi.phoneCode(LIFETIME_MINUTES)).deep_link;
	});

$effect(() => {
	void renew();
	const timer = setInterval(renew, REFRESH_MINUTES * 60_000);
	return () => clearInterval(timer);
});
</script>

<PageHeader title="Connect a phone" />

<div class="page grid justify-items-start gap-3.5">
	{#if link}
		<p>Open the Sensocto app on your phone and scan this QR code to sign in. The code works once.</p>
		<QrCode text={link} label="QR code to sign in on a phone" />
		<a class="btn" href={link}>Open the app on this phone</a>
	{/if}
	{#if attempt.problem}
		<Problem message={attempt.problem} />
		<button type="button" class="btn" onclick={renew}>Try again</button>
	{/if}
</div>
