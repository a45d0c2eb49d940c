import { type AttributeSummary, type AttributeType, unitSymbol } from "@sensocto/protocol";
import { fieldUnit, storedUnit } from "../../../charts/readout/field-unit.ts";
import type { ShownUnit } from "../../../text/shown-unit.ts";
import { settingsOf } from "./filter-settings.ts";

interface Filtered {
	readonly attribute: AttributeSummary;
	readonly type: AttributeType;
	readonly filter: string | null;
}

/** Returns a field's display unit. Results are converted only if they keep the signal's level: a high-passed 0 °C is not 32 °F. */
export function filteredUnit({ attribute, filter, type }: Filtered, field: number): ShownUnit {
	const keepsLevel = filter === null || settingsOf(filter)?.highpass === "";
	if (keepsLevel) return fieldUnit(type, field, attribute.unit);
	return { unit: unitSymbol(storedUnit(type, field, attribute.unit)), scale: 1, offset: 0 };
}
