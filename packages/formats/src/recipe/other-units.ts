import { applyRelation, decideUnit } from "@sensocto/protocol";

/** Returns whether a number in one unit cannot enter a signal with another. */
export const areIncompatible = (unit: string, stated: string): boolean =>
	decideUnit({ stated }, unit).action === "separate";

/** Converts a number from the unit that its row or cell states to its signal's, if both are known. */
export function inUnit(value: number, unit: string | null | undefined, stated: string | null): number {
	const decision = decideUnit({ stated }, unit);
	return decision.action === "convert" ? applyRelation(decision.relation, value) : value;
}
