import { FULL_WIDTH } from "@sensocto/protocol";
import { TileDrag } from "../../../tiles/layout/tile-drag.ts";
import type { ShownView } from "../view/shown-view.svelte.ts";
import { changed, moved } from "../view/view.ts";

/** Moves and resizes the lanes of a view. A lane is named by the key of its first signal. */
export class LaneArranging {
	readonly #view: ShownView;
	/** The lane that is being dragged, and the one whose place it would take. */
	dragged = $state<string>();
	target = $state<string>();
	/** The result of the last step, for screen readers. */
	announcement = $state("");

	// Lanes differ in width, so a preview of the new order would move the target from under the pointer.
	readonly drag = new TileDrag({
		lift: (key) => (this.dragged = key),
		at: (x, y) =>
			(this.target = document.elementFromPoint(x, y)?.closest<HTMLElement>("[data-lane]")?.dataset.lane),
		over: () => {},
		end: (isDropped) => {
			const { dragged, target } = this;
			this.dragged = this.target = undefined;
			if (isDropped && dragged && target && dragged !== target) this.#move(dragged, target);
		},
	});

	constructor(view: ShownView) {
		this.#view = view;
	}

	/** Swaps a lane with the previous or the next one. */
	step(key: string, direction: 1 | -1): void {
		const target = this.#view.lanes[this.#positionOf(key) + direction]?.signals[0];
		if (target !== undefined) this.#move(key, target);
	}

	/** Makes a lane a quarter narrower or wider. */
	resize(key: string, direction: 1 | -1): void {
		const width = this.#view.lanes[this.#positionOf(key)]!.width + direction;
		if (width < 1 || width > FULL_WIDTH) return;
		this.#view.change((lanes) => changed(lanes, key, { width }));
		this.announcement = `Width ${width} of ${FULL_WIDTH}`;
	}

	#move(key: string, target: string): void {
		this.#view.change((lanes) => moved(lanes, key, target));
		this.announcement = `Position ${this.#positionOf(key) + 1} of ${this.#view.lanes.length}`;
	}

	#positionOf(key: string): number {
		return this.#view.lanes.findIndex(({ signals }) => signals.includes(key));
	}
}
