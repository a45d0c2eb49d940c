import { columnOf, type Recipe } from "@sensocto/formats";
import {
	type AttributeSummary,
	combineScales,
	convertUnit,
	invertScale,
	isIdentityScale,
	readAttributeName,
	type Scale,
	typeOfAttribute,
} from "@sensocto/protocol";
import type { SignalConversion } from "../thresholds/rescaled-limits.ts";

const UNCHANGED: Scale = { factor: 1, offset: 0 };

/** A change of a sensor's recipe. */
export interface RecipeChange {
	readonly before: Recipe;
	readonly after: Recipe;
	/** The sensor's attributes as readers get them, before and after the change. */
	readonly attributes: readonly AttributeSummary[];
	readonly unitAfter: (attribute: AttributeSummary) => string | null;
}

/**
 * Returns the signals whose numbers or unit a change of a recipe gives another meaning, each with the scale that turns an
 * old number into the one that the new recipe would have stored. Naming the unit of a signal that had none changes nothing.
 */
export function recipeConversions({
	after,
	attributes,
	before,
	unitAfter,
}: RecipeChange): SignalConversion[] {
	const conversions = new Map<string, SignalConversion>();
	for (const field of Object.keys({ ...before.columns, ...after.columns })) {
		const attributeId = readAttributeName(field)?.id;
		const attribute = attributes.find(({ attribute_id }) => attribute_id === attributeId);
		if (attribute === undefined || typeOfAttribute(attribute).shape === "structured") continue;
		const [oldUnit, unit] = [attribute.unit, unitAfter(attribute)];
		const [old, next] = [storedScale(before, field, oldUnit), storedScale(after, field, unit)];
		// A factor of 0 has no inverse, so its limits can only be confirmed.
		const isInvertible = old.factor !== 0 && next.factor !== 0;
		const scale = isInvertible ? combineScales(invertScale(old), next) : UNCHANGED;
		const isRescaled = isInvertible ? !isIdentityScale(scale) : old.factor !== next.factor;
		const isRelabelled = oldUnit !== null && unit !== oldUnit && convertUnit(1, oldUnit, unit ?? "") !== 1;
		if (isRescaled || isRelabelled)
			conversions.set(attribute.attribute_id, {
				...scale,
				attributeId: attribute.attribute_id,
				oldUnit,
				unit,
			});
	}
	return [...conversions.values()];
}

/** Returns the scale from a device's number to the stored one: the column's own, and then that to the signal's unit. */
function storedScale(recipe: Recipe, field: string, signalUnit: string | null): Scale {
	const { factor = 1, offset = 0, unit } = columnOf(recipe, field) ?? {};
	// A wide span keeps the rounding of the converted values out of the factor.
	const span = 1e6;
	const [zero, far] = [0, span].map((value) => convertUnit(value, unit ?? "", signalUnit ?? ""));
	if (zero === undefined || far === undefined) return { factor, offset };
	return combineScales({ factor, offset }, { factor: (far - zero) / span, offset: zero });
}
