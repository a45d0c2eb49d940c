import {
	type AttributeSummary,
	FULL_WIDTH,
	hasLabels,
	isDescription,
	orderedAttributes,
	type SensorSummary,
	typeOfAttribute,
	VIEW_LIMITS,
	type ViewLane,
} from "@sensocto/protocol";

/** The sections of a proposed dashboard, from top to bottom, each with the number of lanes that share a row. */
const SECTIONS = { values: 4, controls: 4, lines: 1, vectors: 2, maps: 2, states: 2 } as const;

type Section = keyof typeof SECTIONS;

/** A number that changes at least this often cannot be read, in ms. */
const UNREADABLE_MS = 100;

/** A few slow numbers leave space for the history of each. */
const MAX_WITH_HISTORY = 4;

/** Types that describe a device, and do not change. */
const DEVICE_FACTS: readonly string[] = ["body_location", "device_name", "firmware"];

function sectionOf(attribute: AttributeSummary): Section | undefined {
	const { fields, tile, type, waveform } = typeOfAttribute(attribute);
	if (attribute.control) return "controls";
	if (DEVICE_FACTS.includes(type)) return undefined;
	if (tile === "map") return "maps";
	if (hasLabels(attribute)) return "states";
	if (fields.length > 1 && tile !== "battery") return "vectors";
	return waveform || attribute.interval_ms <= UNREADABLE_MS ? "lines" : "values";
}

/** Returns widths that fill whole rows, with about equally many lanes in each. Earlier lanes get the remainder. */
function rowWidths(count: number, perRow: number): number[] {
	const shares = (total: number, parts: number): number[] =>
		Array.from({ length: parts }, (_, index) => Math.ceil((total - index) / parts));
	return shares(count, Math.ceil(count / perRow))
		.toReversed()
		.flatMap((lanes) => shares(FULL_WIDTH, lanes));
}

/** Proposes a dashboard: values for slow signals, lines for waveforms, states for switches, and a map for positions. */
export function proposeLanes(sensors: readonly SensorSummary[]): ViewLane[] {
	const signals = sensors.flatMap((sensor) =>
		orderedAttributes(sensor).flatMap((attribute) => {
			const section = isDescription(attribute, sensor.attributes) ? undefined : sectionOf(attribute);
			return section ? { section, sensor_id: sensor.sensor_id, attribute_id: attribute.attribute_id } : [];
		}),
	);
	const bySection = Map.groupBy(signals.slice(0, VIEW_LIMITS.lanes), ({ section }) => section);
	const hasSpace =
		!bySection.has("lines") &&
		!bySection.has("vectors") &&
		signals.length <= VIEW_LIMITS.lanes - MAX_WITH_HISTORY;
	return Object.entries(SECTIONS).flatMap(([name, perRow]) => {
		const ids = (bySection.get(name as Section) ?? []).map(({ section: _, ...id }) => id);
		if (name === "values" && hasSpace && ids.length <= MAX_WITH_HISTORY)
			return ids.flatMap((id): ViewLane[] => [
				{ ...id, show: "value", width: 1 },
				{ ...id, show: "line", width: FULL_WIDTH - 1 },
			]);
		const widths = rowWidths(ids.length, perRow);
		return ids.map(
			(id, index): ViewLane => ({
				...id,
				...(name === "values" && { show: "value" }),
				width: widths[index]!,
			}),
		);
	});
}
