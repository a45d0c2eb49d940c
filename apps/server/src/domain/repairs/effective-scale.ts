import type { RecipeColumn } from "@sensocto/formats";
import { combineScales, convertUnit, invertScale, isIdentityScale, type Scale } from "@sensocto/protocol";
import type { SignalConversion } from "../thresholds/rescaled-limits.ts";

const UNCHANGED: Scale = { factor: 1, offset: 0 };

/** A linear change of numbers, and the unit of its results. */
export interface SignalScale extends Scale {
	readonly unit: string | null;
}

/** The settings that lie between a device's number and a signal's value, in the order in which they apply. */
export interface ScaleSettings {
	readonly mapping: SignalScale | undefined;
	/** The column of the sensor's recipe, with the parts that it inherits. */
	readonly column: RecipeColumn | undefined;
	readonly storedUnit: string | null;
	/** The owner's unit, or else the stored one. */
	readonly shownUnit: string | null;
}

/** Returns the scale from a device's number to the stored one, and the unit that readers get. */
export function effectiveScale({ column = {}, mapping, shownUnit, storedUnit }: ScaleSettings): SignalScale {
	const own = { factor: column.factor ?? 1, offset: column.offset ?? 0 };
	const scale = combineScales(mapping ?? UNCHANGED, own);
	const replacesUnit = column.unit === null || !isIdentityScale(own);
	const unit = (replacesUnit ? column.unit : (mapping?.unit ?? column.unit)) ?? "";
	// The owner has only corrected the label of these numbers.
	const isRelabelled = column.unit !== shownUnit && convertUnit(1, unit, storedUnit ?? "") === 1;
	const toShown = isRelabelled ? UNCHANGED : unitScale(unit, shownUnit ?? "");
	return { ...combineScales(scale, toShown), unit: shownUnit };
}

/**
 * Returns the conversion that turns an old value into the one that the new scale would have stored, or null if the values
 * keep their meaning. Naming the unit of a signal that had none changes nothing.
 */
export function conversionBetween(
	before: SignalScale,
	after: SignalScale,
): Omit<SignalConversion, "attributeId" | "sensorId"> | null {
	// A factor of 0 has no inverse, so its limits can only be confirmed.
	const isInvertible = before.factor !== 0 && after.factor !== 0;
	const scale = isInvertible ? combineScales(invertScale(before), after) : UNCHANGED;
	const isRescaled = isInvertible ? !isIdentityScale(scale) : before.factor !== after.factor;
	const isRelabelled =
		before.unit !== null && after.unit !== before.unit && convertUnit(1, before.unit, after.unit ?? "") !== 1;
	return isRescaled || isRelabelled ? { ...scale, oldUnit: before.unit, unit: after.unit } : null;
}

function unitScale(from: string, to: string): Scale {
	// A wide span keeps the rounding of the converted values out of the factor.
	const span = 1e6;
	const [zero, far] = [0, span].map((value) => convertUnit(value, from, to));
	return zero === undefined || far === undefined ? UNCHANGED : { factor: (far - zero) / span, offset: zero };
}
