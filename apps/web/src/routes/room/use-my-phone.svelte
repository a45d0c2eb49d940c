<script lang="ts">
import Smartphone from "@lucide/svelte/icons/smartphone";
import { Attempt } from "../../api/attempt.svelte.ts";
import { phoneApi } from "../../api/phone-api.ts";
import { fetchShareAddresses, isLoopback, linkForOthers } from "../../api/share-api.ts";
import Problem from "../../ui/problem.svelte";
import QrCode from "../../ui/qr-code.svelte";
import type { PairedPhone } from "./paired-phone.ts";

/** Pairs a phone as a silent sensor of the user, or disconnects it. */
const { phone, roomId }: { phone: PairedPhone | undefined; roomId: string } = $props();

const attempt = new Attempt();
let link = $state("");

// The code has been used.
$effect(() => {
	if (phone) link = "";
});

async function createLink(): Promise<void> {
	const [{ path }, { address }] = await Promise.all([phoneApi.createLink(roomId), fetchShareAddresses()]);
	link = linkForOthers(address, path);
}
</script>

{#if phone}
	<div class="cluster justify-between gap-2" role="status">
		<span class="hstack gap-2"><Smartphone size={18} aria-hidden="true" /> Your phone is connected.</span>
		<button type="button" class="btn" onclick={() => attempt.run(() => phoneApi.disconnect(roomId))}>
			Disconnect
		</button>
		{#if phone.isPaused}
			<p class="basis-full">Sharing is paused. Your phone keeps measuring until you disconnect it.</p>
		{/if}
	</div>
{:else if link}
	<div
		class="grid justify-items-center gap-2 text-center"
		{@attach (node) => node.scrollIntoView({ block: "nearest" })}
	>
		<QrCode text={link} label="QR code to use your phone" />
		<p>Scan the code with your phone, and choose what it measures. The code works once, within 10 minutes.</p>
		{#if isLoopback(link)}
			<p>
				Other devices cannot reach this address yet. Start the server with
				<code>npm run share</code>
				or <code>npx sensocto start --share</code>.
			</p>
		{/if}
		<p class="link text-xs! wrap-anywhere select-all" data-testid="phone-link">{link}</p>
		<button type="button" class="btn" onclick={() => attempt.run(createLink)}>New code</button>
	</div>
{:else}
	<button type="button" class="btn" data-testid="use-phone" onclick={() => attempt.run(createLink)}>
		<Smartphone size={18} aria-hidden="true" />
		Use my phone
	</button>
{/if}
<Problem message={attempt.problem} />
