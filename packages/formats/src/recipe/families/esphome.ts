import type { Family, VendorRecipe } from "./family.ts";

/** ESPHome's state topics: the component type, followed by the attribute id. */
export const ESPHOME_STATE =
	/^(?<sensor>.+)\/(?:sensor|binary_sensor|text_sensor|switch|light|fan|number|select|cover|lock|valve)\/(?<signal>[^/]+)\/state$/;

/** The recipe for the state of an entity. */
export const ENTITY_STATE: VendorRecipe = {};

/** ESPHome. Only its announcements state units. */
export const ESPHOME: Family = {
	topics: [{ pattern: ESPHOME_STATE, vendor: ENTITY_STATE }],
	examples: [
		{ topic: "desk/sensor/level/state", payload: 612, signals: ["desk level 612"] },
		{ topic: "desk/binary_sensor/door/state", payload: "ON", signals: ['desk door "ON"'] },
	],
};
