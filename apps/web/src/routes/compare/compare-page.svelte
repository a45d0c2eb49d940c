<script lang="ts">
import Activity from "@lucide/svelte/icons/activity";
import SynchronyDialog from "../../features/analysis/synchrony-dialog.svelte";
import PageHeader from "../../features/page-header/page-header.svelte";
import ViewActions from "../../features/viewer/view-actions.svelte";
import Viewer from "../../features/viewer/viewer.svelte";
import ViewerExport from "../../features/viewer/viewer-export.svelte";
import { ViewerState } from "../../features/viewer/viewer-state.svelte.ts";
import WallHeader from "../../features/viewer/wall-header.svelte";
import { counted } from "../../text/counted.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";

const viewer = new ViewerState();
const { axis, timeline, view } = viewer;

let isAdding = $state(false);

const sensors = $derived(view.sensors);
const title = $derived(sensors.map(({ sensor_name }) => sensor_name).join(", ") || "Signal viewer");
/** Aligned recordings have no time range in common. */
const isAligned = $derived(timeline.mode === "aligned");
</script>

{#if viewer.isWall}
	<WallHeader {title} />
{:else}
	<PageHeader
		title="Signal viewer"
		sub={sensors.length > 1 ? counted(view.shownKeys.size, "signal") : sensors[0]?.sensor_name}
		back={{ href: "/sensors", label: "All sensors" }}
	>
		{#if sensors.length > 0}
			<ViewerExport {viewer} />
		{/if}
		{#if sensors.length > 1 && !isAligned}
			<DialogButton
				label="Analyse synchrony"
				text="Analyse synchrony"
				icon={Activity}
				testid="analyse-synchrony"
			>
				{#snippet children(close)}
					<SynchronyDialog {sensors} window={axis.span()} {close} />
				{/snippet}
			</DialogButton>
		{/if}
		<ViewActions {viewer} {title} bind:isAdding />
	</PageHeader>
{/if}

<div class="px-3 phone:pb-24">
	{#if view.ids.length === 0}
		<EmptyState title="Compare signals side by side">
			Choose signals from one or more people. They share one time axis. To share the comparison, send the link
			to this page.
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
