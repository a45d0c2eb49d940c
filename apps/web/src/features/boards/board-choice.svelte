<script lang="ts">
import BluetoothIcon from "@lucide/svelte/icons/bluetooth";
import Check from "@lucide/svelte/icons/check";
import Copy from "@lucide/svelte/icons/copy";
import Usb from "@lucide/svelte/icons/usb";
import { accessToken } from "../../api/access-token.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { copyText } from "../../ui/copy-text.ts";
import Problem from "../../ui/problem.svelte";
import { choiceProblem } from "./board-text.ts";
import { bluetooth, serial, tabBoard } from "./tab-board.svelte.ts";

/** The buttons that connect a board, or the command that replaces them. */
const needsToken = $derived(person.hasSignedIn || accessToken() !== null);
const command = $derived(
	["npx", "sensocto", "connect", "--url", location.origin, ...(needsToken ? ["--token", "TOKEN"] : [])].join(
		" ",
	),
);
let problem = $state("");
let isCopied = $state(false);

async function choose(transport: "usb" | "bluetooth"): Promise<void> {
	problem = "";
	try {
		await tabBoard.choose(transport);
		if (router.path !== "/board") router.navigate("/board");
	} catch (error) {
		problem = choiceProblem(error, transport === "usb");
	}
}

async function copy(button: HTMLElement): Promise<void> {
	await copyText(command, button);
	isCopied = true;
}
</script>

<div class="vstack gap-2">
	{#if serial || bluetooth}
		<div class="cluster gap-2">
			{#if serial}
				<button type="button" class="btn btn-primary" onclick={() => choose("usb")}>
					<Usb size={18} aria-hidden="true" />USB
				</button>
			{/if}
			{#if bluetooth}
				<button type="button" class="btn" onclick={() => choose("bluetooth")}>
					<BluetoothIcon size={18} aria-hidden="true" />Bluetooth
				</button>
			{:else}
				<span class="text-muted text-note">
					Bluetooth is <a class="underline" href="/help/boards#in-the-browser">not available</a> in this
					browser.
				</span>
			{/if}
		</div>
	{/if}
	<Problem message={problem} />
	{#if !serial}
		<p class="text-soft">
			{#if isSecureContext}
				This browser cannot open USB ports. Use Chrome or Edge on a computer, or run this command on the
				computer with the board:
			{:else}
				Browsers open USB ports only on pages with HTTPS. Run this command on the computer with the board
				instead:
			{/if}
		</p>
		<div class="cluster gap-2">
			<code class="flex-[1_1_260px] rounded-lg bg-plot px-3.5 py-3 text-note wrap-anywhere">{command}</code>
			<button type="button" class="btn" onclick={(event) => copy(event.currentTarget)}>
				{#if isCopied}
					<Check size={16} aria-hidden="true" />Copied
				{:else}
					<Copy size={16} aria-hidden="true" />Copy command
				{/if}
			</button>
		</div>
		{#if needsToken}
			<p class="text-muted text-note">Replace TOKEN with an access token from Settings.</p>
		{/if}
	{/if}
</div>
