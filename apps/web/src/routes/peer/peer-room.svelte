<script lang="ts">
import type { PeerContent, PeerStatus } from "@sensocto/peer";
import { Attempt } from "../../api/attempt.svelte.ts";
import { seriesStyle } from "../../charts/series-color.ts";
import AnnotationList from "../../features/rooms/annotations/annotation-list.svelte";
import MediaPanel from "../../features/rooms/surfaces/media/media-panel.svelte";
import Object3dPanel from "../../features/rooms/surfaces/object3d/object3d-panel.svelte";
import PersonRow from "../../features/workspace/person-row.svelte";
import { randomUuid } from "../../stores/random-uuid.ts";
import { authorText } from "../../text/author-text.ts";
import Problem from "../../ui/problem.svelte";
import FileRow from "./file-row.svelte";
import type { PeerSession } from "./peer-session.svelte.ts";

const { live, content, status }: { live: PeerSession; content: PeerContent; status: PeerStatus } = $props();

const TICK_MS = 250;

const attempt = new Attempt();
let now = $state(Date.now());
let text = $state("");

$effect(() => {
	const timer = setInterval(() => (now = live.clock.now()), TICK_MS);
	return () => clearInterval(timer);
});

const annotate = (): Promise<void> =>
	attempt.run(async () => {
		await live.call("annotate", randomUuid(), text.trim());
		text = "";
	});
</script>

<div class="grid grid-cols-1 items-start gap-3 md:grid-cols-2">
	<div class="vstack gap-3">
		<section class="card-surface grid gap-2 px-4 py-3.5" aria-label="Annotations">
			<h2>Annotations</h2>
			{#if live.mayWrite}
				<form class="hstack gap-2" onsubmit={annotate}>
					<input
						class="input min-w-0 flex-1"
						aria-label="Annotation"
						placeholder={live.name === "" ? "Enter your name first" : "Annotation"}
						disabled={live.name === ""}
						maxlength="2000"
						bind:value={text}
						data-testid="mark-text"
					>
					<button
						type="submit"
						class="btn btn-primary"
						disabled={text.trim() === "" || live.name === ""}
						data-testid="mark-save"
					>
						Add
					</button>
				</form>
			{/if}
			<AnnotationList
				annotations={content.annotations}
				{now}
				mayRemove={({ author }) => live.mayWrite && author.id === status.ownId}
				remove={(id) => live.call("removeAnnotation", id)}
			/>
			<Problem message={attempt.problem} />
		</section>
		<section class="card-surface grid gap-2 px-4 py-3.5" aria-label="People here">
			<h2>Here now</h2>
			<ul>
				{#each status.people as { id, name } (id)}
					{@const isSelf = id === status.ownId}
					<PersonRow name={isSelf ? name : authorText({ id, name })} color={seriesStyle(id).token} {isSelf} />
				{/each}
			</ul>
		</section>
		{#if content.files.length > 0}
			<section class="card-surface grid gap-2 px-4 py-3.5" aria-label="Files">
				<h2>Files</h2>
				<ul class="grid gap-2">
					{#each content.files as file (file.source)}
						<FileRow {file} download={live.download} />
					{/each}
				</ul>
			</section>
		{/if}
	</div>
	<div class="vstack gap-3">
		<MediaPanel {live} clock={live.clock} {now} mayForce={false} />
		{#if content.object3d.items.length > 0}
			<Object3dPanel {live} clock={live.clock} {now} mayForce={false} />
		{/if}
		{#if live.mayWrite}
			<p class="text-soft">While a member has control, the room's server undoes your changes to playback.</p>
		{/if}
	</div>
</div>
