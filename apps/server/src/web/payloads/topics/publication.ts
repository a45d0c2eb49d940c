import type { Readings } from "@sensocto/formats/messages";
import {
	type CommandField,
	commandFields,
	DEVICE_TOPICS,
	type DeviceTopic,
	ENTITY_STATE,
	ESPHOME_STATE,
	ESPHOME_TOPIC,
	findTime,
	hasField,
	isQuantity,
	JsonReader,
	numberIn,
	PAYLOAD_LIMITS,
	roleOf,
	senderKeys,
	timesIn,
	type Vendor,
	vendorOf,
} from "@sensocto/formats/messages";
import {
	describeReceived,
	isMissing,
	isRecord,
	type JsonPath,
	type JsonRecord,
	LIMITS,
	payloadProblem,
	phrase,
	readAttributeName,
	SensoctoError,
	valueAt,
} from "@sensocto/protocol";
import { unstorableText } from "../../../infrastructure/database/storable-json.ts";
import { DISCOVERY_TOPIC, type Entity, readDiscovery, withPlainStates } from "../discovery.ts";
import { isLineProtocol, readLineProtocol } from "../line-protocol.ts";
import { parseValue } from "../parse-text.ts";
import { readPayload } from "../read-payload.ts";
import { entityOf, feedsOwnSensor, type StateEntity } from "./entity-topics.ts";

/** What an MQTT message says besides its readings. */
export interface Publication {
	/** Join parameters that a device sent for a sensor. */
	readonly introduction?: { readonly sensorId: string; readonly params: JsonRecord };
	/** Sensors whose device, or its gateway, reports that it is online or offline. */
	readonly status?: { readonly sensorIds: readonly string[]; readonly isOnline: boolean };
	/** Whether the device also publishes these readings on another topic by default. */
	readonly isCopy?: boolean;
	/** The signals of a sensor for which its device takes commands. */
	readonly commandable?: {
		readonly sensorId: string;
		readonly signals: readonly (CommandField & { readonly attributeId: string })[];
	};
}

/** The entities that the sender has announced by Home Assistant discovery. */
export interface Announced {
	on(topic: string): readonly Entity[];
	set(configTopic: string, entities: readonly Entity[]): boolean;
	reservation(sensorId: string, attributeId: string): string | undefined;
	reserve(sensorId: string, attributeId: string, source: string): void;
	held(topic: string): string | undefined;
	hold(topic: string, text: string): void;
}

/** Reserved topic segments under `sensocto/<sensor>/`. They are not attribute names. */
export const OWN_TOPICS = { join: "join", config: "backpressure_config", refused: "refused" } as const;

const OWN = /^sensocto\/([^/]+)(?:\/([^/]+))?$/;

/** Longer topics are not matched against the patterns of device families. */
const MAX_TOPIC_LENGTH = 1_024;

/**
 * Reads a message according to its topic, and adds its values to `message`.
 *
 * @throws SensoctoError `unread_topic` for an unsupported topic, `unreadable_data` if the payload cannot be parsed
 */
export function readPublication(
	topic: string,
	text: string,
	message: Readings,
	announced: Announced,
	isRetained = false,
): Publication {
	// The MQTT parser replaces invalid UTF-8 with U+FFFD.
	if (topic.includes("\uFFFD")) throw unstorableText("a topic with invalid UTF-8");
	const own = OWN.exec(topic);
	if (own !== null) return readOwn(own[1]!, own[2], text, message);
	const value = parseValue(text);
	if (DISCOVERY_TOPIC.test(topic) && (isRecord(value) || value === "")) {
		announce(topic, isRecord(value) ? value : {}, message, announced);
		return {};
	}
	const entities = announced.on(topic);
	const states = entities.filter(({ stateTopic }) => stateTopic === topic);
	const plain = withPlainStates(value, translated(states, message));
	const entity = isRecord(value) || Array.isArray(value) ? undefined : entityOf(topic, message, announced);
	if (entity?.isEsphome && feedsOwnSensor(entity, plain, message, announced)) {
		readEntity(entity, plain, message, entities);
		return commandableIn(ESPHOME_TOPIC, plain, message, message.device(entity.base, entity.path).id);
	}
	const publication =
		readAvailability(topic, value, entities) ??
		readDeviceTopic(topic, plain, message, entities) ??
		readAnnounced(states, plain, message) ??
		readTelegraf(topic, text, message) ??
		(entity && readOtherEntity(entity, text, message)) ??
		readSelfDescribing(topic, text, value, message, isRetained);
	if (publication === undefined || message.isGuessed) announced.hold(topic, text);
	if (publication !== undefined) return publication;
	throw new SensoctoError("unread_topic", { topic });
}

