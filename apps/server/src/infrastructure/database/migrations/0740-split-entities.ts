import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import { type Affected, reportUpgrade } from "../../upgrades/report-upgrade.ts";

const ESPHOME_DOMAINS = "sensor|binary_sensor|text_sensor|switch|light|fan|number|select|cover|lock|valve";
const OTHER_DOMAINS =
	"input_\\w+|alarm_control_panel|climate|counter|device_tracker|humidifier|media_player|person|sun|timer|vacuum|water_heater|weather|zone";
const HOUSE = "(^|/)(home[-_]?assistant|hass|ha)$|state[-_]?stream";

/** A signal of a common sensor, and the sensor that has received a second copy of its values. */
interface Split {
	readonly common: string;
	readonly copy: string;
	readonly attribute: string;
	/** The row that reserves the signal. Null in a domain that ESPHome lacks. */
	readonly reservation: string | null;
	readonly source: string;
}

/**
 * Version 1.6 moved some state topics from a common sensor to a sensor of their own, and version 1.7 fed both. From now
 * on, such a topic feeds only the common sensor, which has the longer history, so the alarms of the copy move there.
 * Version 1.7 still feeds both, so it can run beside this one.
 */
export const splitEntitiesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		const { rows: splits } = await sql<Split>`
			with signals as (
				select s.external_id, regexp_replace(s.external_id, '~[0-9a-f]{10}$', '') as path,
					coalesce(s.owner_id::text, s.guest_id) as owner, a.attribute_id, a.value_kind = 'jsonb' as is_text
				from sensors s join sensor_attributes a on a.sensor_id = s.id
					join connectors c on c.id = s.connector_id and c.connector_type = 'mqtt'
			), entities as (
				select signals.*, part[1] as base, part[2] as domain, part[2] ~ ${`^(${ESPHOME_DOMAINS})$`} as is_esphome,
					encode(sha256(convert_to(path || '/state', 'UTF8')), 'hex') as source
				from signals, regexp_match(path, '^(.+)/([a-z_]+)/([^/]+)$') as part
				where regexp_replace(part[3], '[^[:alnum:]]', '', 'g') = regexp_replace(attribute_id, '[^[:alnum:]]', '', 'g')
			)
			select distinct on (common.external_id, e.attribute_id)
				common.external_id as common, e.external_id as copy, e.attribute_id as attribute, r.id as reservation, e.source
			from entities e
				join signals common on common.attribute_id = e.attribute_id and common.owner is not distinct from e.owner
					and common.path = case when e.is_esphome then e.base else e.base || '/' || e.domain end
				left join announcements r on e.is_esphome and r.is_shared
					and r.id = encode(sha256(convert_to(to_json(array[e.owner, e.base, e.attribute_id])::text, 'UTF8')), 'hex')
			where case when e.is_esphome then r.source = e.source or (r.id is not null and e.is_text = common.is_text)
				else not common.is_text and (e.domain ~ ${`^(${OTHER_DOMAINS})$`} or e.base ~* ${HOUSE}) end
			-- Of several entities with one name, the measurement keeps the signal.
			order by common.external_id, e.attribute_id, e.domain = 'sensor' desc, r.source = e.source desc`.execute(
			db,
		);

		for (const { attribute, common, copy, reservation, source } of splits) {
			await sql`update announcements set source = ${source} where id = ${reservation}`.execute(db);
			const { rows: alarms } = await sql<{ id: string }>`
				update thresholds set sensor_id = ${common} where sensor_id = ${copy} and attribute_id = ${attribute}
				returning id`.execute(db);
			await reportUpgrade(db, "single_destination", [
				{ sensorId: copy, attributeId: attribute, detail: common },
				...alarms.map(({ id }) => ({ sensorId: common, attributeId: attribute, thresholdId: id })),
			]);
		}

		// A setting and a measurement with one name could feed one signal. Only the topic that fed it last still does.
		const { rows: contested } = await sql<Affected>`
			select t.sensor_id as "sensorId", t.attribute_id as "attributeId", t.id as "thresholdId"
			from thresholds t join sensors s on s.external_id = t.sensor_id
				join announcements r on r.is_shared and r.sensor_id = regexp_replace(s.external_id, '~[0-9a-f]{10}$', '')
					and r.owner is not distinct from coalesce(s.owner_id::text, s.guest_id)
			where r.source = encode(sha256(convert_to(r.sensor_id || '/number/' || t.attribute_id || '/state', 'UTF8')), 'hex')`.execute(
			db,
		);
		await reportUpgrade(db, "single_topic", contested);
	},
};
