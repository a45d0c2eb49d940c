import type { LeaseKind } from "@sensocto/protocol";
import type { Attachment } from "svelte/attachments";
import { session } from "../session.svelte.ts";
import { AttentionGesture } from "./attention-gesture.ts";
import { AttentionTracker } from "./attention-tracker.ts";
import { onVisibilityChange } from "./visibility.ts";

const tracker = new AttentionTracker(
	(change) => session.viewer.attention(change),
	(flush) => queueMicrotask(flush),
);

/** Number of sounds that play live signals. While there is one, a hidden tab counts as visible. */
let listening = 0;

const reportHidden = (): void => tracker.setHidden(document.hidden && listening === 0);
document.addEventListener("visibilitychange", reportHidden);
// A tab that opens in the background reports itself as hidden before it subscribes to anything.
if (document.hidden) reportHidden();

/** Keeps samples arriving while the tab is hidden, for a sound that plays them. Returns a release function. */
export function listenWhileHidden(): () => void {
	const count = (change: number): void => {
		listening += change;
		if (document.hidden) reportHidden();
	};
	count(1);
	return () => count(-1);
}

/** The signal that a panel shows, and its visibility callback. */
export interface AttentionOptions {
	sensorId: string;
	/** If omitted, all attributes. */
	attributeId?: string;
	/** Called, debounced, when the panel enters or leaves the viewport. */
	onVisible?: (visible: boolean) => void;
}

/** Svelte attachment that reports to the server when the user views, hovers over or focuses a panel's signal. */
export function attend(options: AttentionOptions): Attachment<HTMLElement> {
	return (node) => {
		const { sensorId, attributeId = "*", onVisible } = options;
		const held = new Map<LeaseKind, () => void>();
		const hold = (kind: LeaseKind, on: boolean): void => {
			if (on && !held.has(kind)) held.set(kind, tracker.hold(sensorId, attributeId, kind));
			if (on) return;
			held.get(kind)?.();
			held.delete(kind);
		};
		const gesture = new AttentionGesture(hold);
		const stopObserving = onVisibilityChange(node, (visible) => {
			hold("view", visible);
			if (!visible) gesture.unseen();
			onVisible?.(visible);
		});
		const stopGestures = listen(node, gesture);
		return () => {
			stopGestures();
			stopObserving();
			for (const release of held.values()) release();
		};
	};
}

function listen(node: HTMLElement, gesture: AttentionGesture): () => void {
	const listeners = new AbortController();
	const on = <E extends Event>(target: EventTarget, event: string, handle: (event: E) => void): void =>
		target.addEventListener(event, handle as (event: Event) => void, {
			signal: listeners.signal,
			passive: true,
		});
	const isInside = (target: EventTarget | null): boolean => target instanceof Node && node.contains(target);
	on<PointerEvent>(node, "pointerenter", ({ pointerType }) => gesture.over(true, pointerType));
	on<PointerEvent>(node, "pointerleave", ({ pointerType }) => gesture.over(false, pointerType));
	on(document, "pointerdown", ({ target }) => gesture.pressed(isInside(target)));
	on(document, "focusin", ({ target }) => gesture.focused(isInside(target)));
	on<FocusEvent>(node, "focusout", ({ relatedTarget }) => {
		// No element has the keyboard focus now. A tap on the panel also causes this event, so `blurred` clears only the
		// keyboard focus and keeps the attention that the tap set.
		if (relatedTarget === null) gesture.blurred();
	});
	return () => listeners.abort();
}

/**
 * Reports `focus` attention for one attribute of a sensor or for all, e.g. while its page is open. Returns a release
 * function.
 */
export function dwell(sensorId: string, attributeId = "*"): () => void {
	return tracker.hold(sensorId, attributeId, "focus");
}

/** Sets the highest attention level for a sensor, even while the tab is hidden. Returns a release function. */
export function pin(sensorId: string): () => void {
	return tracker.hold(sensorId, "*", "pin");
}
