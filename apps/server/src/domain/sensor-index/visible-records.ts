import type { VisibleSensors } from "../../policy/visible-sensors.ts";
import type { Registry } from "./registry.ts";
import type { SensorRecord } from "./sensor-record.ts";

type Records = Pick<Registry<SensorRecord>, "lookup" | "values">;

/** Returns the registered sensors that have these ids, in the registry's order. Null stands for all ids. */
export function recordsOf(registry: Records, ids: Iterable<string> | null): SensorRecord[] {
	if (ids === null) return [...registry.values()];
	return [...ids].flatMap((id) => registry.lookup(id) ?? []).sort((a, b) => a.order - b.order);
}

/**
 * Yields the registered sensors that a viewer sees, in the registry's order. Null stands for a viewer who sees all.
 *
 * The caller may pause between two sensors. A sensor that is hidden or removed meanwhile is left out, and one that is
 * added comes last.
 */
export function* visibleRecords(registry: Records, visible: VisibleSensors | null): Generator<SensorRecord> {
	const ids = visible?.onlyIds ?? null;
	if (ids === null) {
		for (const record of registry.values()) if (visible?.sees(record.id) !== false) yield record;
		return;
	}
	const passed = new Set<SensorRecord>();
	for (;;) {
		const next = recordsOf(registry, ids).filter((record) => !passed.has(record));
		if (next.length === 0) return;
		for (const record of next) {
			if (!ids.has(record.id) || registry.lookup(record.id) !== record) continue;
			passed.add(record);
			yield record;
		}
	}
}
