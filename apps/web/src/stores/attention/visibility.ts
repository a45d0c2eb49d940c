/** Debounce delay for visibility changes, in ms. */
const DEBOUNCE_MS = 300;

interface Watch {
	notify: (visible: boolean) => void;
	visible: boolean;
	/** True until the IntersectionObserver first reports this element. */
	isNew: boolean;
	timer: ReturnType<typeof setTimeout> | undefined;
}

const watches = new Map<Element, Watch>();

let scrolledAt = Number.NEGATIVE_INFINITY;
// The jump to the top of a new page does not count as scrolling.
addEventListener(
	"scroll",
	() => {
		if (scrollY > 0) scrolledAt = performance.now();
	},
	{ passive: true },
);

// One observer for all panels. A panel is visible if a tenth of it is within 50 px of the viewport.
const observer = new IntersectionObserver(
	(entries) => {
		for (const entry of entries) settle(entry.target, entry.isIntersecting);
	},
	{ threshold: 0.1, rootMargin: "50px" },
);

/** Calls back when an element becomes visible or hidden. Returns a function that stops observing. */
export function onVisibilityChange(node: Element, notify: (visible: boolean) => void): () => void {
	watches.set(node, { notify, visible: false, isNew: true, timer: undefined });
	observer.observe(node);
	return () => {
		observer.unobserve(node);
		clearTimeout(watches.get(node)?.timer);
		watches.delete(node);
	};
}

function settle(node: Element, visible: boolean): void {
	const watch = watches.get(node);
	if (watch === undefined) return;
	clearTimeout(watch.timer);
	// Skip the debounce for a new element if the page is not scrolling, so that a new view loads immediately.
	const debounceMs = watch.isNew && performance.now() - scrolledAt > DEBOUNCE_MS ? 0 : DEBOUNCE_MS;
	watch.isNew = false;
	if (watch.visible === visible) return;
	watch.timer = setTimeout(() => {
		watch.visible = visible;
		watch.notify(visible);
	}, debounceMs);
}
