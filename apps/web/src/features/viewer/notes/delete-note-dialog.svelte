<script lang="ts">
import Trash2 from "@lucide/svelte/icons/trash-2";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { authorText } from "../../../text/author-text.ts";
import Problem from "../../../ui/problem.svelte";
import type { SensorNotes, ViewerNote } from "./sensor-notes.svelte.ts";

/** `note`: another person's note. */
const { notes, note }: { notes: SensorNotes; note: ViewerNote } = $props();

const attempt = new Attempt();
const annotation = $derived(notes.annotationOf(note));
const author = $derived(annotation?.author);

const remove = () =>
	attempt.run(() => notes.remove(note), {
		question: {
			title: `Delete “${note.text}”?`,
			loss:
				annotation?.sensor_id === null
					? "This annotation stays in its room, but permanently leaves this sensor's notes and exports."
					: `${author ? authorText(author) : ""} wrote this note. It is deleted for everyone, and cannot be restored.`,
			action: "Delete",
		},
	});
</script>

<button
	type="button"
	class="btn btn-sm btn-ghost phone:touch-square"
	aria-label="Delete note"
	data-testid="delete-note"
	onclick={remove}
>
	<Trash2 size={15} aria-hidden="true" />
</button>
<Problem message={attempt.problem} class="basis-full" />
