<script lang="ts">
import Ticket from "@lucide/svelte/icons/ticket";
import { untrack } from "svelte";
import { ApiError } from "../../../api/api-error.ts";
import { person } from "../../../stores/account/me.svelte.ts";
import { copyText } from "../../../ui/copy-text.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
import Loading from "../../../ui/loading.svelte";
import Problem from "../../../ui/problem.svelte";
import { fileTicketApi, type TicketFile } from "./file-ticket-api.ts";

const { roomId, file }: { roomId: string; file: TicketFile } = $props();

let isOffered = $state(false);
let copied = $state("");

$effect(() => {
	if (!person.me?.restricted_to) void fileTicketApi.isOffered(roomId).then((answer) => (isOffered = answer));
});

const issue = (): Promise<string | null> => untrack(() => fileTicketApi.issue(file));

async function copy(command: string, button: HTMLElement): Promise<void> {
	await copyText(command, button);
	copied = command;
}
</script>

{#if isOffered}
	<DialogButton label="Download ticket" icon={Ticket} text="Download ticket" testid="file-ticket">
		{#snippet children(close)}
			<h2>Download ticket</h2>
			{#await issue()}
				<Loading />
			{:then ticket}
				{#if ticket === null}
					<Problem message="Iroh is not running on this server. Try again later." />
				{:else}
					{@const command = ["sendme", "receive", ticket].join(" ")}
					<p>
						Anyone with this command can download the file for a day, or until you sign out or the server
						restarts.
					</p>
					<p>The command needs sendme, a free file transfer program from github.com/n0-computer/sendme.</p>
					<code class="wrap-anywhere" data-testid="ticket-command">{command}</code>
					<button
						type="button"
						class="btn btn-primary"
						onclick={(event) => copy(command, event.currentTarget)}
					>
						{copied === command ? "Copied" : "Copy"}
					</button>
				{/if}
			{:catch error}
				<Problem message={ApiError.from(error).message} />
			{/await}
			<button type="button" class="btn" onclick={close}>Close</button>
		{/snippet}
	</DialogButton>
{/if}
