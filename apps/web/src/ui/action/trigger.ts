/** The controls with which the user has started an action. */
interface Trigger {
	readonly button?: Element | undefined;
	readonly form?: HTMLFormElement;
	/** A field whose change is saved immediately. */
	readonly field?: HTMLInputElement | HTMLSelectElement;
}

/** Maximum time, in ms, and distance, in px, between the taps of a double tap. */
const DOUBLE_TAP = { ms: 300, px: 24 };

/** The last two presses, newest first. */
let presses: PointerEvent[] = [];
let isAfterAction = false;

/** Safari on a phone does not count taps in `detail`. */
function isDoubleTap(): boolean {
	const [second, first] = presses;
	return (
		second?.pointerType === "touch" &&
		first !== undefined &&
		second.timeStamp - first.timeStamp < DOUBLE_TAP.ms &&
		Math.hypot(second.clientX - first.clientX, second.clientY - first.clientY) < DOUBLE_TAP.px
	);
}

/**
 * Drops the rest of a double click whose first click has started an action. A fast action is over by then, and another
 * button may be under the pointer, such as that of the next row.
 */
export function watchDoubleClicks(): void {
	addEventListener("pointerdown", (event) => (presses = [event, ...presses.slice(0, 1)]), true);
	const filter = (event: MouseEvent): void => {
		isAfterAction &&= event.detail > 1 || (event.detail === 1 && isDoubleTap());
		if (!isAfterAction) return;
		event.preventDefault();
		event.stopImmediatePropagation();
	};
	addEventListener("click", filter, true);
}

/** Returns the controls of the event that is being handled, and prevents a form's navigation. */
export function currentTrigger(): Trigger {
	const { event } = window;
	const target = event?.target;
	if (!(target instanceof Element) || !["click", "submit", "change"].includes(event!.type)) return {};
	isAfterAction = true;
	if (event instanceof SubmitEvent) {
		event.preventDefault();
		return { form: target as HTMLFormElement, button: event.submitter ?? undefined };
	}
	if (target instanceof HTMLInputElement || target instanceof HTMLSelectElement) return { field: target };
	return { button: target.closest("button") ?? undefined };
}

/** Marks a button as busy, and returns a function that ends this. `disabled` would take away the keyboard focus. */
export function markBusy(button: Element | undefined): () => void {
	// An attribute that the component sets stays its own.
	const names = ["aria-busy", "aria-disabled"].filter((name) => !button?.hasAttribute(name));
	for (const name of names) button?.setAttribute(name, "true");
	return () => {
		for (const name of names) button?.removeAttribute(name);
	};
}

/** Returns a function that reverts the change that the user has just made to a field. */
export function restoreField(field: Trigger["field"], previous: string | undefined): () => void {
	const before =
		field instanceof HTMLInputElement && field.type === "checkbox"
			? { checked: !field.checked }
			: previous !== undefined && { value: previous };
	return () => void (field && Object.assign(field, before));
}
