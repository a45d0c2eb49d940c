import { BoundedMap } from "../bounded-map.ts";
import { plainUnit, UNITS, type Unit } from "./unit-table.ts";

/** Linear conversion between two units: value × `scale` + `offset`. */
export interface UnitRelation {
	readonly scale: number;
	readonly offset: number;
}

/** Digits kept in a converted value. Further digits are rounding noise. */
const DIGITS = 12;

const SAME: UnitRelation = { scale: 1, offset: 0 };

/** A unit with a decimal factor, such as `0.1°C` or `1/10 mm`. */
const SCALED = /^(?:(0\.0*1|10+)|1\/(10+)) ?([^\d\s].*)$/;

/** Length above which a text is no unit. */
const MAX_LENGTH = 64;

const PARSED = new BoundedMap<string, readonly Unit[]>(2_000);

/** Returns the meanings of a unit's text. An unknown unit has none. */
function meaningsOf(text: string): readonly Unit[] {
	if (text.length > MAX_LENGTH) return [];
	let units = PARSED.get(text);
	if (units === undefined) {
		const plain = plainUnit(text);
		units = listed(plain) ?? multiple(plain) ?? quotient(plain);
		PARSED.set(text, units);
	}
	return units;
}

const listed = (text: string): Unit[] | undefined =>
	UNITS.bySpelling.get(text) ?? UNITS.byWord.get(text.toLowerCase());

function multiple(text: string): Unit[] | undefined {
	const [, multiplier = 1, divisor = 1, base = ""] = SCALED.exec(text) ?? [];
	const factor = Number(multiplier) / Number(divisor);
	return listed(base)?.map((unit) => ({ ...unit, symbol: text, scale: unit.scale * factor }));
}

function quotient(text: string): Unit[] {
	const [above, below, further] = text.split(/ ?\/ ?| per /).map((part) => listed(part) ?? []);
	if (above === undefined || below === undefined || further !== undefined) return [];
	return above.flatMap((a) =>
		below.map((b) => ({
			symbol: `${a.symbol}/${b.symbol}`,
			quantity: `${a.quantity}/${b.quantity}`,
			scale: a.scale / b.scale,
			offset: 0,
		})),
	);
}

/**
 * Returns the conversion from `from` to `to`, accepting any known spelling of the units.
 *
 * Returns `"different"` if they measure different quantities (°C and hPa), and undefined if either unit is unknown.
 */
export function relateUnits(from: string, to: string): UnitRelation | "different" | undefined {
	if (from === to) return SAME;
	const [sources, targets] = [meaningsOf(from), meaningsOf(to)];
	for (const a of sources) {
		const b = targets.find(({ quantity }) => quantity === a.quantity);
		if (b === undefined) continue;
		const scale = a.scale / b.scale;
		// The scales of quotients such as mg/L and g/m³ can differ by rounding alone.
		const isSame = Math.abs(scale - 1) < 1e-14 && a.offset === b.offset;
		return isSame ? SAME : { scale, offset: (a.offset - b.offset) / b.scale };
	}
	if (sources.length > 0 && targets.length > 0) return "different";
	return plainUnit(from) === plainUnit(to) ? SAME : undefined;
}

/** Returns whether two texts denote the same unit. */
export const isSameUnit = (a: string, b: string): boolean => relateUnits(a, b) === SAME;

/** Applies a relation that {@link relateUnits} found. */
export function applyRelation({ offset, scale }: UnitRelation, value: number): number {
	if (scale === 1 && offset === 0) return value;
	return Number.isFinite(value) ? Number((value * scale + offset).toPrecision(DIGITS)) : value;
}

/** Converts a value between units, e.g. `convertUnit(75, "F", "°C")`. Returns undefined if they are not convertible. */
export function convertUnit(value: number, from: string, to: string): number | undefined {
	const relation = relateUnits(from, to);
	return typeof relation === "object" ? applyRelation(relation, value) : undefined;
}

/** Returns a unit's display symbol, e.g. `°F` for `fahrenheit`, or the input if the unit is unknown. */
export function unitSymbol(text: string): string {
	return meaningsOf(text)[0]?.symbol ?? text;
}

/** Returns whether the string is a known unit, or a quotient of two. */
export function isUnit(text: string): boolean {
	return meaningsOf(text).length > 0;
}
