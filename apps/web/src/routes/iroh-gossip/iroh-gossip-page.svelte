<script lang="ts">
import type { GossipView } from "@sensocto/protocol";
import type { ClassValue } from "svelte/elements";
import { adminApi } from "../../api/admin-api.ts";
import { ApiError } from "../../api/api-error.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { poll } from "../../stores/poll.ts";
import { agoText } from "../../text/ago-text.ts";
import { counted } from "../../text/counted.ts";
import { roundedText } from "../../text/number-text.ts";
import { word } from "../../text/word.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import DocumentsCard from "./documents-card.svelte";

const REFRESH_MS = 2_000;

const NODE_LABELS: Readonly<Record<GossipView["state"], string>> = {
	off: "off",
	missing: "not available on this machine",
	starting: "starting",
	up: "running",
	down: "down, will restart",
};

let view = $state.raw<GossipView>();
let readAt = $state(0);
let error = $state.raw<ApiError>();

$effect(() =>
	poll(async (signal) => {
		try {
			view = await adminApi.gossip(signal);
			readAt = Date.now();
			error = undefined;
		} catch (thrown) {
			if (!signal.aborted) error = ApiError.from(thrown);
		}
	}, REFRESH_MS),
);

/** Shortens an ID to a distinguishing prefix. */
const short = (id: string): string => id.slice(0, 10);

function relayText({ relay_connected, relays }: GossipView): string {
	if (relays.length === 0) return "none, connections are direct";
	if (relay_connected === null) return "not checked yet";
	return relay_connected ? word("connected") : "cannot be reached, only direct connections work";
}

function timeAgoText(at: number | null): string {
	return at === null ? "none yet" : agoText(readAt - at);
}
</script>

{#snippet fact(term: string, value: string, classes?: ClassValue)}
	<div>
		<dt>{term}</dt>
		<dd class={classes}>{value}</dd>
	</div>
{/snippet}

<PageHeader
	title="Other servers"
	sub={view?.state === "up" ? counted(view.neighbours.length, "peer") : undefined}
>
	<a class="btn btn-sm" href="/admin/dashboard">Operations</a>
</PageHeader>

{#if error}
	<Problem class="px-5.5 pt-2" message={error.message} />
{/if}
{#if view?.state === "off"}
	<EmptyState title="Not connected to other servers">
		Servers share rooms and files over direct connections (Iroh). To connect this server, set IROH_PEERS to
		another server's address, or set IROH=on to give it its own address. Then restart it.
	</EmptyState>
{:else if view}
	<div class="page cards">
		<section class="card-surface" aria-labelledby="node-title">
			<h2 id="node-title">This server's node</h2>
			<dl class="grid gap-2">
				<div>
					<dt>State</dt>
					<dd class:warning={view.state === "missing" || view.state === "down"}>
						{word(NODE_LABELS[view.state])}
						{#if view.reason}
							<span class="block font-normal">{view.reason}</span>
						{/if}
					</dd>
				</div>
				{@render fact("Id", view.id ?? "–", "code")}
				{@render fact("Address for IROH_PEERS on other servers", view.ticket ?? "–", "code")}
				{@render fact("Relay", relayText(view), { warning: view.relay_connected === false })}
				{#each view.relays as relay (relay)}
					{@render fact("Relay address", relay, "code")}
				{/each}
				{@render fact("Restarted", counted(view.restarts, "time"))}
			</dl>
		</section>

		<section class="card-surface" aria-labelledby="messages-title">
			<h2 id="messages-title">Messages</h2>
			<dl class="grid gap-2">
				{@render fact("Last message", timeAgoText(view.messages.last_at))}
				{@render fact("Sent", roundedText(view.messages.sent))}
				{@render fact("Received", roundedText(view.messages.received))}
				{@render fact("Duplicates", roundedText(view.messages.repeated))}
				{@render fact("Dropped (peer too slow)", roundedText(view.messages.dropped), {
					warning: view.messages.dropped > 0,
				})}
				{@render fact("Rejected nodes", roundedText(view.refused))}
			</dl>
		</section>

		<section class="card-surface" aria-labelledby="neighbours-title">
			<h2 id="neighbours-title">Peers</h2>
			<p class="note">Currently connected servers, listed by the first characters of their IDs.</p>
			{#if view.neighbours.length === 0}
				<p class="note">No other server is connected.</p>
			{/if}
			<ul class="grid gap-2">
				{#each view.neighbours as { id, ways } (id)}
					<li class="grid">
						<span class="code" title={id}>{short(id)}</span>
						{#each ways as way (way.address)}
							<span class="note">
								{way.relay ? "via relay" : word("directly")}, {way.address}, {Math.round(way.rtt_ms)} ms
							</span>
						{:else}
							<span class="note">connected</span>
						{/each}
					</li>
				{/each}
			</ul>
		</section>

		<section class="card-surface" aria-labelledby="topics-title">
			<h2 id="topics-title">Topics</h2>
			<p class="note">Each shared room has a topic. All servers that share the room subscribe to it.</p>
			{#if view.topics.length === 0}
				<p class="note">No rooms are currently shared.</p>
			{/if}
			<ul class="grid gap-2">
				{#each view.topics as { id, name, neighbours } (id)}
					<li class="grid">
						<span title={id}>{name ?? short(id)}</span>
						<span class="note">
							{neighbours.length === 0 ? "no peers" : `with ${neighbours.map(short).join(", ")}`}
						</span>
					</li>
				{/each}
			</ul>
		</section>

		<DocumentsCard documents={view.documents} ago={timeAgoText} {short} />
	</div>
{:else if !error}
	<Loading class="page">Loading node status …</Loading>
{/if}

<style>
.cards {
	display: grid;
	grid-template-columns: repeat(2, minmax(0, 1fr));
	align-items: start;
	gap: 14px;
}

section {
	display: grid;
	gap: 10px;
	padding: 14px 16px;
}

dl > div {
	display: grid;
	grid-template-columns: 11rem minmax(0, 1fr);
	gap: 0 12px;
}

dt,
.note {
	color: var(--text-2);
	font-size: 12.5px;
}

dd {
	font-weight: 600;
}

.code {
	font-family: var(--mono, ui-monospace, monospace);
	font-size: 12.5px;
	font-weight: 400;
	overflow-wrap: anywhere;
}

.warning {
	color: var(--warn);
}

@media (max-width: 1080px) {
	.cards {
		grid-template-columns: minmax(0, 1fr);
	}
}
</style>
