<script lang="ts">
import type { AttachedRecording } from "@sensocto/protocol/schemas";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { errorText } from "../../../api/error-text.ts";
import type { Import } from "../../../api/import-api.ts";
import { person } from "../../../stores/account/me.svelte.ts";
import { sensorHref } from "../../../stores/navigation/route-match.ts";
import { dateTimeText } from "../../../text/date-text.ts";
import { duration } from "../../../text/duration.ts";
import { sizeText } from "../../../text/size-text.ts";
import Problem from "../../../ui/problem.svelte";
import PlayLive from "../../replays/play-live.svelte";
import FileTicket from "../file-ticket/file-ticket.svelte";
import { attachedApi } from "./attached-api.ts";

interface Props {
	roomId: string;
	recording: AttachedRecording;
	removed: () => void;
}

const { roomId, recording, removed }: Props = $props();

const attempt = new Attempt();
const { author_name, from, id, name, size, to } = $derived(recording);
let result = $state.raw<Import>();
const failure = $derived(result?.state === "done" ? undefined : result?.problems[0]);

const importIt = (): Promise<void> =>
	attempt.run(async () => {
		result = await attachedApi.import(roomId, id);
	});

const remove = (): Promise<void> =>
	attempt.run(() => attachedApi.remove(roomId, id).then(removed), {
		question: {
			title: `Remove “${name}”?`,
			loss: "The room loses this file. Copies on other servers, downloads and imports remain.",
			action: "Remove for everyone",
		},
	});
</script>

<li class="grid gap-2 py-2" data-testid="attached">
	<div class="wrap-anywhere">
		<b>{name} · {author_name}</b>
		{#if recording.is_remote}
			<span class="tag">From another server</span>
		{/if}
		<small class="block text-muted">
			{dateTimeText(from)}
			· {duration(Date.parse(to) - Date.parse(from))} · {sizeText(Math.max(size, 1_000))}
		</small>
	</div>
	<div class="cluster gap-2">
		{#if result?.state === "done"}
			<PlayLive {name} sensors={result.sensors.map(({ sensor_id }) => sensor_id)} />
		{:else if person.me?.is_guest === false}
			<button type="button" class="btn btn-sm" onclick={importIt}>Import</button>
		{/if}
		<button
			type="button"
			class="btn btn-sm"
			onclick={() => attempt.run(() => attachedApi.download(roomId, id))}
		>
			Download
		</button>
		<FileTicket {roomId} file={{ hash: recording.hash }} />
		{#if recording.may_remove}
			<button type="button" class="btn btn-sm" onclick={remove}>Remove</button>
		{/if}
	</div>
	{#if result?.state === "done"}
		<p class="cluster gap-x-2" role="status">
			<span>Imported as your own copy:</span>
			{#each result.sensors as { sensor_id, sensor_name, to: end } (sensor_id)}
				<a class="text-link underline" href="{sensorHref(sensor_id)}?at={Date.parse(end)}">{sensor_name}</a>
			{/each}
		</p>
	{/if}
	<Problem
		message={failure ? errorText(failure.reason, failure.details, failure.message) : attempt.problem}
	/>
</li>

<style>
li:not(:first-child) {
	border-top: 1px solid var(--line);
}

/* The icon of the replay needs its label on phones too. */
.cluster > :global(.btn.btn-sm span) {
	display: inline;
}
</style>
