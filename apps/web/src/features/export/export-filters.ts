import type { SignalId } from "@sensocto/protocol";

/** A signal, and the expression that a plot applies to it. */
export interface FilteredSignal extends SignalId {
	readonly filter: string | null;
}

/** Returns the export's parameter `filters`, with one entry for each sensor and expression. */
export function exportFilters(
	signals: readonly FilteredSignal[],
): { sensor_id: string; attribute_ids: string[]; filter: string | null }[] {
	const filtered = signals.filter(({ filter }) => filter !== null);
	const groups = Map.groupBy(filtered, ({ filter, sensorId }) => JSON.stringify([sensorId, filter]));
	return [...groups.values()].map((group) => ({
		sensor_id: group[0]!.sensorId,
		attribute_ids: group.map(({ attributeId }) => attributeId),
		filter: group[0]!.filter,
	}));
}
