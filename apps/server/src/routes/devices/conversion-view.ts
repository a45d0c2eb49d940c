import type { ScaleConversion } from "@sensocto/protocol/schemas";
import type { HistoryConversion } from "../../domain/repairs/scale-changes.ts";

/** Returns the API representation of the conversion that a signal's stored samples need. */
export function conversionView(conversion: HistoryConversion): ScaleConversion {
	const { attributeId, factor, fromMs, offset, sensorId, toMs, unit } = conversion;
	const from = fromMs === null ? undefined : new Date(fromMs).toISOString();
	const to = new Date(toMs).toISOString();
	return { sensor_id: sensorId, attribute_id: attributeId, factor, offset, unit, from, to };
}
