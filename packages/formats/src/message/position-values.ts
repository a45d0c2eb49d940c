import { isUnit, type JsonRecord } from "@sensocto/protocol";
import { MAX_DEGREES } from "../recipe/coordinates.ts";
import { isNumeric, numberIn } from "../recipe/field-values.ts";
import { roleOf } from "../recipe/names.ts";
import { type StatedUnit, unitAmong, unitsIn } from "../recipe/stated-units.ts";

/** The members of a position that are not coordinates, each with the word for its quantity. */
const MEASURES: readonly (readonly [keys: RegExp, quantity: string])[] = [
	[/^(?:alt|altitude|ele)$/, "altitude"],
	[/^accuracy$/, "distance"],
	[/^speed$/, "speed"],
];

/** Returns whether the coordinates of a position are out of range, as they are in units of 10⁻⁷ degrees. */
export function isOffGlobe(position: object): boolean {
	return Object.entries(position).some(([key, value]) => {
		const role = roleOf(key, 0);
		return (
			(role === "latitude" || role === "longitude") && Math.abs(numberIn(value) ?? 0) > MAX_DEGREES[role]
		);
	});
}

/** Appends the units that neighbours state to the members of a position, so that the channel converts them. */
export function withStatedUnits(value: JsonRecord, outer: readonly StatedUnit[] | undefined): JsonRecord {
	if ((value.latitude ?? value.lat) === undefined) return value;
	const units = unitsIn(value, outer);
	const members = Object.entries(value).map(([key, member]) => {
		const quantity = MEASURES.find(([keys]) => keys.test(key))?.[1];
		const unit = quantity && isNumeric(member) ? unitAmong(units, key, quantity) : undefined;
		return [key, unit && isUnit(unit) ? `${member} ${unit}` : member];
	});
	return Object.fromEntries(members);
}
