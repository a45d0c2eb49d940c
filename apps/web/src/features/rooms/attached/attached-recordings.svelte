<script lang="ts">
import type { AttachedRecording } from "@sensocto/protocol/schemas";
import { Attempt } from "../../../api/attempt.svelte.ts";
import Problem from "../../../ui/problem.svelte";
import AttachButton from "./attach-button.svelte";
import type { Attachable } from "./attachable.ts";
import { attachedApi } from "./attached-api.ts";
import AttachedRow from "./attached-row.svelte";

interface Props {
	roomId: string;
	/** The sessions and recordings that the user may attach. */
	attachable: readonly Attachable[];
}

const { roomId, attachable }: Props = $props();

const attempt = new Attempt();
let recordings = $state.raw<readonly AttachedRecording[]>([]);
const ended = $derived(
	attachable.filter(({ to }) => to !== null).sort((a, b) => b.from.localeCompare(a.from)),
);

function read(): void {
	void attempt.load(async () => {
		recordings = await attachedApi.list(roomId);
	});
}
$effect(read);
</script>

{#if recordings.length > 0 || ended.length > 0}
	<h2>Attached recordings</h2>
	{#if recordings.length === 0}
		<p>An attached recording can be imported and replayed, also on other servers that share this room.</p>
	{:else}
		<ul>
			{#each recordings as recording (recording.id)}
				<AttachedRow {roomId} {recording} removed={read} />
			{/each}
		</ul>
	{/if}
	{#if ended.length > 0}
		<AttachButton {roomId} recordings={ended} attached={read} />
	{/if}
{/if}
<Problem message={attempt.problem} />
