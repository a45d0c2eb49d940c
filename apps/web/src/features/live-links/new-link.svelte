<script lang="ts">
import { fetchShareAddresses, isLoopback, linkForOthers } from "../../api/share-api.ts";
import { copyText } from "../../ui/copy-text.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import QrCode from "../../ui/qr-code.svelte";
import { frameHtml } from "./link-text.ts";

/** Shows a link that has just been created. The server cannot show it again. */
const { url, name }: { url: string; name: string } = $props();

const server = new Loaded(fetchShareAddresses());
const link = $derived.by(() => {
	const { hash, pathname } = new URL(url);
	return isLoopback(url) ? linkForOthers(server.value?.address, pathname + hash) : url;
});
const html = $derived(frameHtml(link, name));
let copied = $state("");

async function copy(text: string, button: HTMLElement): Promise<void> {
	await copyText(text, button);
	copied = text;
}
</script>

<div class="grid gap-3" role="status">
	<b>Copy the link now. It is shown only once.</b>
	<div class="w-48 justify-self-center"><QrCode text={link} label="QR code for the live link" /></div>
	<a
		class="text-link text-sm wrap-anywhere"
		href={link}
		target="_blank"
		rel="noreferrer"
		data-testid="live-url"
		>{link}</a
	>
	{#if isLoopback(link)}
		<p>
			Other devices cannot reach this address yet. Start the server with
			<code>npm run share</code>
			or <code class="whitespace-nowrap">npx sensocto start --share</code>.
		</p>
	{/if}
	<button type="button" class="btn btn-primary" onclick={(event) => copy(link, event.currentTarget)}>
		{copied === link ? "Copied" : "Copy link"}
	</button>
	<details>
		<summary>Embed in a web page</summary>
		<div class="grid gap-2">
			<code class="well text-xs wrap-anywhere select-all" data-testid="live-frame">{html}</code>
			<button type="button" class="btn" onclick={(event) => copy(html, event.currentTarget)}>
				{copied === html ? "Copied" : "Copy HTML"}
			</button>
		</div>
	</details>
</div>
