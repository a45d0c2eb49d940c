<script lang="ts">
import type { Snippet } from "svelte";
import OnDemand from "../../../../ui/on-demand.svelte";
import Problem from "../../../../ui/problem.svelte";
import ControlBar from "../control/control-bar.svelte";
import AddFiles from "./add-files.svelte";
import Playlist from "./playlist.svelte";
import type { Shared, SharedPlaylist } from "./shared-playlist.svelte.ts";
import type { Sample } from "./upload.ts";

interface Props {
	playlist: SharedPlaylist<Shared>;
	roomId: string;
	mayForce: boolean;
	/** Server time in ms. */
	now: number;
	label: string;
	heading: string;
	/** Text shown while the playlist is empty. */
	invitation: string;
	entries: string;
	/** The command sent to the room to select an item. */
	choose: "play" | "show";
	/** Accepted file types, in the format of the `accept` attribute. */
	accept: string;
	/** Placeholder of the link input; undefined if only files are accepted. */
	placeholder?: string;
	testid: string;
	sample: Sample;
	/** Renders the current item. */
	children: Snippet;
}

const { playlist, roomId, mayForce, now, choose, sample, children, ...words }: Props = $props();

const { act, ask, attempt } = $derived(playlist);
const { isMine, item, shared, takesPart } = $derived(playlist);
/** A separate derived value, so that other changes do not reset whether the user collapsed the list. */
const isEmpty = $derived(item === undefined);

const remove = (id: string, title: string) =>
	attempt.run(() => ask({ do: "remove", item_id: id }), {
		question: {
			title: `Remove “${title}”?`,
			loss: "It is removed from the list for everyone. To get it back, you must add its file or link again.",
			action: "Remove",
		},
	});
</script>

<section class="card-surface vstack gap-3 px-4 py-3.5" aria-label={words.label}>
	<h2>{words.heading}</h2>
	{#if shared}
		{#if item}
			{@render children()}
		{:else}
			<p class="text-soft">{takesPart ? words.invitation : "Nothing here yet. Members can add items."}</p>
		{/if}
		{#if !playlist.peer}
			<ControlBar control={shared.control} {now} {mayForce} {takesPart} {ask} />
		{/if}
		<details open={isEmpty} data-tools>
			<summary class="content-center touch-target text-soft">{words.entries}</summary>
			<Playlist
				items={shared.items}
				current={shared.player.item_id}
				{isMine}
				choose={(id) => act(choose, { item_id: id })}
				{remove}
				reorder={(ids) => act("reorder", { item_ids: ids })}
			/>
			{#if item?.source.startsWith("/") && !playlist.peer}
				<OnDemand load={() => import("../../file-ticket/file-ticket.svelte")}>
					{#snippet children(FileTicket)}
						<FileTicket {roomId} file={{ source: item.source }} />
					{/snippet}
				</OnDemand>
			{/if}
			{#if takesPart}
				<AddFiles
					{roomId}
					mayUpload={!playlist.peer}
					accept={words.accept}
					testid={words.testid}
					sample={shared.items.length === 0 ? sample : undefined}
					placeholder={words.placeholder}
					add={(url, title) => ask({ do: "add", url, title })}
				/>
			{/if}
		</details>
	{/if}
	<Problem message={attempt.problem} />
</section>
