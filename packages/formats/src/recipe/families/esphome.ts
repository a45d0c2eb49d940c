import {
	type DeviceTopic,
	type Family,
	type FamilyCommands,
	onOff,
	switchIfOnOff,
	type VendorRecipe,
} from "./family.ts";

/** ESPHome's state topics: the component type, followed by the attribute id. */
export const ESPHOME_STATE =
	/^(?<sensor>.+)\/(?:sensor|binary_sensor|text_sensor|switch|light|fan|number|select|cover|lock|valve)\/(?<signal>[^/]+)\/state$/;

/** The recipe for the state of an entity. */
export const ENTITY_STATE: VendorRecipe = {};

/** The only topic of the family. */
export const ESPHOME_TOPIC: DeviceTopic = { pattern: ESPHOME_STATE, vendor: ENTITY_STATE };

const commandTopic = ({ entity }: Readonly<Record<string, string | undefined>>): string =>
	`${entity}/command`;

/** Home Assistant's state stream has the same topics and takes no commands. Its `on` and `off` declare no switch. */
const COMMANDS: FamilyCommands = {
	topics: /\/(?:switch|light|fan|number|select|button|cover|lock|valve)\/[^/]+\/command$/,
	routes: [
		{
			state: /^(?<entity>.+\/(?:number|select)\/[^/]+)\/state$/,
			field: /./,
			topic: commandTopic,
			payload: (value) => String(onOff(value)),
		},
		{
			state: /^(?<entity>.+\/(?:switch|fan)\/[^/]+)\/state$/,
			field: /./,
			control: switchIfOnOff,
			topic: commandTopic,
			payload: (value) => String(onOff(value)),
		},
		{
			state: /^(?<entity>.+\/light\/[^/]+)\/state$/,
			field: /_state$/,
			control: (payload) => switchIfOnOff(payload, "state"),
			topic: commandTopic,
			payload: (value) => JSON.stringify({ state: onOff(value) }),
		},
		{
			state: /^(?<entity>.+\/light\/[^/]+)\/state$/,
			field: /(?<!_color)_brightness$/,
			control: () => ({ kind: "number", min: 0, max: 255, step: 1 }),
			topic: commandTopic,
			payload: (brightness) => JSON.stringify({ brightness }),
		},
	],
};

/** ESPHome. Only its announcements state units. */
export const ESPHOME: Family = {
	topics: [ESPHOME_TOPIC],
	commands: COMMANDS,
	examples: [
		{ topic: "desk/sensor/level/state", payload: 612, signals: ["desk level 612"] },
		{ topic: "desk/binary_sensor/door/state", payload: "ON", signals: ['desk door "ON"'] },
	],
};
