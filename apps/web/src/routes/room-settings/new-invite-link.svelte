<script lang="ts">
import { joinPath } from "../../api/room-api.ts";
import { fetchShareAddresses, linkForOthers } from "../../api/share-api.ts";
import { copyText } from "../../ui/copy-text.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";

/** Shows the link that replaces the room's old one after a removal. */
const { code }: { code: string } = $props();

const server = new Loaded(fetchShareAddresses());
const link = $derived(linkForOthers(server.value?.address, joinPath(code)));
let copied = $state("");

async function copy(button: HTMLElement): Promise<void> {
	await copyText(link, button);
	copied = link;
}
</script>

<div class="well grid justify-items-start gap-2" role="status">
	<b>The room has a new invite link. The old one no longer works.</b>
	<span class="link wrap-anywhere select-all" data-testid="new-invite-link">{link}</span>
	<button type="button" class="btn" onclick={(event) => copy(event.currentTarget)}>
		{copied === link ? "Copied" : "Copy link"}
	</button>
</div>
