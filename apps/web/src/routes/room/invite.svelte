<script lang="ts">
import UserPlus from "@lucide/svelte/icons/user-plus";
import type { RoomView } from "@sensocto/protocol";
import { joinPath, roomHref } from "../../api/room-api.ts";
import { fetchShareAddresses, isLoopback, linkForOthers } from "../../api/share-api.ts";
import { signInOptions } from "../../features/account/sign-in-options.svelte.ts";
import { isHostOf } from "../../stores/account/my-rooms.svelte.ts";
import { copyText } from "../../ui/copy-text.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import { Loaded } from "../../ui/loaded.svelte.ts";
import OnDemand from "../../ui/on-demand.svelte";

const { room, buttonClass }: { room: RoomView; buttonClass?: string } = $props();

const { join_code: code, name } = $derived(room);
/** URL of the room settings, where hosts invite other servers. */
const settings = $derived(
	["owner", "admin"].includes(room.my_role ?? "") &&
		room.led_elsewhere === null &&
		`${roomHref(room.id)}/settings`,
);

const { can_remember, guests } = $derived(signInOptions.current);
const forgetsGuests = $derived(guests !== "off" && !can_remember);

const spaced = $derived(code === null ? "" : `${code.slice(0, 4)} ${code.slice(4)}`);
/** The address at which phones reach this server. The link falls back to the page's origin if it is unknown. */
const server = new Loaded(fetchShareAddresses());
const link = $derived(code === null ? "" : linkForOthers(server.value?.address, joinPath(code)));
let copied = $state(false);

async function copy(button: HTMLElement): Promise<void> {
	await copyText(link, button);
	copied = true;
}
</script>

{#if code !== null}
	<DialogButton label="Invite people" icon={UserPlus} text="Invite" testid="invite" {buttonClass}>
		{#snippet children(close)}
			<h2>Invite people to {name}</h2>
			<p>
				People can scan the QR code, open the link, or enter the room code on the sign-in page. No account is
				needed.
			</p>
			<div class="aspect-square w-[min(100%,240px)] justify-self-center">
				<OnDemand load={() => import("../../ui/qr-code.svelte")}>
					{#snippet children(QrCode)}
						<QrCode text={link} label="QR code to join {name}" />
					{/snippet}
				</OnDemand>
			</div>
			<output class="text-center text-[30px] font-heading tracking-[0.08em] text-strong" data-testid="code"
				>{spaced}</output
			>
			<p class="link wrap-anywhere select-all" data-testid="invite-link">{link}</p>
			{#if isLoopback(link)}
				<p>
					Other devices cannot reach this address yet. Start the server with
					<code>npm run share</code>
					or <code class="whitespace-nowrap">npx sensocto start --share</code>.
				</p>
			{/if}
			{#if forgetsGuests && isHostOf(room)}
				<div class="well text-sm text-warn" data-testid="forgets-guests">
					This server forgets guests two hours after they leave, so they cannot return to their results or
					practise at home. An admin can change this with the setting
					<code>GUEST_REMEMBER_DAYS=90</code>.
				</div>
			{/if}
			{#if settings}
				<p>
					To invite people who have their own Sensocto server, create a link in the room's
					<a class="underline" href={settings}>settings</a>
					under “Other servers”.
				</p>
			{/if}
			<div class="modal-action">
				<button type="button" class="btn" onclick={close}>Close</button>
				<button type="button" class="btn btn-primary" onclick={(event) => copy(event.currentTarget)}>
					{copied ? "Copied" : "Copy link"}
				</button>
			</div>
		{/snippet}
	</DialogButton>
{/if}
