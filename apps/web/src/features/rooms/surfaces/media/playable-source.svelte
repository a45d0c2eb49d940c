<script lang="ts">
import { onMount, type Snippet } from "svelte";
import { Attempt } from "../../../../api/attempt.svelte.ts";
import Loading from "../../../../ui/loading.svelte";
import type { PeerAccess } from "../surface.ts";

interface Props {
	source: string;
	/** A peer must download an upload before it can play it. */
	download: PeerAccess["download"] | undefined;
	children: Snippet<[source: string]>;
}

const { source, download, children }: Props = $props();

const attempt = new Attempt();
const needsDownload = $derived(download !== undefined && source.startsWith("/"));
let file = $state.raw<Blob>();
let url = $state<string>();

const load = (): Promise<void> =>
	attempt.load(async () => {
		if (needsDownload) file = await download?.(source);
	});

onMount(load);
$effect(() => {
	if (file === undefined) return;
	const created = URL.createObjectURL(file);
	url = created;
	return () => URL.revokeObjectURL(created);
});
</script>

{#if needsDownload && url === undefined}
	<Loading problem={attempt.problem} />
	{#if attempt.problem}
		<button type="button" class="btn" onclick={load}>Try again</button>
	{/if}
{:else}
	{@render children(url ?? source)}
{/if}