/** Returns whether a sensor's recipe says how one of these payloads of a field is stored. */
function namesState(
	message: Readings,
	sensorId: string,
	field: string,
	payloads: readonly string[],
): boolean {
	const { states = {} } = message.setupOf(sensorId).recipe.columns?.[field] ?? {};
	return Object.keys(states).some((state) =>
		payloads.some((each) => each.toLowerCase() === state.toLowerCase()),
	);
}

/** Returns the binary sensors whose payloads become plain states. The states of a recipe take precedence. */
const translated = (states: readonly Entity[], message: Readings): Entity[] =>
	states.filter(({ binary, feeds, keys, sensorId, signal }) => {
		if (binary === undefined) return false;
		const fields = [signal.name, keys?.join("_") ?? ""];
		return !fields.some((field) => namesState(message, feeds ?? sensorId, field, [binary.on, binary.off]));
	});

function readOwn(sensorId: string, name: string | undefined, text: string, message: Readings): Publication {
	if (name === OWN_TOPICS.join) {
		const params = parseValue(text);
		const problem = payloadProblem(params);
		if (problem !== undefined) throw new SensoctoError(problem);
		return { introduction: { sensorId, params: isRecord(params) ? params : {} } };
	}
	const isStatus = /^(?:status|online|availability|lwt)$/i.test(name ?? "") && /o(?:n|ff)line/i.test(text);
	const isOnline =
		isStatus && !namesState(message, sensorId, name!, ["online", "offline"])
			? readStatus(parseValue(text))
			: undefined;
	if (isOnline !== undefined) return { status: { isOnline, sensorIds: [sensorId] } };
	if (name === undefined) readPayload(text, message, { sensorId });
	else new JsonReader(message, { sensorId }).value(name, parseValue(text));
	return {};
}

function announce(topic: string, config: JsonRecord, message: Readings, announced: Announced): void {
	const entities = readDiscovery(topic, config).map((one) => ({ ...one, feeds: sensorOn(one.stateTopic) }));
	const isNew = announced.set(topic, entities);
	for (const [stateTopic, states] of Map.groupBy(entities, (each) => each.stateTopic)) {
		const text = isNew ? announced.held(stateTopic) : undefined;
		if (text !== undefined)
			readAnnounced(states, withPlainStates(parseValue(text), translated(states, message)), message);
		const { sensor, signal: name } = ESPHOME_STATE.exec(stateTopic)?.groups ?? {};
		if (name === undefined) continue;
		const entity = entityOf(stateTopic, message, announced);
		const isSeparate = entity && feedsOwnSensor(entity, undefined, message, announced);
		const target = isSeparate ? message.device(entity.base, entity.path) : message.sensor(sensor!);
		target.announce({ ...states[0]!.signal, name });
	}
	// The other fields of a held message belong to other announcements.
	message.unread.length = 0;
}

/** Returns the sensor that a device family's topic feeds. */
function sensorOn(topic: string): string | undefined {
	const family = DEVICE_TOPICS.find(({ kind, pattern }) => kind === undefined && pattern.test(topic));
	const { device, sensor } = family?.pattern.exec(topic)?.groups ?? {};
	return device === undefined ? sensor : `${sensor}/${device}`;
}

function readEntity(
	{ base, name, path }: StateEntity,
	value: unknown,
	message: Readings,
	entities: readonly Entity[] = [],
): Publication {
	const sensor = message.device(base, path);
	sensor.keepsTexts = true;
	const vendor = withAnnounced({ vendor: ENTITY_STATE }, entities, name);
	new JsonReader(message, { sensorId: sensor.id, vendor }).value(name, value);
	return {};
}

/** Reads an entity of a domain that ESPHome lacks. A number that is guessed on any topic keeps the signal of that guess. */
function readOtherEntity(entity: StateEntity, text: string, message: Readings): Publication | undefined {
	const { common, commonId, hasOwnSensor, name, topic } = entity;
	const value = parseValue(text);
	const mayBeGuessed = common !== undefined || !hasOwnSensor;
	const isGuessed = mayBeGuessed && readOneValue(topic.split("/"), text, value, message);
	message.isGuessed = true;
	if (isGuessed) return {};
	if (hasOwnSensor) return readEntity(entity, value, message);
	if (common !== undefined && !Number.isFinite(numberIn(value))) {
		const sensor = message.sensor(commonId);
		sensor.isHeartbeat = true;
		sensor.misfit(
			name,
			phrase`"${name}" was ${describeReceived(value)} instead of a number, and was not stored.`,
		);
		message.problem = new SensoctoError("unread_topic", { topic });
		return {};
	}
	// A missing value does not show which signal the entity needs.
	return isMissing(value) ? undefined : readEntity(entity, value, message);
}

