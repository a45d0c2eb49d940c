import { type AttributeSummary, type AttributeType, keepsLevel, unitSymbol } from "@sensocto/protocol";
import { fieldUnit, storedUnit } from "../../../charts/readout/field-unit.ts";
import type { ShownUnit } from "../../../text/shown-unit.ts";

interface Filtered {
	readonly attribute: AttributeSummary;
	readonly type: AttributeType;
	readonly filter: string | null;
}

/** Returns a field's display unit. Results are converted only if they keep the signal's level. */
export function filteredUnit({ attribute, filter, type }: Filtered, field: number): ShownUnit {
	if (filter === null || keepsLevel(filter)) return fieldUnit(type, field, attribute.unit);
	return { unit: unitSymbol(storedUnit(type, field, attribute.unit)), scale: 1, offset: 0 };
}
