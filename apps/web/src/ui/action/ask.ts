import { mount, unmount } from "svelte";
import QuestionDialog from "./question-dialog.svelte";

/** A request to confirm an action that cannot be undone. */
export interface Question {
	/** Names the action and its item, such as "Delete “Dew point”?". */
	readonly title: string;
	/** States what is lost. */
	readonly loss: string;
	/** Label of the button that confirms. */
	readonly action: string;
}

/**
 * Shows a question, and resolves with whether the user has confirmed it. The question belongs to the item for which it
 * was asked, so it is cancelled when `control` leaves the page or the user navigates.
 */
export function ask(question: Question, control: Element | undefined): Promise<boolean> {
	return new Promise((resolve) => {
		let isOver = false;
		const cancel = (): void => end(false);
		const watch = new MutationObserver(() => control?.isConnected === false && cancel());
		const dialog = mount(QuestionDialog, { target: document.body, props: { ...question, end } });
		watch.observe(document.body, { childList: true, subtree: true });
		addEventListener("popstate", cancel);

		function end(isConfirmed: boolean): void {
			// The dialog's `close` event follows a reply.
			if (isOver) return;
			isOver = true;
			watch.disconnect();
			removeEventListener("popstate", cancel);
			void unmount(dialog);
			resolve(isConfirmed);
		}
	});
}
