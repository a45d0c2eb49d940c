<script lang="ts">
import Paperclip from "@lucide/svelte/icons/paperclip";
import type { ComponentProps } from "svelte";
import DialogButton from "../../../ui/dialog-button.svelte";
import AttachForm from "./attach-form.svelte";

const props: Omit<ComponentProps<typeof AttachForm>, "close"> = $props();
</script>

<div>
	<DialogButton label="Attach my signals" icon={Paperclip} text="Attach my signals" testid="attach">
		{#snippet children(close)}
			<AttachForm {...props} {close} />
		{/snippet}
	</DialogButton>
</div>

<style>
div > :global(.btn) {
	min-height: var(--touch);
	font-size: 14px;
}

/* The icon alone does not explain the action, so phones keep the label. */
div > :global(.btn.btn-sm span) {
	display: inline;
}
</style>
