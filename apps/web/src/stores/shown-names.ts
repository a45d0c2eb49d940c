import type { SensorSummary } from "@sensocto/protocol";
import { readableName, sentenceCase } from "../text/readable-name.ts";
import { word } from "../text/word.ts";

/** What the server calls a connector that has told no name. */
const NAMELESS = "Unknown";

/** Ids that programs make up say nothing to people: hexadecimal ones, and those with a long number. */
const MADE_UP = /^[0-9a-f]{8}|\d{5}/i;

/** Names that the platform gives: to its machine, to what imports and plays recordings, and in the demo. */
const BUILT_IN: ReadonlySet<string> = new Set([
	"This machine",
	"Imported files",
	"Replay",
	"Recordings",
	"Breathing circle",
	"Outdoors",
	"Walker",
	"Weather station",
	"Recorded lake walk",
	"MIT-BIH record 208",
]);

/**
 * A sensor with the names that pages show: built-in ones in the reader's language, and one for a connector that sent none.
 *
 * They are getters, so that they follow a change of language.
 */
export function withShownNames(sensor: SensorSummary): SensorSummary {
	const { connector_name, provenance, sensor_name, sensor_type } = sensor;
	// What somebody calls their own device is theirs.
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

function nameById({ connector_id, sensor_id }: SensorSummary): string {
	const isOwn = connector_id === sensor_id || MADE_UP.test(connector_id);
	return isOwn ? "its own connection" : sentenceCase(readableName(connector_id));
}
