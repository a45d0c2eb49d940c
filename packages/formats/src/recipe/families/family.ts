import { type CommandValue, type Control, isRecord } from "@sensocto/protocol";
import type { RecipeColumn } from "../recipe.ts";

/**
 * Signal names, separated by spaces. `*` is any part of a word, `**` any text, `?` one character, and `#` a digit. A name
 * that starts with `!` is an exception.
 */
type Names = string;

/** The documented properties of a field of a device family. */
export interface VendorColumn extends Pick<RecipeColumn, "name" | "type"> {
	readonly unit?: string | undefined;
}

/** The recipe of a device family, as plain data. A sensor's own recipe takes precedence. Paths are keys joined by dots. */
export interface VendorRecipe {
	/** The paths that identify a message, each with its allowed values or `true` for any. Absent if only the topic does. */
	readonly when?: Readonly<Record<string, true | readonly string[]>>;
	readonly rows?: {
		/** The readings. Everything else is envelope. */
		readonly path: string;
	};
	readonly time?: {
		/** The fields that can have the time, best first. */
		readonly first_of?: readonly string[];
	};
	readonly sensor?: {
		/** The fields that together identify a device. Each device is a sensor. */
		readonly fields?: readonly string[];
		/** An object that has one member per device. */
		readonly keys_of?: string;
		/** The field with a device's display name. */
		readonly name_field?: string | undefined;
	};
	/** By the last words of a name, which a channel number may follow. The first match applies. */
	readonly columns?: Readonly<Record<Names, VendorColumn>>;
	/** Fields that are no readings. */
	readonly skip?: Names;
	/** If set, all other fields are reported as unrecognised. */
	readonly only?: Names;
}

/** Topics on which devices publish with their default settings. */
export interface DeviceTopic {
	/**
	 * The group `sensor` is the sensor's id. With a group `device`, the sensor is a gateway to that device. With a group
	 * `signal`, the payload is that signal's value; otherwise it must be a JSON object.
	 */
	readonly pattern: RegExp;
	/** A status topic reports whether the device is online. A service topic carries commands, logs or settings. */
	readonly kind?: "status" | "service";
	readonly vendor?: VendorRecipe;
	/** Whether the device also publishes these values on another topic by default. */
	readonly isCopy?: true;
}

/** How a device takes commands for the fields of a state topic. */
interface CommandRoute {
	/** The state topics. `topic` gets its groups. */
	readonly state: RegExp;
	readonly field: RegExp;
	/** Returns the control that a parsed message declares. Without one, the owner must set it. */
	control?(payload: unknown, field: string): Control | undefined;
	topic(groups: Readonly<Record<string, string | undefined>>, field: string): string;
	payload(value: CommandValue, field: string): string;
}

/** The commands of a family. */
export interface FamilyCommands {
	/** All topics on which its devices take commands. */
	readonly topics: RegExp;
	/** The first route that matches both the state topic and the field applies. */
	readonly routes: readonly CommandRoute[];
}

/** A message of a device, and what a new sensor stores from it. */
interface Example {
	/** An MQTT topic, or a slash and the sensor to which the message is posted. */
	readonly topic: string;
	/** A text is sent as it is, and anything else as JSON. */
	readonly payload: unknown;
	/** The sensor, the signal, the value in JSON, and the unit if there is one. */
	readonly signals: readonly string[];
}

/** Everything that the server knows about a family of devices. */
export interface Family {
	/** The recipes that recognise a message by its content, in the order in which they are tried. */
	readonly recipes?: readonly VendorRecipe[];
	/** The first entry that matches both the topic and the kind of payload applies. */
	readonly topics?: readonly DeviceTopic[];
	readonly commands?: FamilyCommands;
	/** The family's tests. */
	readonly examples: readonly Example[];
}

/** A temperature that the documentation gives in °C. */
export const CELSIUS: VendorColumn = { type: "temperature", unit: "°C" };

/** A relative humidity in percent. */
export const HUMIDITY: VendorColumn = { type: "humidity", unit: "%" };

/** A battery's charge in percent. */
export const BATTERY: VendorColumn = { type: "battery", unit: "%" };

/** The control of a relay. */
export const SWITCH: Control = { kind: "switch" };

/** Returns `ON` or `OFF` for a switch's value, and any other value unchanged. */
export const onOff = (value: CommandValue): number | string =>
	typeof value === "boolean" ? (value ? "ON" : "OFF") : value;

/** Returns a switch if a message, or its member `key`, is `ON` or `OFF`. */
export function switchIfOnOff(payload: unknown, key: string): Control | undefined {
	const state = isRecord(payload) ? payload[key] : payload;
	return state === "ON" || state === "OFF" ? SWITCH : undefined;
}
