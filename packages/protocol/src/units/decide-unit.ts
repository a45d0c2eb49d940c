import { isSameUnit, relateUnits, type UnitRelation, unitSymbol } from "./convert-unit.ts";

/** The units that a signal has been given. */
export interface SignalUnits {
	/** The first unit that its sender stated. Null if there was none. */
	readonly stated: string | null;
	/** The unit that its owner has chosen, which replaces `stated` as the label of the samples. */
	readonly chosen?: string | null | undefined;
	/** The unit that its recipe gives to numbers without one. */
	readonly inRecipe?: string | null | undefined;
}

/** What happens to a number on its way into a signal. */
export type UnitDecision =
	| { readonly action: "store" }
	/** The number is stored, and the signal gets its first unit. */
	| { readonly action: "label"; readonly unit: string }
	| { readonly action: "convert"; readonly relation: UnitRelation }
	/** The number belongs in a further signal with this unit; see {@link nameWithUnit}. */
	| { readonly action: "separate"; readonly unit: string };

const STORE: UnitDecision = { action: "store" };

/**
 * Decides how a number in `unit` enters a signal. Every transport and file format uses this function.
 *
 * 1. A number is converted only between two units that were stated or chosen. Its size never matters.
 * 2. A sender never relabels samples that have a unit.
 *
 * @example
 * decideUnit({ stated: "L" }, "m³"); // converts, by a scale of 1 000
 * decideUnit({ stated: "L" }, "gal"); // separates
 */
export function decideUnit(
	{ chosen, inRecipe, stated }: SignalUnits,
	unit: string | null | undefined,
): UnitDecision {
	if (!unit) return STORE;
	const label = chosen || stated;
	if (!label) return { action: "label", unit: unitSymbol(unit) };
	if (isSameUnit(unit, label)) return STORE;
	// The owner has corrected this very unit. A recipe's unit, in contrast, describes only numbers without one.
	if (stated && isSameUnit(unit, stated) && inRecipe !== label) return STORE;
	const relation = relateUnits(unit, label);
	if (typeof relation === "object") return { action: "convert", relation };
	return { action: "separate", unit: unitSymbol(unit) };
}

/** Returns the name of the signal that holds a field's values in another unit. */
export const nameWithUnit = (name: string, unit: string): string => `${name} in ${unit}`;
