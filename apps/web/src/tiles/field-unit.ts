import type { AttributeType } from "@sensocto/protocol";
import { type ShownUnit, shownUnit } from "../text/shown-unit.ts";

/** How a component of an attribute is shown; `unit` is the attribute's own, for components that name none. */
export function fieldUnit(type: AttributeType, index: number, unit: string | null): ShownUnit {
	const own = storedUnit(type, index, unit);
	return shownUnit(own, type.tile === "map" && own === "m/s" ? "km/h" : own);
}

/** The unit that the samples of a component are in; empty without one. */
export function storedUnit(type: AttributeType, index: number, unit: string | null): string {
	return type.fields[index]?.unit ?? unit ?? type.unit ?? "";
}
