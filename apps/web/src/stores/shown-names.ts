import type { SensorSummary } from "@sensocto/protocol";
import { readableName, sentenceCase } from "../text/readable-name.ts";
import { word } from "../text/word.ts";

/** The server's default name for a connector that did not send one. */
const NAMELESS = "Unknown";

/** Matches generated ids, which are meaningless to users: hexadecimal ids and ids with a long number. */
const GENERATED_ID = /^[0-9a-f]{8}|\d{5}/i;

/** Names assigned by the platform: for the host machine, imports, replays and the demo. */
const BUILT_IN: ReadonlySet<string> = new Set([
	"This machine",
	"Imported files",
	"Replay",
	"Phone in the hand",
	"Breathing circle",
	"Amplifier",
	"Person with EEG",
	"Outdoors",
	"Walker",
	"Weather station",
	"Greenhouse",
	"Recorded lake walk",
	"MIT-BIH record 208",
]);

/**
 * Returns a sensor with display names: built-in names are translated, and an unnamed connector gets a fallback name.
 *
 * The names are getters, so that they update when the language changes.
 */
export function withShownNames(sensor: SensorSummary): SensorSummary {
	const { connector_name, provenance, sensor_name, sensor_type } = sensor;
	// Names that users gave their own devices are not translated.
	const isBuiltIn = (name: string): boolean =>
		BUILT_IN.has(name) && (provenance !== "real" || sensor_type === "host");
	if (connector_name !== NAMELESS && !isBuiltIn(connector_name) && !isBuiltIn(sensor_name)) return sensor;
	const shown = (name: string): string => (isBuiltIn(name) ? word(name) : name);
	return {
		...sensor,
		get sensor_name() {
			return shown(sensor_name);
		},
		get connector_name() {
			return connector_name === NAMELESS ? nameById(sensor) : shown(connector_name);
		},
	};
}

/**
 * Returns each connector's name by its id. Connectors that share a name, such as all devices that use MQTT, are
 * distinguished by their ids.
 */
export function distinctNames(
	connectors: Iterable<readonly [id: string, name: string]>,
): Map<string, string> {
	const names = new Map(connectors);
	for (const [name, same] of Map.groupBy(names, ([, name]) => name)) {
		if (same.length === 1) continue;
		const short = same.map(([id]) => (GENERATED_ID.test(id) ? id.slice(-4) : id));
		const isUnique = new Set(short).size === same.length;
		for (const [index, [id]] of same.entries()) names.set(id, `${name} (${isUnique ? short[index] : id})`);
	}
	return names;
}

function nameById({ connector_id, sensor_id }: SensorSummary): string {
	const isOwn = connector_id === sensor_id || GENERATED_ID.test(connector_id);
	return isOwn ? "its own connection" : sentenceCase(readableName(connector_id));
}
