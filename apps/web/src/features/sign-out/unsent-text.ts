import { outbox } from "../outbox/outbox.svelte.ts";
import { leftOver } from "./send-waiting.svelte.ts";

/** Returns the warning that signing out deletes the data that the server does not have yet. Empty if there is none. */
export function unsentText(): string {
	const { annotations, plan, samples } = leftOver;
	const texts = [
		practiceText(),
		samples ? "Some samples on this device have not been sent, and will be deleted." : "",
		annotations ? "Some annotations on this device have not been sent, and will be deleted." : "",
		plan ? "A change of your practice plan has not been sent, and will be deleted." : "",
	];
	return texts.filter(Boolean).join(" ");
}

function practiceText(): string {
	const count = outbox.unsent.length;
	if (count === 0) return "";
	return count === 1
		? "1 practice on this device has not been sent, and will be deleted."
		: `${count} practices on this device have not been sent, and will be deleted.`;
}
