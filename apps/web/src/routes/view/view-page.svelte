<script lang="ts">
import { ApiError } from "../../api/api-error.ts";
import { viewApi } from "../../api/view-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { changes } from "../../stores/changes.svelte.ts";
import { Current } from "../../stores/current.svelte.ts";
import { word } from "../../text/word.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import type { PageProps } from "../pages.ts";
import SavedViewer from "./saved-viewer.svelte";

const { params }: PageProps = $props();

const id = $derived(params.id ?? "");
const current = new Current(() => {
	changes.views.of([id]);
	return viewApi.show(id);
});
// It is assigned the response to a change, which arrives before the reload.
let saved = $derived(current.value);
const error = $derived(current.error === undefined ? undefined : ApiError.from(current.error));
const isMissing = $derived(error?.code === "view_not_found" || error?.code === "invalid_request");
</script>

{#if saved?.id === id && !isMissing}
	{#key id}
		<SavedViewer {saved} onsaved={(view) => (saved = view)} />
	{/key}
{:else}
	<PageHeader title="Saved view" back={{ href: "/", label: word("Home") }} />
	{#if isMissing}
		<EmptyState title="This view is unavailable">
			It was deleted, or it belongs to someone else. Its owner can share it with a live link or in a room.
			{#snippet actions()}
				<a class="btn btn-primary" href="/views/new">New dashboard</a>
			{/snippet}
		</EmptyState>
	{:else}
		<Loading class="page" problem={error?.message} />
	{/if}
{/if}
