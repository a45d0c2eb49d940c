<script lang="ts">
import FileUp from "@lucide/svelte/icons/file-up";
import DialogButton from "../../../ui/dialog-button.svelte";
import ImportDialog from "./import-dialog.svelte";

let isOpen = $state(false);
let dropped = $state.raw<readonly File[]>([]);
/** Number of nested elements that a drag has entered and not yet left. Positive while the drag is over the page. */
let over = $state(0);

const hasFiles = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes("Files") === true;

function drop(event: DragEvent): void {
	over = 0;
	if (!hasFiles(event)) return;
	event.preventDefault();
	dropped = [...(event.dataTransfer?.files ?? [])];
	isOpen = true;
}

// Clear the dropped files, so that opening the dialog with the button asks for new ones.
$effect(() => {
	if (!isOpen) dropped = [];
});
</script>

<svelte:window
	ondragenter={(event) => hasFiles(event) && over++}
	ondragleave={(event) => hasFiles(event) && over > 0 && over--}
	ondragover={(event) => hasFiles(event) && event.preventDefault()}
	ondrop={drop}
/>

<DialogButton label="Import files" icon={FileUp} text="Import" testid="import" bind:isOpen>
	{#snippet children(close)}
		<ImportDialog {dropped} {close} />
	{/snippet}
</DialogButton>

{#if over > 0 && !isOpen}
	<div class="drop" aria-hidden="true">Drop files to import them</div>
{/if}

<style>
.drop {
	position: fixed;
	inset: 12px;
	z-index: 60;
	display: grid;
	place-items: center;
	border: 2px dashed var(--accent);
	border-radius: 14px;
	background: color-mix(in srgb, var(--surface-0) 85%, transparent);
	color: var(--text-0);
	font-size: 18px;
	pointer-events: none;
}
</style>
