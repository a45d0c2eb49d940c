<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { roomApi } from "../../api/room-api.ts";
import { poll } from "../../stores/poll.ts";
import { copyText } from "../../ui/copy-text.ts";
import QrCode from "../../ui/qr-code.svelte";
import SettingsCard from "../../ui/settings-card.svelte";

const { id }: { id: string } = $props();

const POLL_MS = 5_000;

const work = new Attempt();
let guests = $state(0);
let link = $state("");
let isLoopback = $state(false);
let peerLink = $state<string | null>(null);
let copied = $state("");
let note = $state("");

const make = (canWrite: boolean) =>
	work.run(async () => {
		const { peer_url, ticket, web_url } = await roomApi.ticket(id, canWrite);
		link = web_url;
		peerLink = peer_url;
		copied = "";
		note = canWrite
			? "With this link, people on another server join as members: they can add annotations and control playback."
			: "With this link, people on another server join as viewers: they see annotations and playback but cannot change anything.";
		isLoopback =
			ticket.relay_url === undefined &&
			ticket.bootstrap_peers.every(({ addrs }) => addrs.every((each) => /^(127\.|\[::1\])/.test(each)));
	});
const revokeLinks = () =>
	work.run(
		async () => {
			await roomApi.takeTicketsBack(id);
			link = "";
			note = "All existing links are revoked. Other servers keep the content they already have.";
		},
		{
			question: {
				title: "Revoke all links?",
				loss: "Other servers and browsers that joined with a link are disconnected, and need a new one.",
				action: "Revoke all links",
			},
		},
	);
$effect(() =>
	poll(async (signal) => {
		// If the server is unreachable, keep the last count. The page already reports the lost connection.
		guests = await roomApi.guests(id, signal).catch(() => guests);
	}, POLL_MS),
);
/** Maximum capacity of a QR code, in characters (ISO/IEC 18004). */
const MAX_QR_LENGTH = 2_953;
const copy = (text: string, button: HTMLElement) =>
	work.run(async () => {
		await copyText(text, button);
		copied = text;
	});
</script>

<SettingsCard title="Other servers" problem={work.problem}>
	<p>
		To share this room with another Sensocto server, create a link. People on that server paste it under
		Rooms, “Join a room on another server”. Annotations, playlists, scenes and who is online are shared.
		Sensors are not.
	</p>
	<p>Anyone with a link can download the attached recordings, even without an account.</p>
	<p>
		A link stops working when you sign out of this browser or do not use it for 14 days. The other server then
		needs a new link.
	</p>
	{#if guests > 0}
		<p data-testid="guests">
			{guests === 1
				? "One other server or client is connected to this room."
				: `${guests} other servers or clients are connected to this room.`}
		</p>
	{/if}
	<div class="flex flex-wrap items-end gap-2">
		<button type="button" class="btn" data-testid="make-link" onclick={() => make(true)}>
			Create member link
		</button>
		<button type="button" class="btn" onclick={() => make(false)}>Create viewer link</button>
		<button type="button" class="btn btn-ghost" data-testid="take-links-back" onclick={revokeLinks}>
			Revoke all links
		</button>
	</div>
	{#if note}
		<p role="status">{note} {link && "The link expires in 30 days."}</p>
	{/if}
	{#if link}
		<div class="flex flex-wrap items-end gap-2">
			<label>Link <input class="input w-full" readonly value={link} data-testid="server-link"></label>
			<button type="button" class="btn btn-primary" onclick={(event) => copy(link, event.currentTarget)}>
				{copied === link ? "Copied" : "Copy link"}
			</button>
		</div>
		{#if peerLink}
			<div class="flex flex-wrap items-end gap-2">
				<label
					><span>Link for a browser, without an account</span>
					<input class="input w-full" readonly value={peerLink} data-testid="peer-link"></label
				>
				<button type="button" class="btn" onclick={(event) => copy(peerLink ?? "", event.currentTarget)}>
					{copied === peerLink ? "Copied" : "Copy browser link"}
				</button>
			</div>
		{/if}
		{#if isLoopback}
			<p>
				This link only works on this machine. Start the server with <code>IROH=on</code> and
				<code>HOST=0.0.0.0</code>, then create a new link.
			</p>
		{/if}
		{#if link.length <= MAX_QR_LENGTH}
			<div class="picture"><QrCode text={link} label="QR code for the link" /></div>
		{/if}
	{/if}
</SettingsCard>

<style>
/* The QR code holds a very long link. Cameras cannot resolve it at a smaller size. */
.picture :global(svg) {
	width: min(100%, 420px);
}
</style>
