import { unitSymbol } from "./convert-unit.ts";

/** Directions have no mean if the mean of their unit vectors is shorter than this. */
export const MIN_RESULTANT = 0.01;

const TURNS = new Map([
	["°", 360],
	["rad", 2 * Math.PI],
]);

/** Returns a full turn in a unit, or undefined if it is not a unit of angles. */
export const turnOf = (unit: string | null | undefined): number | undefined =>
	TURNS.get(unitSymbol(unit ?? ""));
