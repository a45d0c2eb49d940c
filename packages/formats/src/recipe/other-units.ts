import { convertUnit, unitSymbol } from "@sensocto/protocol";
import { isScaledUnit } from "./changed-unit.ts";
import { isKnownUnit } from "./name-units.ts";

/** Units of common quantities that are not converted, and that no name ends in. */
const UNCONVERTED = new Set(
	"atm cbar mPa MPa cmH2O mmH2O inH2O yd nmi µm Bft Beaufort fc kJ cal d gal mL g/m³ mg/m³ g/kg mg/L µg/L µmol/L".split(
		" ",
	),
);

/** The words and variants of unit symbols, in the form that {@link spellingOf} compares. */
const SYMBOLS = new Map(
	`w=watt a=amp,ampere l=liter,litre,ltr lx=lux %=%rh,rh%,rh,%rf in=inch,inche,inches h=hr,hour min=minute d=day
	s=sec,second kw=kilowatt wh=watthour kwh=kilowatthour kcal=kilocalorie,calorie db=decibel eur=€,euro usd=$ ohm=ω
	gal=gallon b=byte m=meter,metre`
		.split(/\s+/)
		.flatMap((entry) => {
			const [symbol = "", words = ""] = entry.split("=");
			return words.split(",").map((word) => [word, symbol] as const);
		}),
);

/** Returns a form in which `µg/m³` equals `ug/m3`, and `Watts` equals `W`. */
function spellingOf(unit: string): string {
	const plain = unitSymbol(unit).normalize("NFKC").toLowerCase().replaceAll("μ", "u");
	const factors = plain
		.split(/\/|\bper\b/)
		.map((factor) => factor.replace(/[\s^._·-]|(?<=[a-z]{3})s *$/g, ""));
	return factors.map((factor) => SYMBOLS.get(factor) ?? factor).join("/");
}

/** Returns whether two texts are neither spellings of one unit nor convertible. */
export function areIncompatible(stated: string, stored: string): boolean {
	if (stated === stored || convertUnit(1, stated, stored) !== undefined) return false;
	return spellingOf(stated) !== spellingOf(stored);
}

/** Returns whether a text is certainly a unit, and not a device's own word for another, such as `Grad` or `beats`. */
export function isDefiniteUnit(text: string): boolean {
	const unit = text.replace("μ", "µ").replace("₂", "2").replace(/m3$/, "m³");
	const [length = "", time] = unit.split("/");
	const isSpeed = /^(?:[cm]?m|km|in|ft|yd)$/.test(length) && /^(?:s|min|h|d)$/.test(time ?? "");
	if (isScaledUnit(unit, isKnownUnit)) return true;
	return isSpeed || isKnownUnit(unit) || UNCONVERTED.has(unit) || spellingOf(unit) === "in";
}

/** Returns whether values in a stated unit do not belong in a signal that has the default unit of its type. */
export const contradictsDefault = (stated: string, typeUnit: string): boolean =>
	areIncompatible(stated, typeUnit) && isDefiniteUnit(stated);

/** Converts a number from the unit that its row or cell states to its signal's, if both are known. */
export const inUnit = (value: number, stated: string | null | undefined, stored: string | null): number =>
	!stated || !stored || stated === stored ? value : (convertUnit(value, stated, stored) ?? value);

/** Returns the name of the signal that holds a field's values in another unit. */
export const nameWithUnit = (name: string, unit: string): string => `${name} in ${unit}`;
