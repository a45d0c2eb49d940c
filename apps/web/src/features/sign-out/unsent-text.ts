import { outbox } from "../outbox/outbox.svelte.ts";

/** Returns the warning that signing out deletes the practice that the server does not have yet. Empty if there is none. */
export function unsentText(): string {
	const count = outbox.unsent.length;
	if (count === 0) return "";
	return count === 1
		? "1 practice on this device has not been sent, and will be deleted."
		: `${count} practices on this device have not been sent, and will be deleted.`;
}