/** Reads Telegraf's MQTT output. Its series feed the same sensors as on the InfluxDB routes. */
function readTelegraf(topic: string, text: string, message: Readings): Publication | undefined {
	if (!topic.startsWith("telegraf/") || !isLineProtocol(text)) return undefined;
	readLineProtocol(text, message, "");
	return {};
}

function readDeviceTopic(
	topic: string,
	value: unknown,
	message: Readings,
	entities: readonly Entity[],
): Publication | undefined {
	for (const family of topic.length > MAX_TOPIC_LENGTH ? [] : DEVICE_TOPICS) {
		const match = family.pattern.exec(topic);
		if (match === null) continue;
		const { device, sensor = "", signal } = match.groups ?? {};
		if (family.kind === "service") return {};
		if (family.kind === "status") {
			const isOnline = readStatus(value);
			if (isOnline === undefined) continue;
			return { status: { isOnline, sensorIds: [device === undefined ? sensor : `${sensor}/${device}`] } };
		}
		if (signal === undefined && !isRecord(value)) continue;
		const sensorId = device === undefined ? sensor : message.device(sensor, device).id;
		const name = signal?.replaceAll("/", "_");
		const reader = new JsonReader(message, { sensorId, vendor: withAnnounced(family, entities, name) });
		if (name === undefined) reader.document(value);
		else reader.value(name, value);
		return { isCopy: family.isCopy === true, ...commandableIn(family, value, message, sensorId) };
	}
	return undefined;
}

/** Returns the signals that a family's message has fed, and for which the device takes commands. */
function commandableIn(
	family: DeviceTopic,
	value: unknown,
	message: Readings,
	sensorId: string,
): Publication {
	const { columns } = message.sensor(sensorId);
	const signals = commandFields(family, message.topic, columns.fields(), value).flatMap((each) => {
		// A sensor that is named after its topic needs no record of it.
		if (each.control === undefined && sensorId === message.topic) return [];
		const attributeId = readAttributeName(columns.get(each.field)!.target ?? each.field)?.id;
		return attributeId === undefined ? [] : { ...each, attributeId };
	});
	return signals.length === 0 ? {} : { commandable: { sensorId, signals } };
}

/** A device's own announcement is more precise than the recipe of its family. */
function withAnnounced(
	{ vendor }: Pick<DeviceTopic, "vendor">,
	entities: readonly Entity[],
	name = "",
): Vendor | undefined {
	if (vendor === undefined || entities.length === 0) return vendor;
	const stated = entities.flatMap(({ keys, signal: { type, unit } }) =>
		keys === undefined || unit === undefined ? [] : [[keys.join("_") || name, { type, unit }] as const],
	);
	return { ...vendor, announced: new Map(stated) };
}

/** Parses a status, which is also the last will of a broken connection. Returns whether the device is online. */
function readStatus(value: unknown): boolean | undefined {
	if (isRecord(value) && value._type === "lwt") return false;
	const status = isRecord(value) && Object.keys(value).length === 1 ? value.state : value;
	if (typeof status === "boolean") return status;
	return typeof status === "string" && /^o(?:n|ff)line$/i.test(status) ? /^on/i.test(status) : undefined;
}

function readAvailability(
	topic: string,
	value: unknown,
	entities: readonly Entity[],
): Publication | undefined {
	const affected = entities.flatMap(({ availability, feeds, sensorId }) => {
		const offline = availability.find((each) => each.topic === topic)?.offline;
		return offline !== undefined && feeds === undefined ? { sensorId, offline } : [];
	});
	if (affected.length === 0 || (typeof value === "object" && readStatus(value) === undefined))
		return undefined;
	const isOnline = readStatus(value) ?? String(value) !== affected[0]!.offline;
	return { status: { isOnline, sensorIds: affected.map(({ sensorId }) => sensorId) } };
}

function readAnnounced(
	states: readonly Entity[],
	document: unknown,
	message: Readings,
): Publication | undefined {
	const timeAround = timesIn(document, message.arrived);
	for (const { keys, sensorId, sensorName, signal } of states) {
		const value = keys && valueAt(document, keys);
		if (value === undefined) continue;
		const sensor = message.sensor(sensorId);
		sensor.name ??= sensorName;
		if (typeof value === "object" && value !== null)
			new JsonReader(message, { sensorId }).value(signal.name, value);
		else sensor.add(signal, value, timeAround(keys!));
	}
	if (message.sensors.length === 0) return undefined;
	const selected = states.flatMap(({ keys }) => (keys === undefined ? [] : [keys]));
	skipOthers(document, undefined, selected, message);
	return {};
}

