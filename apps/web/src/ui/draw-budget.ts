/** The time between two drawings at each level, in ms. At 0, animations use every frame of the display. */
const INTERVALS_MS = [0, 100, 250, 1_000];

/** Number of reports without a loss after which the page draws more again. It doubles with each attempt that fails. */
const RECOVERY_REPORTS = 15;

interface Animation {
	readonly draw: () => void;
	readonly maxIntervalMs: number;
	/** The number of the interval in which it was last drawn. */
	slot: number;
}

/** Runs animations, and slows them down while a measurement needs the main thread. */
export class DrawBudget {
	readonly #animations = new Set<Animation>();
	#frame: number | undefined;
	#level = 0;
	#cleanReports = 0;
	#neededReports = RECOVERY_REPORTS;
	#isRecovering = false;

	/** The current time between two drawings, in ms. */
	get intervalMs(): number {
		return INTERVALS_MS[this.#level]!;
	}

	/** Reports whether a measurement has lost input since the last report. */
	report(hasLost: boolean): void {
		this.#cleanReports = hasLost ? 0 : this.#cleanReports + 1;
		if (hasLost) {
			if (this.#isRecovering) this.#neededReports *= 2;
			this.#isRecovering = false;
			this.#level = Math.min(this.#level + 1, INTERVALS_MS.length - 1);
		} else if (this.#level > 0 && this.#cleanReports >= this.#neededReports) {
			this.#isRecovering = true;
			this.#cleanReports = 0;
			this.#level--;
		}
	}

	/** Returns to the full rate, because the measurement has ended. */
	reset(): void {
		this.#level = 0;
		this.#neededReports = RECOVERY_REPORTS;
		this.#isRecovering = false;
	}

	/**
	 * Calls `draw` on every frame that the budget allows. Returns a function that stops it.
	 *
	 * @param maxIntervalMs the longest time between two drawings with which the animation is still usable
	 */
	animate(draw: () => void, maxIntervalMs = Number.POSITIVE_INFINITY): () => void {
		const animation = { draw, maxIntervalMs, slot: -1 };
		this.#animations.add(animation);
		this.#frame ??= requestAnimationFrame(this.#step);
		return () => void this.#animations.delete(animation);
	}

	readonly #step = (now: number): void => {
		this.#frame = this.#animations.size > 0 ? requestAnimationFrame(this.#step) : undefined;
		for (const animation of this.#animations) {
			const intervalMs = Math.min(this.intervalMs, animation.maxIntervalMs);
			// Common slots put the drawings into the same frames, so the other frames need no style or paint.
			const slot = intervalMs === 0 ? now : Math.floor(now / intervalMs);
			if (slot === animation.slot) continue;
			animation.slot = slot;
			animation.draw();
		}
	};
}

export const drawBudget = new DrawBudget();
