import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import { reportUpgrade } from "../../upgrades/report-upgrade.ts";
import { suspendLimits } from "../../upgrades/suspend-limits.ts";

/** A signal of a sensor with a recipe, and what its newest samples show. */
interface Signal {
	readonly sensorId: string;
	readonly attributeId: string;
	readonly rules: string;
	readonly isMqtt: boolean;
	readonly hasColumn: boolean;
	readonly isStructured: boolean;
	/** Null if the owner has set one. */
	readonly unit: string | null;
	/** The different recent values. Of numbers, only the last one, and only under the rules of 1.0. */
	readonly values: unknown[];
	/** Whether the newest sample has its arrival time. */
	readonly isAtArrival: boolean;
}

/** The fields that identify a device since 1.1, and those that did in 1.0. */
const LATER_ID =
	/^(?:device_?mac|station_?id|dev(?:ice)?_?eui|imei|serial(?:_?no|_?number)?|sn|(?:mac_?)?addr(?:ess)?|meter)$/i;
const FIRST_ID = /^(?:device(?:_?id|_?name)?|(?:sensor|node)(?:_?id)?|mac|model)$/i;

/** The fields that can hold a message's time since 1.1. */
const LATER_TIME =
	/^(?:(?:head(?:er)?|meta(?:data)?)(?:_|$)|(?:when|measured|recorded|observed|sampled)$|(?:measur|report|read|sampl|record|observ|collect|captur|taken|event|message|upload|fix|gps|device|local|log)[a-z]*_?(?:at|on|date|time|timestamp)$)/i;

const STATUS = /^(?:status|online|availability|lwt)$/i;

/** The fields whose texts now separate the records of a sensor. */
const TAG = /^(?:id|(?:room|raum|zimmer|location|standort|place|site)(?:_?id|_?name)?)$/i;

/** The names that the rules of 1.0, and those up to 1.4, gave to values by their position. */
const BY_POSITION_10 = /_\d+_\d+$|^battery_volts$/;
const BY_POSITION = /(?:^|_)\d+_[a-z]+_?(?:value|val|reading)$/i;

/**
 * Writes what the rules of 1.0 have chosen for a sensor into its recipe, and suspends the limits of the signals that
 * today's rules may read differently. Version 1.7 reads these recipes, and ignores the new columns.
 */
