/** What a signal should keep to. */
export interface Bounds {
	readonly above: number | null;
	readonly below: number | null;
	/** An alarm ends once the value is back inside by this much. */
	readonly margin: number;
}

/** Share of a bound that its margin is where nobody chose one. */
const USUAL_MARGIN = 0.02;

/** It takes at most this share of the room between two bounds, which is small for a body temperature or air pressure. */
const MAX_SHARE_BETWEEN = 0.1;

/** The margin of bounds for which nobody chose one. */
export function usualMargin({ above, below }: Pick<Bounds, "above" | "below">): number {
	if (above === null || below === null) return USUAL_MARGIN * Math.abs(above ?? below ?? 0);
	const ofBound = USUAL_MARGIN * Math.min(Math.abs(above), Math.abs(below));
	return Math.min(ofBound, MAX_SHARE_BETWEEN * Math.abs(above - below));
}

/** Whether an alarm begins with a value, or goes on with it. */
export function isBeyond({ above, below, margin }: Bounds, value: number, wasBeyond: boolean): boolean {
	const inside = wasBeyond ? margin : 0;
	return (above !== null && value > above - inside) || (below !== null && value < below + inside);
}

/** Whether a signal can be inside the bounds again once it was beyond: there has to be room between them. */
export function isPossible({ above, below, margin }: Bounds): boolean {
	return above === null || below === null || above - below > 2 * margin;
}
