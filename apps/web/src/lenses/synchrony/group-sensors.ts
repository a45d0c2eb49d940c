import type { SynchronyWatch } from "@sensocto/protocol";
import { distinctNames } from "../../stores/shown-names.ts";
import type { LensEntry } from "../../tiles/lens-entry.ts";

/** A group of people whose sensors share a connector. */
export interface ConnectorGroup {
	/** Connector id. */
	id: string;
	name: string;
	sensors: readonly string[];
}

/** The sensor fields needed for grouping. */
export interface GroupedSensor {
	connector_id: string;
	connector_name: string;
}

/** Returns the connectors that have at least two sensors in the lens. Empty if the lens has only one connector. */
export function connectorGroups(
	entries: readonly LensEntry[],
	sensor: (id: string) => GroupedSensor | undefined,
): readonly ConnectorGroup[] {
	const groups = new Map<string, { id: string; name: string; sensors: string[] }>();
	for (const id of new Set(entries.map(({ sensorId }) => sensorId))) {
		const known = sensor(id);
		if (known === undefined) continue;
		const group = groups.get(known.connector_id);
		if (group) group.sensors.push(id);
		else
			groups.set(known.connector_id, { id: known.connector_id, name: known.connector_name, sensors: [id] });
	}
	const shown = groups.size < 2 ? [] : [...groups.values()].filter(({ sensors }) => sensors.length > 1);
	const names = distinctNames(shown.map(({ id, name }) => [id, name]));
	return shown.map((group) => ({ ...group, name: names.get(group.id)! }));
}

/**
 * Returns the sensors to compare: those of the selected connector, or else those of the lens. Undefined means all.
 *
 * @param isWhole whether the lens covers all sensors, as it does in a room, or in the lobby without a search.
 */
export function groupSensors(
	entries: readonly LensEntry[],
	isWhole: boolean,
	chosen?: ConnectorGroup,
): readonly string[] | undefined {
	if (chosen !== undefined) return chosen.sensors;
	return isWhole ? undefined : [...new Set(entries.map(({ sensorId }) => sensorId))];
}

/** Returns the group to subscribe to: the newline-separated sensor ids if given, else the room, else the lobby. */
export function watchedGroup(
	sensors: string | undefined,
	roomId: string | undefined,
): Omit<SynchronyWatch, "kinds"> {
	if (sensors !== undefined) return { sensors: sensors.split("\n").filter(Boolean) };
	return roomId === undefined ? {} : { room_id: roomId };
}