export const oneGenerationMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table sensor_recipes
				add column sources jsonb not null default '{}',
				add column successors jsonb not null default '{}',
				add column chosen jsonb not null default '[]'`.execute(db);
		const sensors = [...Map.groupBy(await readSignals(db), ({ sensorId }) => sensorId).values()];
		const first = sensors.filter(([signal]) => signal!.rules === "1.0");
		await keepChoices(db, first);
		await suspendLimits(db, "unit_read", first.flatMap(withUnreadUnit));
		await suspendLimits(db, "signal_succeeded", sensors.flatMap(mayBeSucceeded).map(idsOf));
	},
};

async function readSignals(db: Kysely<unknown>): Promise<Signal[]> {
	const { rows } = await sql<Signal>`
		select s.external_id as "sensorId", a.attribute_id as "attributeId", coalesce(r.recipe ->> 'rules', '1.7') as rules,
			coalesce(k.connector_type = 'mqtt', false) as "isMqtt", r.recipe -> 'columns' -> a.attribute_id is not null as "hasColumn",
			a.value_kind = 'jsonb' as "isStructured", case when g.unit is null then a.unit end as unit,
			coalesce(texts.all, newest.last, '[]') as "values", coalesce(newest.is_at_arrival, false) as "isAtArrival"
		from sensor_recipes r
		join sensors s on s.external_id = r.sensor_id
		join sensor_attributes a on a.sensor_id = s.id and a.provenance <> 'derived'
		left join connectors k on k.id = s.connector_id
		left join given_names g on g.sensor_id = s.external_id and g.attribute_id = a.attribute_id
		left join lateral (
			select jsonb_build_array(chunk_number(c, chunk_samples(c))) as last,
				abs(extract(epoch from c.arrived_at - c.t0) * 1000 - chunk_offset(c, chunk_samples(c))) < 1 as is_at_arrival
			from sensor_attribute_chunks c
			where c.series_id = a.series_id and r.recipe ->> 'rules' = '1.0' order by c.t0 desc limit 1
		) newest on true
		left join lateral (
			select jsonb_agg(value) as all from (
				select distinct value from (
					select j from sensor_attribute_chunks c
					where c.series_id = a.series_id and a.value_kind = 'jsonb' order by c.t0 desc limit 20
				) recent, jsonb_array_elements(j)
				where jsonb_typeof(value) in ('string', 'boolean') and length(value::text) <= 34 limit 3
			) different
		) texts on true
		where s.removed_at is null`.execute(db);
	return rows;
}

const idsOf = ({ attributeId, sensorId }: Signal) => ({ attributeId, sensorId });

const has = (signals: readonly Signal[], name: RegExp): boolean =>
	signals.some(({ attributeId }) => name.test(attributeId));

/** Adds the time, the sensor and the states to the recipes, except where their owners have chosen them. */
async function keepChoices(db: Kysely<unknown>, sensors: readonly Signal[][]): Promise<void> {
	const parts = sensors.map((signals) => {
		const isUndated = has(signals, LATER_TIME) && signals.every(({ isAtArrival }) => isAtArrival);
		// Version 1.0 took a time without a zone for UTC, except from Tasmota and rtl_433, which use MQTT.
		const zone = signals[0]!.isMqtt ? undefined : { zone: "UTC" };
		return {
			id: signals[0]!.sensorId,
			time: isUndated ? { fields: [] } : zone,
			sensor: has(signals, LATER_ID) && !has(signals, FIRST_ID) ? { field: null } : undefined,
			columns: Object.fromEntries(signals.flatMap(statesOf)),
		};
	});
	await sql`
		update sensor_recipes set recipe =
			jsonb_build_object('time', part.time, 'sensor', part.sensor)
				- array(select key from (values ('time', part.time), ('sensor', part.sensor)) v (key, value) where value is null)
			|| recipe
			|| case when part.columns = '{}' then '{}' else jsonb_build_object('columns', coalesce(recipe -> 'columns', '{}') || (
				select jsonb_object_agg(key, value || coalesce(recipe -> 'columns' -> key, '{}')) from jsonb_each(part.columns)
			)) end
		from jsonb_to_recordset(${JSON.stringify(parts)}::jsonb) as part (id text, time jsonb, sensor jsonb, columns jsonb)
		where sensor_id = part.id`.execute(db);
	const pinned = parts.filter(({ sensor, time }) => sensor !== undefined || (time && "fields" in time));
	await reportUpgrade(
		db,
		"recipe_completed",
		pinned.map(({ id }) => ({ sensorId: id })),
	);
}

/** Version 1.0 stored the payloads of an announced switch, and of a status topic, as they were sent. */
function statesOf({ attributeId, isMqtt, isStructured, unit, values }: Signal): [string, object][] {
	const isSwitch = isStructured ? values.length <= 2 : unit === null && (values[0] === 0 || values[0] === 1);
	const sent = isStructured ? values.filter((value) => value !== null) : [0, 1];
	const states = isStructured && STATUS.test(attributeId) ? ["online", "offline"] : isSwitch ? sent : [];
	if (!isMqtt || states.length === 0) return [];
	return [[attributeId, { states: Object.fromEntries(states.map((state) => [state, state])) }]];
}

/** Returns the signals whose stated unit version 1.0 has not read. Their values are now converted. */
function withUnreadUnit(signals: readonly Signal[]) {
	const hasUnitField = has(signals, /(?:^|_)units?$/i);
	return signals.flatMap((signal) => {
		const { attributeId, isMqtt, unit } = signal;
		if (isMqtt && unit === "m" && /_Distance(?:_\d+)?$/.test(attributeId))
			return { ...idsOf(signal), factor: 0.01 };
		const isDavis = /^conditions_\d+_(?:temp|temp_in|dew_point)$/.test(attributeId);
		return unit !== null && unit !== "%" && (hasUnitField || isDavis) ? idsOf(signal) : [];
	});
}

/** Returns the signals whose values may now go to signals that are named after their records. */
function mayBeSucceeded(signals: readonly Signal[]): Signal[] {
	const isMixed = signals.some(
		({ attributeId, hasColumn, isStructured, rules, values }) =>
			TAG.test(attributeId) &&
			(hasColumn || rules <= "1.1") &&
			isStructured &&
			values.length > 1 &&
			!values.some((value) => /^(?:msg|message|event|evt|req)|\d{4}/i.test(String(value))),
	);
	return signals.filter(
		({ attributeId, isStructured, rules }) =>
			!isStructured &&
			(isMixed ||
				(rules === "1.0" && BY_POSITION_10.test(attributeId)) ||
				(rules < "1.7" && BY_POSITION.test(attributeId))),
	);
}
