<script lang="ts">
import WallHeader from "../../features/viewer/wall-header.svelte";
import { language } from "../../stores/account/language.svelte.ts";
import { pageReader } from "../../stores/account/page-reader.ts";
import { theme } from "../../stores/account/theme.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { setReader } from "../../text/reader.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import { LinkConnection } from "./link-connection.svelte.ts";
import LinkedViewer from "./linked-viewer.svelte";

setReader(pageReader);
const link = new LinkConnection(location.hash.slice(1));
const { problem, signals } = $derived(link);

// Runs before rendering, because canvases read their colours from the document.
$effect.pre(() => {
	document.documentElement.dataset.theme = theme.resolved;
	document.documentElement.lang = language.locale;
});
</script>

<svelte:window onhashchange={() => location.reload()} />

<main>
	<WallHeader title={signals?.view.name ?? "Live link"}>
		<p class="text-warn" role="status">
			{#if session.announced}
				No connection. Reconnecting …
			{:else if problem === "busy"}
				The server is busy. Trying again …
			{:else if signals && signals.suspended > 0 && signals.view.lanes.length > 0}
				Some signals are paused.
			{/if}
		</p>
	</WallHeader>
	<div class="px-3">
		{#if problem === "invalid"}
			<EmptyState title="This link does not work">
				It has expired, was revoked or is incomplete. Ask its sender for a new one.
			</EmptyState>
		{:else if signals === undefined}
			<Loading class="py-3" />
		{:else if signals.view.lanes.length === 0}
			<EmptyState title="No signals are shared at the moment">
				They appear here when their owner shares them again.
			</EmptyState>
		{:else}
			{#key signals}
				<LinkedViewer view={signals.view} sourcesVersion={link.sourcesVersion} />
			{/key}
		{/if}
	</div>
</main>
