import type { AttributeSummary } from "./sensor-summary.ts";

type Signal = Pick<AttributeSummary, "attribute_id">;

/** The numbers with which Home Assistant describes what an entity can do. */
const CAPABILITY = /^(?:supported_features|editable|initial|(?:min|max)(?:imum|_\w+)?|(?:\w+_)?step)$/;

/**
 * Returns whether a signal describes its sensor instead of measuring something, so that views omit it by default.
 *
 * Home Assistant sends each text attribute of an entity as `NAME_str`, and its digits once more as `NAME`.
 *
 * @param signals All signals of the sensor.
 */
export function isDescription({ attribute_id: id }: Signal, signals: readonly Signal[]): boolean {
	const has = (other: string): boolean => signals.some(({ attribute_id }) => attribute_id === other);
	if (id === "value" || id === "state") return false;
	if (!has("value") && !has("state")) return false;
	if (id.endsWith("_str")) return true;
	// Other numbers can have such a twin too, because a missing value is sent as the text `None`.
	if (/^(?:friendly_name|icon|entity_picture|last_reset|options)$/.test(id)) return has(`${id}_str`);
	return CAPABILITY.test(id) && has("friendly_name_str");
}
