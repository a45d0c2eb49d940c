import { phrase } from "@sensocto/protocol";
import { FormulaError } from "./formula-error.ts";
import type { Node } from "./language/graph.ts";
import { FORMULA_LIMITS } from "./limits.ts";

export type WindowNode = Node & { readonly kind: "window" };

/**
 * Checks the number of samples in each window, and in all of them together.
 *
 * @throws FormulaError that points at the first window beyond a limit
 */
export function checkWindowSizes(
	windows: Iterable<WindowNode>,
	sizeOf: (window: WindowNode) => number,
): void {
	const { fullWindows, lookBackSamples, medianSamples } = FORMULA_LIMITS;
	let total = 0;
	for (const window of windows) {
		const limit = typeof window.measure === "object" ? medianSamples : lookBackSamples;
		const share = sizeOf(window) / limit;
		if (share > 1)
			throw new FormulaError(
				phrase`This window contains more than ${limit} samples. Shorten it.`,
				window.span,
			);
		total += share;
		if (total > fullWindows)
			throw new FormulaError(
				phrase`The windows of this formula contain too many samples together. Use fewer or shorter ones.`,
				window.span,
			);
	}
}
