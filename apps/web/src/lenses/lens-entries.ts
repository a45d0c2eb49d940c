import { type AttributeSummary, isDescription, type SensorSummary } from "@sensocto/protocol";
import { catalogued, heartRates, primaryAttribute } from "../charts/readout/primary-attribute.ts";
import type { LensEntry } from "../tiles/lens-entry.ts";
import { peopleOf } from "./people/people-of.ts";
import type { Lens } from "./registry.ts";

/** The entries of each lens, by lens id. The empty id is the view of all sensors. */
export type EntriesByLens = ReadonlyMap<string, readonly LensEntry[]>;

/** Assigns the signals of all sensors to lenses. The view of all sensors gets each sensor's primary signal. */
export function entriesByLens(sensors: readonly SensorSummary[], lenses: readonly Lens[]): EntriesByLens {
	const all: LensEntry[] = [];
	const byLens = new Map<string, LensEntry[]>([["", all]]);
	for (const lens of lenses) byLens.set(lens.id, lens.choose?.(sensors) ?? []);
	const hearts = heartsOf(sensors);
	for (const sensor of sensors) {
		const principal = primaryAttribute(sensor);
		if (principal !== undefined)
			all.push({ sensorId: sensor.sensor_id, attributeId: principal.attribute_id });
		for (const attribute of sensor.attributes) {
			const also = hearts.get(attribute);
			if (also === null || isDescription(attribute, sensor.attributes)) continue;
			const type = catalogued(attribute);
			const origin = sensor.attributes.find((other) => other.attribute_id === attribute.derived_from);
			for (const lens of lenses) {
				if (!lens.takes(type)) continue;
				// Skip a signal derived from another signal in this lens. It is already shown next to its source.
				if (origin !== undefined && lens.takes(catalogued(origin))) continue;
				byLens.get(lens.id)!.push({
					sensorId: sensor.sensor_id,
					attributeId: attribute.attribute_id,
					...(also !== undefined && { also }),
				});
			}
		}
	}
	return byLens;
}

/**
 * Decides how each person's heart rates are shown. All but the best one map to null, which hides them. The best one
 * maps to a heart rate from a different sensor, if there is one, to show next to it. The tile itself shows further
 * heart rates of the same sensor.
 */
function heartsOf(sensors: readonly SensorSummary[]): ReadonlyMap<AttributeSummary, LensEntry | null> {
	const hearts = new Map<AttributeSummary, LensEntry | null>();
	for (const person of peopleOf(sensors)) {
		const [best, ...others] = heartRates(person.sensors);
		for (const { attribute } of others) hearts.set(attribute, null);
		const also = others.find(({ sensor }) => sensor !== best?.sensor);
		if (best !== undefined && also !== undefined)
			hearts.set(best.attribute, {
				sensorId: also.sensor.sensor_id,
				attributeId: also.attribute.attribute_id,
			});
	}
	return hearts;
}

/** Whether every word of the search text occurs in the sensor's name, id, connector name or type. */
export function matchesSearch(sensor: SensorSummary, search: string): boolean {
	const words = search.toLowerCase().split(/\s+/).filter(Boolean);
	if (words.length === 0) return true;
	const text = [sensor.sensor_name, sensor.sensor_id, sensor.connector_name, sensor.sensor_type]
		.join("\n")
		.toLowerCase();
	return words.every((word) => text.includes(word));
}
