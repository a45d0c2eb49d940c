<script lang="ts">
import type { ListedFile } from "@sensocto/peer";
import { Attempt } from "../../api/attempt.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { saveText } from "../../ui/save-text.ts";

const { file, download }: { file: ListedFile; download: (source: string) => Promise<Blob> } = $props();

const attempt = new Attempt();
/** Another peer chooses the title, so the name always ends with the validated extension. */
const name = $derived(file.title + file.source.slice(file.source.lastIndexOf(".")));

const save = (): Promise<void> =>
	attempt.run(async () => saveText(await download(file.source), name, "application/octet-stream"));
</script>

<li class="cluster gap-2" data-testid="file">
	<span class="min-w-0 flex-1 wrap-anywhere">{name}</span>
	<button type="button" class="btn" onclick={save}>
		{attempt.isBusy ? "Loading" : "Download"}
	</button>
	<Problem class="basis-full" message={attempt.problem} />
</li>
