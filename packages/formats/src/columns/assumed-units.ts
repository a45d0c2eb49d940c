import { type Phrase, phrase } from "@sensocto/protocol";
import { columnOf } from "../recipe/apply-column.ts";
import type { Recipe } from "../recipe/recipe.ts";
import type { Reading, Signal } from "../recording/recording.ts";

/** Default units of quantities that are often recorded in another unit. */
const UNCERTAIN_UNIT = /^(?:m|m\/s|km\/h|°C|hPa|kg)$/;

/** Adds a note if a file's signal is stored in an uncertain unit that neither the file nor the recipe states. */
export function noteAssumedUnit(signal: Signal, unit: string | null, reading: Reading): void {
	const stated = reading.correctionOf(signal.name)?.unit ?? signal.unit ?? reading.storedOf(signal)?.unit;
	if (unit && UNCERTAIN_UNIT.test(unit) && !(stated ?? signal.fields))
		reading.note("unit_assumed", phrase`"${signal.name}" has no unit, so ${unit} was assumed.`);
}

/** Returns a note for each of a device's signals that has an uncertain unit which its recipe does not state. */
export function assumedUnits(
	signals: readonly { field: string; unit: string | null }[],
	recipe: Recipe,
): Phrase[] {
	return signals.flatMap(({ field, unit }) =>
		unit && UNCERTAIN_UNIT.test(unit) && columnOf(recipe, field)?.unit === undefined
			? [phrase`"${field}" is assumed to be in ${unit}, unless the device states a unit.`]
			: [],
	);
}
