import type { Readings } from "@sensocto/formats/messages";
import { LIMITS, readAttributeName } from "@sensocto/protocol";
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
 * Returns the entity of a topic if it needs a sensor of its own: its domain is not one of ESPHome's, its device is full, or
 * another entity feeds the signal with its name. Every other entity remains a signal of its device.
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
		const { recipe, signalCount = 0 } = message.setupOf(base);
		const columns = Object.keys(recipe.columns ?? {});
		const isFull = Math.max(columns.length, signalCount) >= LIMITS.attributesPerSensor;
		if (isFull && !recipe.columns?.[name]?.skip) return entity;
	}
	return announced.claim(base, readAttributeName(name)?.id ?? name, topic) ? undefined : entity;
}
