<script lang="ts">
import Bookmark from "@lucide/svelte/icons/bookmark";
import Radio from "@lucide/svelte/icons/radio";
import { writeViewQuery } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import type { SavedView } from "../../api/view-api.ts";
import ShareLive from "../../features/live-links/share-live.svelte";
import PageHeader from "../../features/page-header/page-header.svelte";
import { currentContent } from "../../features/viewer/saved/current-content.ts";
import { followSavedRange, openSavedRange } from "../../features/viewer/saved/follow-saved-range.svelte.ts";
import { savedViews } from "../../features/viewer/saved/saved-views.svelte.ts";
import ViewActions from "../../features/viewer/view-actions.svelte";
import Viewer from "../../features/viewer/viewer.svelte";
import ViewerExport from "../../features/viewer/viewer-export.svelte";
import { ViewerState } from "../../features/viewer/viewer-state.svelte.ts";
import WallHeader from "../../features/viewer/wall-header.svelte";
import { router } from "../../stores/navigation/router.svelte.ts";
import { word } from "../../text/word.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import ViewSettings from "./view-settings.svelte";

interface Props {
	saved: SavedView;
	onsaved: (view: SavedView) => void;
}

/** A saved view in the viewer. The URL's query has only the unsaved changes. */
const { saved, onsaved }: Props = $props();

const viewer = new ViewerState(undefined, () => saved);
const { timeline, view } = viewer;
followSavedRange(() => saved);
const attempt = new Attempt();

let isAdding = $state(false);

const hasChanges = $derived.by(() => {
	if (!timeline.isReady) return false;
	const { lanes, ...range } = currentContent(viewer);
	// Recordings are never live, so they have a range even if the view has none.
	const shown = { ...(timeline.isRecorded && saved.at === undefined ? saved : range), lanes };
	// Without a saved window, the viewer has chosen one.
	const window_ms = saved.window_ms === null && !router.query.has("window") ? null : shown.window_ms;
	return String(writeViewQuery({ ...shown, window_ms })) !== String(writeViewQuery(saved));
});

function saveChanges(): Promise<void> {
	return attempt.run(async () => {
		onsaved(
			await savedViews.replace(saved.id, { ...currentContent(viewer), name: saved.name, wall: saved.wall }),
		);
		router.setQuery({ lanes: null });
	});
}

/** A live link needs a window, which the viewer has chosen if the view has none. */
async function saveWindow(): Promise<void> {
	if (saved.window_ms === null)
		onsaved(await savedViews.replace(saved.id, { ...saved, window_ms: Math.round(viewer.axis.windowMs) }));
}

function discard(): void {
	attempt.clear();
	router.addEntry();
	router.setQuery({ lanes: null });
	openSavedRange();
}
</script>

{#if viewer.isWall}
	<WallHeader title={saved.name} />
{:else}
	<PageHeader title={saved.name} back={{ href: "/", label: word("Home") }}>
		{#snippet beside()}
			{#if hasChanges}
				<button type="button" class="btn btn-sm btn-primary" onclick={saveChanges}>Save changes</button>
			{/if}
		{/snippet}
		{#if hasChanges}
			<button type="button" class="btn btn-sm" onclick={discard}>Discard changes</button>
		{/if}
		{#if view.sensors.length > 0}
			<ViewerExport {viewer} />
		{/if}
		<ViewActions {viewer} title={saved.name} bind:isAdding />
		<DialogButton label="Share live" text="Share live" icon={Radio} testid="share-live">
			{#snippet children(close)}
				<ShareLive
					view={{ ...saved, window_ms: saved.window_ms ?? Math.round(viewer.axis.windowMs) }}
					hasUnsavedChanges={hasChanges}
					prepare={saveWindow}
					{close}
				/>
			{/snippet}
		</DialogButton>
		<DialogButton label="Manage view" text="Manage" icon={Bookmark} testid="manage-view">
			{#snippet children(close)}
				<ViewSettings {viewer} {saved} {onsaved} {close} />
			{/snippet}
		</DialogButton>
	</PageHeader>
{/if}

<div class="px-3 phone:pb-24">
	<Problem message={attempt.problem} class="py-2" />
	{#if view.ids.length === 0}
		<EmptyState title="This view has no signals">
			{#snippet actions()}
				<button type="button" class="btn btn-primary" onclick={() => (isAdding = true)}>
					Choose signals
				</button>
			{/snippet}
		</EmptyState>
	{:else if timeline.isReady}
		<Viewer {viewer} />
	{:else}
		<Loading class="py-3">Loading sensors …</Loading>
	{/if}
</div>
