<script lang="ts">
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { dateTimeText } from "../../../text/date-text.ts";
import Problem from "../../../ui/problem.svelte";
import type { Attachable } from "./attachable.ts";
import { attachedApi } from "./attached-api.ts";

interface Props {
	roomId: string;
	/** The sessions and recordings to choose from, at least one. */
	recordings: readonly Attachable[];
	attached: () => void;
	close: () => void;
}

const { roomId, recordings, attached, close }: Props = $props();

const attempt = new Attempt();
let chosen = $state(untrack(() => recordings[0]!.id));

const attach = (): Promise<void> =>
	attempt.run(async () => {
		const created = await recordings.find(({ id }) => id === chosen)?.record?.();
		await attachedApi.attach(roomId, created ?? chosen);
		close();
		attached();
	});
</script>

<form onsubmit={attach}>
	<h2 class="text-xl">Attach my signals to the room</h2>
	{#if recordings.length > 1}
		<label class="field">
			<span>Recording</span>
			<select class="select" bind:value={chosen}>
				{#each recordings as { from, id, name } (id)}
					<option value={id}>{name} · {dateTimeText(from)}</option>
				{/each}
			</select>
		</label>
	{:else}
		<b class="wrap-anywhere">{recordings[0]!.name} · {dateTimeText(recordings[0]!.from)}</b>
	{/if}
	<p>
		The room gets a file with your name and your own signals, for the times in which you shared them with it.
		Everyone who can see the room can download, import and replay it, including people who join later and
		other servers that share the room.
	</p>
	<p>The file contains no notes or annotations.</p>
	<p>You can remove the file from the room at any time. Withdrawing or deleting your data removes it too.</p>
	<b>Copies on other servers, downloads and imports cannot be taken back.</b>
	<Problem message={attempt.problem} />
	<div class="flex flex-wrap gap-2.5">
		<button type="submit" class="btn btn-primary">
			{attempt.isBusy ? "Attaching …" : "Attach"}
		</button>
		<button type="button" class="btn" onclick={close}>Cancel</button>
	</div>
</form>
