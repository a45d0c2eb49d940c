import { tick, untrack } from "svelte";
import { ask, type Question } from "../ui/action/ask.ts";
import { showFieldProblems } from "../ui/action/field-problems.ts";
import { currentTrigger, markBusy, restoreField } from "../ui/action/trigger.ts";
import { ApiError } from "./api-error.ts";

/** Options of {@link Attempt.run}. */
export interface ActionOptions {
	/** Asked first, for an action that cannot be undone. */
	readonly question?: Question | undefined;
	/** Offered after the action. `text` reports what has happened, and `work` reverts it. */
	readonly undo?: { readonly text: string; readonly work: () => Promise<unknown> };
	/** The value that a changed field shows again if the action fails or is cancelled. A checkbox needs none. */
	readonly previous?: string | undefined;
}

/** Runs the actions and reads of a component, and stores their outcome for display. */
export class Attempt {
	#actionProblem = $state("");
	#readProblem = $state("");
	#runningCount = $state(0);
	#undo = $state.raw<ActionOptions["undo"]>();
	/** The buttons and forms whose actions are running. */
	readonly #busy = new Set<Element>();

	/** User-facing error message of the last action or read; empty if both succeeded. */
	get problem(): string {
		return this.#actionProblem || this.#readProblem;
	}

	/** Whether an action is running. */
	get isBusy(): boolean {
		return this.#runningCount > 0;
	}

	/** The offer to undo the last action, for `UndoOffer`. */
	get undo(): { text: string; run: () => Promise<void> } | undefined {
		const undo = this.#undo;
		return undo && { text: undo.text, run: () => this.run(undo.work) };
	}

	clear(): void {
		this.#actionProblem = this.#readProblem = "";
	}

	/** Runs work that the user has not triggered, such as a read. Calls may overlap, and keep an action's error. */
	async load(read: () => Promise<unknown>): Promise<void> {
		this.#readProblem = "";
		try {
			await read();
		} catch (error) {
			this.#readProblem = ApiError.from(error).message;
		}
	}

	/**
	 * Runs a user's action. Call it in the event handler, before any `await`, because the current event identifies the
	 * control. A button or form ignores a repeat until its action ends. An invalid value is reported below the form's
	 * field whose `name` is the request's field.
	 */
	async run(work: () => Promise<unknown>, { question, undo, previous }: ActionOptions = {}): Promise<void> {
		const { button, field, form } = currentTrigger();
		const control = form ?? button;
		if (control && this.#busy.has(control)) return;
		const restore = restoreField(field, previous);
		if (question && !(await ask(question, control ?? field))) return restore();

		this.clear();
		if (control) this.#busy.add(control);
		untrack(() => this.#runningCount++);
		const markIdle = markBusy(button);
		try {
			await work();
			this.#undo = undo;
		} catch (thrown) {
			restore();
			const { fields, message } = ApiError.from(thrown);
			if (!showFieldProblems(form, fields)) void this.#report(message);
			// The browser can reject the next submission before this method runs, so an edit removes the error.
			form?.addEventListener("input", () => (this.#actionProblem = ""), { once: true });
		} finally {
			if (control) this.#busy.delete(control);
			this.#runningCount--;
			markIdle();
		}
	}

	/** Shows an error, which may lie outside the screen or behind a sticky button. */
	async #report(message: string): Promise<void> {
		this.#actionProblem = message;
		await tick();
		[...document.querySelectorAll("[role=alert]")]
			.findLast(({ textContent }) => textContent.trim() === message)
			?.scrollIntoView({ block: "nearest" });
	}
}
