<script lang="ts">
import Upload from "@lucide/svelte/icons/upload";
import { Attempt } from "../../../../api/attempt.svelte.ts";
import Problem from "../../../../ui/problem.svelte";
import { linkTitle } from "./link-title.ts";
import { type Sample, uploadFile } from "./upload.ts";

interface Props {
	roomId: string;
	mayUpload: boolean;
	/** Accepted file types, in the format of the `accept` attribute. */
	accept: string;
	/** Placeholder of the link input; undefined if only files are accepted. */
	placeholder?: string;
	add: (url: string, title: string) => Promise<unknown>;
	testid: string;
	/** Offered in addition to the user's own files. */
	sample: Sample | undefined;
}

const { roomId, mayUpload, accept, placeholder, add, testid, sample }: Props = $props();

const attempt = new Attempt();
let address = $state("");
let sending = $state.raw<{ name: string; part: number; stop: AbortController }>();

const paste = () =>
	attempt.run(async () => {
		await add(address.trim(), linkTitle(address.trim()));
		address = "";
	});

function sendSelected(input: HTMLInputElement): Promise<void> {
	const files = [...(input.files ?? [])];
	// Otherwise selecting the same file again, e.g. after a failure, fires no change event.
	input.value = "";
	return attempt.run(() => send(files));
}

const sendSample = ({ create, onAdded }: Sample): Promise<void> =>
	attempt.run(async () => {
		await send([await create()]);
		onAdded?.();
	});

async function send(files: readonly File[]): Promise<void> {
	const stop = new AbortController();
	try {
		for (const file of files) {
			const { name } = file;
			const onProgress = (part: number): void => {
				sending = { name, part, stop };
			};
			onProgress(0);
			const url = await uploadFile({ roomId, file, onProgress, signal: stop.signal });
			await add(url, name.replace(/\.\w+$/, ""));
		}
	} catch (error) {
		if (!stop.signal.aborted) throw error;
	} finally {
		sending = undefined;
	}
}
</script>

<div class="cluster gap-2">
	{#if placeholder}
		<form class="cluster gap-2" onsubmit={paste}>
			<input
				class="input flex-1 min-w-0"
				type="text"
				inputmode="url"
				aria-label={placeholder}
				{placeholder}
				required
				bind:value={address}
				data-testid="address"
			>
			<button type="submit" class="btn" data-testid="add-address">Add</button>
		</form>
	{/if}
	{#if mayUpload}
		<label class="btn file">
			<Upload size={15} />
			<span>Add a file</span>
			<input
				type="file"
				class="hint"
				{accept}
				multiple
				data-testid={testid}
				onchange={(event) => sendSelected(event.currentTarget)}
			>
		</label>
		{#if sample}
			<button type="button" class="btn" onclick={() => sendSample(sample)}>Try a sample</button>
		{/if}
	{/if}
</div>
{#if sending}
	<div class="cluster gap-2 wrap-anywhere" role="status">
		<progress value={sending.part} aria-label="Uploading {sending.name}"></progress>
		<span>{sending.name}, {Math.round(sending.part * 100)} %</span>
		<button type="button" class="btn btn-sm btn-ghost touch-target" onclick={() => sending?.stop.abort()}>
			Stop
		</button>
	</div>
{/if}
<Problem message={attempt.problem} />

<style>
form {
	flex: 1 1 220px;
	flex-wrap: nowrap;
}

.file:focus-within {
	outline: 2px solid var(--accent);
	outline-offset: 2px;
}
</style>
