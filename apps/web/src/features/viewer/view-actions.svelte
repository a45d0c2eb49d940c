<script lang="ts">
import Ellipsis from "@lucide/svelte/icons/ellipsis";
import { clockHref } from "../../stores/clock/clock-url.svelte.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import CleanEeg from "./filter/clean-eeg.svelte";
import AddSignals from "./menu/add-signals.svelte";
import ViewMenu from "./menu/view-menu.svelte";
import SaveView from "./saved/save-view.svelte";
import type { ViewerState } from "./viewer-state.svelte.ts";

interface Props {
	viewer: ViewerState;
	title: string;
	/** Whether the dialog that adds signals is open. */
	isAdding?: boolean;
}

let { viewer, title, isAdding = $bindable(false) }: Props = $props();
</script>

<CleanEeg {viewer} class="btn btn-sm phone:hidden" />
<AddSignals view={viewer.view} bind:isOpen={isAdding} />
{#if viewer.view.lanes.length > 0}
	{#if viewer.view.saved === undefined}
		<SaveView {viewer} suggestedName={title} />
	{/if}
	<DialogButton label="More actions for this view" icon={Ellipsis} testid="view-menu">
		{#snippet children(close)}
			<ViewMenu {viewer} {title} href={clockHref()} {close} />
		{/snippet}
	</DialogButton>
{/if}
