import { hash } from "node:crypto";
import type { KnownAttribute, Readings } from "@sensocto/formats/messages";
import { ESPHOME_STATE } from "@sensocto/formats/messages";
import { isMissing, LIMITS, readAttributeName, ValueReader } from "@sensocto/protocol";
import type { Announced } from "./publication.ts";

/** The state topic of an entity, as ESPHome and Home Assistant's `mqtt_statestream` use it. */
const ENTITY_STATE = /^(.{1,200})\/([a-z_]+)\/([^/]+)\/state$/;

/** The usual base topics of a state stream, which has no default. */
const HOUSE = /(?:^|\/)(?:home[-_]?assistant|hass|ha)$|state[-_]?stream/i;

/** Domains of Home Assistant that {@link ESPHOME_STATE} lacks. */
const OTHER_DOMAIN =
	/^(?:input_\w+|alarm_control_panel|climate|counter|device_tracker|humidifier|media_player|person|sun|timer|vacuum|water_heater|weather|zone)$/;

/**
 * The entity of a state topic. It feeds a signal of a common sensor, or else a sensor of its own.
 *
 * Invariant: no message moves an entity away from a signal that it has fed.
 */
export interface StateEntity {
	readonly topic: string;
	readonly base: string;
	/** The domain and the name, separated by a slash. They follow the base in the id of the entity's own sensor. */
	readonly path: string;
	readonly name: string;
	/** Whether the domain is one of ESPHome's. */
	readonly isEsphome: boolean;
	readonly commonId: string;
	/** The signal with the entity's name in the common sensor. */
	readonly common: KnownAttribute | undefined;
	readonly hasOwnSensor: boolean;
}

/** Returns the entity of a state topic, or undefined for any other topic. */
export function entityOf(topic: string, message: Readings, announced: Announced): StateEntity | undefined {
	const [, base, domain = "", name = ""] = ENTITY_STATE.exec(topic) ?? [];
	if (base === undefined) return undefined;
	const isEsphome = ESPHOME_STATE.test(topic);
	const isStreamed = HOUSE.test(base) || OTHER_DOMAIN.test(domain);
	if (!isEsphome && (!isStreamed || announced.on(topic).length > 0)) return undefined;
	const path = `${domain}/${name}`;
	const commonId = isEsphome ? base : `${base}/${domain}`;
	const common = message.known(commonId, name);
	const hasOwnSensor = message.known(`${base}/${path}`, name) !== undefined;
	return { topic, base, path, name, isEsphome, commonId, common, hasOwnSensor };
}

/**
 * Returns whether a value in one of ESPHome's domains goes to the entity's own sensor. A signal of the common sensor
 * belongs to the topic that has created it, or else to the first topic whose value fits.
 *
 * @param value undefined for an announcement
 */
export function feedsOwnSensor(
	entity: StateEntity,
	value: unknown,
	message: Readings,
	announced: Announced,
): boolean {
	const { common, commonId, hasOwnSensor, name, topic } = entity;
	const attributeId = readAttributeName(name)?.id ?? name;
	const source = hash("sha256", topic);
	const holder = announced.reservation(commonId, attributeId);
	if (holder === source && common !== undefined) return false;
	if (hasOwnSensor || (holder ?? source) !== source) return true;
	if (common === undefined && isFull(entity, message)) return true;
	if (common === undefined || (value !== undefined && !isMissing(value) && fits(value, common)))
		announced.reserve(commonId, attributeId, source);
	return false;
}

function fits(value: unknown, { type, unit }: KnownAttribute): boolean {
	return new ValueReader(type, { stated: unit }).sample(value) !== undefined;
}

function isFull({ commonId, name }: StateEntity, message: Readings): boolean {
	const { recipe, signalCount = 0 } = message.setupOf(commonId);
	const count = Math.max(Object.keys(recipe.columns ?? {}).length, signalCount);
	return count >= LIMITS.attributesPerSensor && !recipe.columns?.[name]?.skip;
}
