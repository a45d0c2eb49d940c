<script lang="ts">
import Flag from "@lucide/svelte/icons/flag";
import Pencil from "@lucide/svelte/icons/pencil";
import type { ComponentProps } from "svelte";
import DialogButton from "../../../ui/dialog-button.svelte";
import NoteForm from "./note-form.svelte";

const props: Omit<ComponentProps<typeof NoteForm>, "close"> = $props();
</script>

{#snippet children(close: () => void)}
	<NoteForm {...props} {close} />
{/snippet}

{#if props.note}
	<DialogButton label="Edit note" icon={Pencil} testid="edit-note" {children} />
{:else}
	<DialogButton
		label="Add note"
		icon={Flag}
		text="Add note"
		testid="add-note"
		buttonClass="btn panel-button"
		{children}
	/>
{/if}
