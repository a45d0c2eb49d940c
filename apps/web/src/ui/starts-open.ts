import { untrack } from "svelte";
import type { Attachment } from "svelte/attachments";

/**
 * Sets the initial state of a `details` element. Svelte assigns `open={…}` again whenever a text beside it changes, which
 * would undo the user's choice.
 */
export function startsOpen(isOpen: () => boolean): Attachment<HTMLDetailsElement> {
	return (details) => {
		details.open = untrack(isOpen);
	};
}
