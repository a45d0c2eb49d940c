import type { Readings } from "@sensocto/formats/messages";
import { LIMITS } from "@sensocto/protocol";
import { ESPHOME_STATE } from "./device-topics.ts";
import type { Announced } from "./publication.ts";

/** The state topic of an entity, as ESPHome and Home Assistant's `mqtt_statestream` use it. */
const ENTITY_STATE = /^(.{1,200})\/([a-z_]+)\/([^/]+)\/state$/;

/** The usual base topics of a state stream, which has no default. */
const HOUSE = /(?:^|\/)(?:home[-_]?assistant|hass|ha)$|state[-_]?stream/i;

/** Domains of Home Assistant that {@link ESPHOME_STATE} lacks. */
const OTHER_DOMAIN =
	/^(?:input_\w+|alarm_control_panel|climate|counter|device_tracker|humidifier|media_player|person|sun|timer|vacuum|water_heater|weather|zone)$/;

/** An entity that has a sensor of its own, whose id is the topic without `/state`. */
export interface SeparateEntity {
	readonly base: string;
	/** The domain and the name, separated by a slash. */
	readonly path: string;
	readonly name: string;
}

/**
 * Returns the entity of a topic if it needs a sensor of its own: it is new in a house, its device is full, or an entity of
 * another domain has its name. Every other entity remains a signal of its device.
 */
export function separateEntity(
	topic: string,
	message: Readings,
	announced: Announced,
): SeparateEntity | undefined {
	const [, base, domain = "", name = ""] = ENTITY_STATE.exec(topic) ?? [];
	if (base === undefined) return undefined;
	const entity = { base, name, path: `${domain}/${name}` };
	const isAnnounced = announced.on(topic).length > 0;
	if (!ESPHOME_STATE.test(topic))
		return !isAnnounced && (HOUSE.test(base) || OTHER_DOMAIN.test(domain)) ? entity : undefined;
	if (message.known(`${base}/${entity.path}`, name) !== undefined) return entity;
	if (message.known(base, name) === undefined) {
		const columns = Object.keys(message.setupOf(base).recipe.columns ?? {});
		const isFull = columns.length >= LIMITS.attributesPerSensor;
		// A column without a signal is one that the owner skips.
		if (!columns.includes(name) && (isFull || (HOUSE.test(base) && !isAnnounced))) return entity;
	}
	return announced.claim(`${base}/${name}`, domain) ? undefined : entity;
}
