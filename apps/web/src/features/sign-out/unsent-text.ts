import { outbox } from "../outbox/outbox.svelte.ts";
import { leftOver } from "./send-waiting.svelte.ts";

/** Returns the warning that signing out deletes the practice and samples that the server does not have yet. Empty if there are none. */
export function unsentText(): string {
	const samples = leftOver.hasSamples
		? "Some samples on this device have not been sent, and will be deleted."
		: "";
	return [practiceText(), samples].join(" ").trim();
}

function practiceText(): string {
	const count = outbox.unsent.length;
	if (count === 0) return "";
	return count === 1
		? "1 practice on this device has not been sent, and will be deleted."
		: `${count} practices on this device have not been sent, and will be deleted.`;
}
