<script lang="ts">
import Trash2 from "@lucide/svelte/icons/trash-2";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { authorText } from "../../../text/author-text.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
import Problem from "../../../ui/problem.svelte";
import type { SensorNotes, ViewerNote } from "./sensor-notes.svelte.ts";

/** `note`: another person's note. */
const { notes, note }: { notes: SensorNotes; note: ViewerNote } = $props();

const attempt = new Attempt();
const annotation = $derived(notes.annotationOf(note));
const author = $derived(annotation?.author);
</script>

<DialogButton label="Delete note" icon={Trash2} testid="delete-note">
	{#snippet children(close)}
		<div class="grid gap-3">
			<h2>Delete note</h2>
			<p class="wrap-anywhere">{note.text}</p>
			{#if annotation?.sensor_id === null}
				<p>This annotation stays in its room, but permanently leaves this sensor's notes and exports.</p>
			{:else}
				<p class="wrap-anywhere">
					{author && authorText(author)}
					wrote this note. It is deleted for everyone, and cannot be restored.
				</p>
			{/if}
			<Problem message={attempt.problem} />
			<div class="modal-action mt-0">
				<button type="button" class="btn" onclick={close}>Cancel</button>
				<button type="button" class="btn btn-error" onclick={() => attempt.run(() => notes.remove(note))}>
					Delete
				</button>
			</div>
		</div>
	{/snippet}
</DialogButton>
