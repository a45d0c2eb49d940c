import type { Signal } from "@sensocto/formats/messages";
import { isNumeric } from "@sensocto/formats/messages";
import {
	findAttributeType,
	isRecord,
	type JsonRecord,
	LIMITS,
	parsePath,
	readState,
	readText,
	valueAt,
} from "@sensocto/protocol";

/** A value that a device has announced by Home Assistant's MQTT discovery. */
export interface Entity {
	readonly sensorId: string;
	/** The sensor that takes the place of `sensorId`, if the state topic belongs to a known device family. */
	readonly feeds?: string | undefined;
	readonly sensorName: string | undefined;
	readonly signal: Signal;
	readonly stateTopic: string;
	/** Location of the value in the state messages. Undefined if the template computes the value. */
	readonly keys: readonly (string | number)[] | undefined;
	/** For a binary sensor, the payloads that mean on and off, in lower case. */
	readonly binary?: { readonly on: string; readonly off: string; readonly isDoor: boolean };
	readonly availability: readonly { readonly topic: string; readonly offline: string }[];
}

/** `homeassistant/<component>/[<node_id>/]<object_id>/config` */
export const DISCOVERY_TOPIC = /^homeassistant\/([^/]{1,64})\/(?:(.{1,255})\/)?([^/]{1,255})\/config$/;

/** Full names by the abbreviations that the discovery protocol allows. */
const ABBREVIATIONS: Readonly<Record<string, string>> = {
	availability: "avty",
	availability_topic: "avty_t",
	components: "cmps",
	device: "dev",
	device_class: "dev_cla",
	identifiers: "ids",
	payload_not_available: "pl_not_avail",
	payload_off: "pl_off",
	payload_on: "pl_on",
	platform: "p",
	state_topic: "stat_t",
	state_value_template: "stat_val_tpl",
	topic: "t",
	unit_of_measurement: "unit_of_meas",
	value_template: "val_tpl",
};

/** Jinja filters that leave a reading as it is, apart from rounding. */
const HARMLESS_FILTER = /^(?:float|int|round|default|is_defined|trim|string)(?:\([^()]*\))?$/;

const MAX_AVAILABILITY_TOPICS = 4;
const MAX_TEXT = 500;

const get = (config: JsonRecord, name: string): unknown =>
	config[name] ?? config[ABBREVIATIONS[name] ?? name];

function text(config: JsonRecord, name: string): string | undefined {
	const value = get(config, name);
	return typeof value === "string" && value !== "" && value.length <= MAX_TEXT ? value : undefined;
}

/** Reads the discovery message of one entity, or of a whole device. Entities without a state topic are left out. */
export function readDiscovery(topic: string, config: JsonRecord): Entity[] {
	const [, component = "", node, object = ""] = DISCOVERY_TOPIC.exec(topic) ?? [];
	const components = get(config, "components");
	if (!isRecord(components)) return entityOf(config, component, node ?? object, object);
	const shared = Object.fromEntries(
		["~", "device", "state_topic", "availability", "availability_topic"].map((name) => [
			ABBREVIATIONS[name] ?? name,
			get(config, name),
		]),
	);
	return Object.entries(components).flatMap(([name, own]) =>
		isRecord(own)
			? entityOf({ ...shared, ...own }, text(own, "platform"), object, name.slice(0, MAX_TEXT).toWellFormed())
			: [],
	);
}

function entityOf(config: JsonRecord, component: string | undefined, node: string, name: string): Entity[] {
	const base = text(config, "~");
	const topicOf = (record: JsonRecord, key: string): string | undefined =>
		text(record, key)?.replace(/^~|~$/, () => base ?? "~");
	const stateTopic = topicOf(config, "state_topic");
	if (stateTopic === undefined) return [];
	const given = get(config, "device");
	const device = isRecord(given) ? given : {};
	const [identifier] = [get(device, "identifiers")].flat();
	const kind = component === "sensor" ? findAttributeType(text(config, "device_class") ?? name) : undefined;
	const payload = (state: string) => payloadText(get(config, `payload_${state}`) ?? state);
	const isDoor = /^(?:door|garage_door|opening|window)$/.test(text(config, "device_class") ?? "");
	const listed = [get(config, "availability")].flat().filter(isRecord).slice(0, MAX_AVAILABILITY_TOPICS);
	return [
		{
			stateTopic,
			sensorId: readText(identifier, LIMITS.idBytes) ?? node,
			sensorName: text(device, "name"),
			signal: {
				name,
				displayName: text(config, "name"),
				unit: text(config, "unit_of_measurement"),
				type: kind?.shape === "scalar" || kind?.type === "battery" ? kind.type : undefined,
			},
			keys: readTemplate(get(config, "value_template") ?? get(config, "state_value_template")),
			...(component === "binary_sensor" && { binary: { on: payload("on"), off: payload("off"), isDoor } }),
			availability: [config, ...listed].flatMap((each) => {
				const topic = topicOf(each, each === config ? "availability_topic" : "topic");
				return topic === undefined
					? []
					: { topic, offline: text(each, "payload_not_available") ?? "offline" };
			}),
		},
	];
}

const payloadText = (value: unknown): string =>
	typeof value === "object" ? "" : String(value).slice(0, MAX_TEXT).toLowerCase();

/** Replaces the announced payloads of binary sensors in a state message with values that mean the same everywhere. */
export function withPlainStates(document: unknown, states: Pick<Entity, "binary" | "keys">[]): unknown {
	const root = [document];
	for (const { binary, keys } of states) {
		const value = keys && valueAt(document, keys);
		const level = binary && value !== undefined ? [binary.off, binary.on].indexOf(payloadText(value)) : -1;
		if (level < 0) continue;
		// A signal that has started with numbers accepts no text.
		const plain = (isNumeric(value) ? [0, 1] : binary!.isDoor ? ["closed", "open"] : ["OFF", "ON"])[level];
		const path = [0, ...keys!];
		if (binary!.isDoor || readState([false, true], value) !== level)
			Reflect.set(valueAt(root, path.slice(0, -1)) as object, path.at(-1)!, plain);
	}
	return root[0];
}

/** Returns the keys that a template such as `{{ value_json.a['b'] | float }}` selects. */
function readTemplate(template: unknown): Entity["keys"] {
	if (template === undefined) return [];
	if (typeof template !== "string" || template.length > MAX_TEXT) return undefined;
	const [value = "", ...filters] = /^\{\{(.*)\}\}$/s.exec(template.trim())?.[1]?.split("|") ?? [];
	const path = /^value(?:_json(.*))?$/.exec(value.trim());
	if (path === null || !filters.every((filter) => HARMLESS_FILTER.test(filter.trim()))) return undefined;
	return parsePath(`$${path[1] ?? ""}`);
}
