<script lang="ts">
import Bookmark from "@lucide/svelte/icons/bookmark";
import DialogButton from "../../../ui/dialog-button.svelte";
import type { ViewerState } from "../viewer-state.svelte.ts";
import SaveViewForm from "./save-view-form.svelte";

const { viewer, suggestedName }: { viewer: ViewerState; suggestedName: string } = $props();
</script>

<DialogButton label="Save view" icon={Bookmark} text="Save view" testid="save-view">
	{#snippet children(close)}
		<SaveViewForm {viewer} {suggestedName} {close} />
	{/snippet}
</DialogButton>