/** Reports the fields that no entity selects, so that the user can map them. */
function skipOthers(
	value: unknown,
	path: JsonPath,
	selected: readonly NonNullable<Entity["keys"]>[],
	message: Readings,
): void {
	if (selected.some((keys) => keys.length === 0)) return;
	if (selected.length === 0 || typeof value !== "object" || value === null)
		return message.skip("unread", path, value);
	const times = isRecord(value) ? findTime(value, message.arrived, "nested").keys : [];
	const byKey = Map.groupBy(selected, ([first]) => String(first));
	for (const [key, member] of Array.isArray(value) ? value.entries() : Object.entries(value)) {
		if (message.unread.length >= PAYLOAD_LIMITS.listedFields) return;
		const inner = (byKey.get(String(key)) ?? []).map((keys) => keys.slice(1));
		if (!times.includes(String(key))) skipOthers(member, { parent: path, key }, inner, message);
	}
}

/** Topics on which devices receive commands and settings, or that have readers of their own. */
const NOT_READINGS =
	/^(?:sensocto|homeassistant)\/|\b(?:[gs]et|cmn?d|command|config|control|down|request|rpc|target)\b/i;

/** Fields in which a device may repeat the name that it has in its topic. */
const OWN_NAME = /(?:id|name|alias|serial|host)$/i;

/** Whether a value comes with text, such as its name or unit. */
const isLabelled = (value: unknown): boolean =>
	isRecord(value) && Object.values(value).some((each) => typeof each === "string" && each !== value.value);

/**
 * Reads a report on any other topic: an uplink, a message that names its device, or one that names a measured quantity.
 * The last kind is not read if it is retained, because a broker may deliver its announcement next.
 */
function readSelfDescribing(
	topic: string,
	text: string,
	value: unknown,
	message: Readings,
	isRetained: boolean,
): Publication | undefined {
	const first: unknown = Array.isArray(value) ? value[0] : value;
	const record = isRecord(first) ? first : {};
	if (vendorOf(record)?.sensor?.fields !== undefined) {
		new JsonReader(message, { sensorId: "" }).document(value);
		return message.sensors.some(({ id }) => id === "") ? undefined : {};
	}
	if (Buffer.byteLength(topic) > LIMITS.idBytes / 2) return undefined;
	const levels = topic.split("/");
	const isLevel = (key: string): boolean => OWN_NAME.test(key) && levels.includes(record[key] as string);
	const isNamed = senderKeys(record).length > 0 || Object.keys(record).some(isLevel);
	if (!isNamed && !isRetained && readOneValue(levels, text, value, message)) return {};
	const isReport = isNamed || (!isRetained && levels.some(isQuantity));
	const isReading = (key: string, member: unknown): boolean =>
		isReport
			? Number.isFinite(member)
			: !isRetained && Number.isFinite(numberIn(member)) && (isQuantity(key) || isLabelled(member));
	message.isGuessed = !NOT_READINGS.test(topic) && hasField([record], isReading);
	if (message.isGuessed) new JsonReader(message, { sensorId: topic }).document(value);
	return message.isGuessed ? {} : undefined;
}

/** Reads a number whose topic names its sensor and signal. Returns false if it may be a setting or a code instead. */
function readOneValue(levels: readonly string[], text: string, value: unknown, message: Readings): boolean {
	// Such a last level says nothing about the signal. A `get` with a number is a report, because a request has none.
	const last = levels.length > 2 && /^(?:value|state|get)$/.test(levels.at(-1)!) ? -2 : -1;
	const [sensorId, name] = [levels.slice(0, last).join("/"), levels.at(last)!];
	if (sensorId === "" || !Number.isFinite(numberIn(value)) || NOT_READINGS.test(`${sensorId}/${name}`))
		return false;
	const looksMeasured = /^\s*-?\d+\.\d+\s*$/.test(text) || isQuantity(levels.at(last - 1)!);
	message.isGuessed =
		isQuantity(name) ||
		levels.at(-1) === "value" ||
		(looksMeasured && roleOf(name, value) === undefined) ||
		message.known(sensorId, name) !== undefined;
	if (message.isGuessed) new JsonReader(message, { sensorId }).value(name, value);
	return message.isGuessed;
}
