import { relateUnits, type UnitRelation, unitSymbol } from "@sensocto/protocol";
import { reader } from "./reader.ts";

/** A signal's display conversion: value × `scale` + `offset`, in `unit`. */
export interface ShownUnit extends UnitRelation {
	readonly unit: string;
}

/** Units to convert for each unit system, and their replacements. Other units are displayed unchanged. */
const REPLACEMENT_UNITS: Readonly<Record<"metric" | "us", Readonly<Record<string, string>>>> = {
	metric: { ft: "m", mi: "km", lb: "kg", mph: "km/h", "ft/s": "m/s" },
	us: { m: "ft", km: "mi", kg: "lb", "km/h": "mph", "m/s": "mph" },
};

const TEMPERATURES: readonly string[] = ["°C", "°F"];

/**
 * Returns the display conversion for a unit in any spelling, e.g. °C to °F or kg to lb.
 *
 * @param defaultUnit the customary unit for this value, if it differs, e.g. km/h instead of m/s for speeds on a map
 */
export function shownUnit(unit: string, defaultUnit = unit): ShownUnit {
	const { system, temperature } = reader();
	const symbol = unitSymbol(defaultUnit);
	const shown = TEMPERATURES.includes(symbol)
		? temperature
		: (REPLACEMENT_UNITS[system][symbol] ?? defaultUnit);
	const relation = relateUnits(unit, shown);
	return typeof relation === "object" ? { ...relation, unit: shown } : { scale: 1, offset: 0, unit };
}

/** Converts a value to its display unit. */
export function toShown({ offset, scale }: UnitRelation, value: number): number {
	return value * scale + offset;
}

/**
 * Converts an entered limit from the display unit to the signal's unit, rounding off float errors: 212 °F is exactly
 * 100 °C.
 */
export function fromTyped({ offset, scale }: UnitRelation, value: number): number {
	return Number(((value - offset) / scale).toPrecision(12));
}

/** Converts the result of {@link fromTyped} back to the value that was entered. */
export function asTyped(shown: UnitRelation, limit: number): number {
	const value = toShown(shown, limit);
	// Round to 9 decimals: near 0 °F, adding the offset leaves only floating-point error, which `toPrecision` would keep.
	// `|| 0` avoids -0.
	const still = shown.offset === 0 ? value : Number(value.toFixed(9)) || 0;
	return Number(still.toPrecision(9));
}
