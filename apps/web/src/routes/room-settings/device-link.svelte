<script lang="ts">
import Smartphone from "@lucide/svelte/icons/smartphone";
import { Attempt } from "../../api/attempt.svelte.ts";
import { roomApi } from "../../api/room-api.ts";
import { fetchShareAddresses, linkForOthers } from "../../api/share-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { copyText } from "../../ui/copy-text.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import Problem from "../../ui/problem.svelte";
import QrCode from "../../ui/qr-code.svelte";

const { roomId, id, name }: { roomId: string; id: string; name: string } = $props();

const attempt = new Attempt();
let isOpen = $state(false);
let link = $state("");
let isCopied = $state(false);
let hasFullAccess = $state(false);

$effect(() => {
	if (isOpen) return;
	link = "";
	isCopied = false;
	hasFullAccess = false;
});

const create = () =>
	attempt.run(async () => {
		// The link falls back to the page's origin if the shared address is unknown.
		const server = await fetchShareAddresses().catch(() => undefined);
		link = linkForOthers(server?.address, (await roomApi.deviceLink(roomId, id, hasFullAccess)).path);
	});

async function copy(button: HTMLElement): Promise<void> {
	await copyText(link, button);
	isCopied = true;
}
</script>

<DialogButton
	label="New phone for {name}"
	icon={Smartphone}
	text="New phone"
	testid="device-link"
	bind:isOpen
>
	{#snippet children(close)}
		<h2>New phone for {name}</h2>
		<p>
			The link signs one device in as {name}, and signs out all others. It works once and expires in 10
			minutes. Give it only to {name}, who will see that you created it.
		</p>
		{#if !hasFullAccess}
			<p>
				The device can only be used in this room, and for practice that is shared with it. If the old phone
				still works, use Continue on another device in its menu instead.
			</p>
		{/if}
		{#if person.me?.role === "admin"}
			<label class="choice">
				<input type="checkbox" class="checkbox" bind:checked={hasFullAccess} disabled={link !== ""}>
				<span>Give full access. I have confirmed this person's identity.</span>
			</label>
		{/if}
		{#if link !== ""}
			<div class="picture"><QrCode text={link} label="QR code for the link" /></div>
			<p class="link wrap-anywhere select-all" data-testid="device-link-url">{link}</p>
		{/if}
		<Problem message={attempt.problem} />
		<div class="modal-action">
			<button type="button" class="btn" onclick={close}>Close</button>
			<button
				type="button"
				class="btn btn-primary"
				onclick={(event) => (link === "" ? create() : copy(event.currentTarget))}
			>
				{link === "" ? "Create link" : isCopied ? "Copied" : "Copy link"}
			</button>
		</div>
	{/snippet}
</DialogButton>

<style>
.choice {
	display: flex;
	align-items: center;
	gap: 8px;
}

.picture {
	justify-self: center;
	width: min(100%, 240px);
}
</style>
