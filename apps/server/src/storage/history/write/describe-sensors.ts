import type pg from "pg";
import { UUID } from "../../../infrastructure/database/uuid-v7.ts";
import { storeClocks } from "../stored-clock.ts";
import type { SensorHandle } from "./sensor-handle.ts";

/** Ids assigned to sensors and series. They become valid when the transaction commits. */
export interface DescribedSensors {
	rowIds: Map<SensorHandle, string>;
	/** Keyed by sensor, then by attribute id. */
	seriesIds: Map<SensorHandle, Map<string, number>>;
	/** The revision of each sensor that was written. */
	revisions: Map<SensorHandle, number>;
}

/** Upserts these sensors with their connectors and attributes. Unchanged rows are not updated. */
export async function describeSensors(
	client: pg.ClientBase,
	sensors: readonly SensorHandle[],
	newId: () => string,
): Promise<DescribedSensors> {
	const described = emptyDescription();
	if (sensors.length === 0) return described;
	for (const sensor of sensors) described.revisions.set(sensor, sensor.revision);
	await upsertConnectors(client, sensors, newId);
	const byExternalId = await upsertSensors(client, sensors, newId);
	const types = sensors.flatMap(({ descriptor: d }) => (d.provenance === "derived" ? [] : d.type));
	await listSensorTypes(client, types);
	for (const sensor of sensors) {
		const id = byExternalId.get(storable(sensor.descriptor.sensorId));
		if (id === undefined) throw new Error("A sensor row is missing after its upsert.");
		described.rowIds.set(sensor, id);
	}
	const clocks = [...described.rowIds].flatMap(([{ descriptor: d }, id]) =>
		d.clock ? [[id, d.clock] as const] : [],
	);
	await storeClocks(client, new Map(clocks));
	const series = await upsertAttributes(client, described.rowIds, newId);
	await withdrawAttributes(client, described.rowIds);
	for (const [sensor, id] of described.rowIds) described.seriesIds.set(sensor, series.get(id) ?? new Map());
	return described;
}

/** Adds the types that `sensor_types` lacks. The order lets shards that add the same ones wait instead of deadlocking. */
export async function listSensorTypes(client: pg.ClientBase, types: readonly string[]): Promise<void> {
	await client.query(
		`insert into sensor_types (id, name)
		select gen_random_uuid(), name from unnest($1::text[]) name order by name on conflict do nothing`,
		[[...new Set(types.map(storable))]],
	);
}

/** Creates an empty result. */
export function emptyDescription(): DescribedSensors {
	return { rowIds: new Map(), seriesIds: new Map(), revisions: new Map() };
}

/** Replaces the characters that PostgreSQL cannot store in text: NUL and lone surrogates. */
export function storable(text: string): string {
	return text.replaceAll("\0", "\ufffd").toWellFormed();
}

const TRANSPORTS: readonly [RegExp, string][] = [
	[/simulat/i, "simulator"],
	[/ble|bluetooth/i, "ble"],
	[/wi-?fi/i, "wifi"],
	[/web|browser/i, "web"],
	[/native|mobile|ios|android|unity|desktop/i, "native"],
	[/iot|embedded|esp|arduino|rust|python|host|mqtt/i, "iot"],
];

function transportOf(connectorType: string | undefined): string {
	return TRANSPORTS.find(([pattern]) => pattern.test(connectorType ?? ""))?.[1] ?? "other";
}

/** Writes rows in id order, so that shards that share a connector wait instead of deadlocking. */
async function upsertConnectors(
	client: pg.ClientBase,
	sensors: readonly SensorHandle[],
	newId: () => string,
) {
	const last = new Map(
		sensors.map(({ descriptor: d }) => [JSON.stringify([d.connectorId, d.connectorName].map(storable)), d]),
	);
	const all = [...last.values()];
	await client.query(
		`insert into connectors as c (id, external_id, name, transport, connector_type)
		select * from unnest($1::uuid[], $2::text[], $3::text[], $4::text[], $5::text[])
			as n (id, external_id, name, transport, connector_type)
		order by n.external_id, n.name
		on conflict (external_id, name) do update set transport = excluded.transport,
			connector_type = excluded.connector_type, updated_at = now()
		where (c.transport, c.connector_type) is distinct from (excluded.transport, excluded.connector_type)`,
		[
			all.map(newId),
			all.map((d) => storable(d.connectorId)),
			all.map((d) => storable(d.connectorName)),
			all.map((d) => transportOf(d.connectorType)),
			all.map((d) => (d.connectorType === undefined ? null : storable(d.connectorType))),
		],
	);
}

async function upsertSensors(client: pg.ClientBase, sensors: readonly SensorHandle[], newId: () => string) {
	const last = new Map(sensors.map(({ descriptor }) => [storable(descriptor.sensorId), descriptor]));
	const all = [...last];
	await client.query(
		`insert into sensors as s (id, external_id, connector_id, name, sensor_type, provenance, source, owner_id,
			visibility, mac_address, reported_mac_address)
		select n.id, n.external_id, c.id, n.name, n.sensor_type, n.provenance, n.source, u.id, n.visibility, n.mac, n.mac
		from unnest($1::uuid[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[],
				$9::uuid[], $10::text[], $11::text[])
			as n (id, external_id, connector, connector_name, name, sensor_type, provenance, source, owner_id, visibility, mac)
		left join users u on u.id = n.owner_id
		join connectors c on c.external_id = n.connector and c.name = n.connector_name
		order by n.external_id
		on conflict (external_id) do update set connector_id = excluded.connector_id, name = excluded.name,
			sensor_type = excluded.sensor_type, provenance = excluded.provenance, source = excluded.source,
			mac_address = coalesce(nullif(excluded.mac_address, s.reported_mac_address), s.mac_address),
			reported_mac_address = coalesce(excluded.mac_address, s.reported_mac_address),
			removed_at = null, updated_at = now()
		where s.removed_at is not null or (s.connector_id, s.name, s.sensor_type, s.provenance, s.source) is distinct from
			(excluded.connector_id, excluded.name, excluded.sensor_type, excluded.provenance, excluded.source)
			or nullif(excluded.mac_address, s.reported_mac_address) is not null`,
		[
			all.map(newId),
			all.map(([id]) => id),
			all.map(([, d]) => storable(d.connectorId)),
			all.map(([, d]) => storable(d.connectorName)),
			all.map(([, d]) => storable(d.name)),
			all.map(([, d]) => storable(d.type)),
			all.map(([, d]) => d.provenance),
			all.map(([, d]) => (d.source ? storable(d.source) : null)),
			// Only an account can be stored as the owner here. A guest's id is not a UUID.
			all.map(([, d]) => (d.ownerId && UUID.test(d.ownerId) ? d.ownerId : null)),
			all.map(([, d]) => d.visibility ?? "room"),
			all.map(([, d]) => d.macAddress ?? null),
		],
	);
	const { rows } = await client.query<{ id: string; external_id: string }>(
		"select id, external_id from sensors where external_id = any($1::text[])",
		[all.map(([id]) => id)],
	);
	return new Map(rows.map((row) => [row.external_id, row.id]));
}

/** Flags withdrawn attributes, including those that have received no samples since the server started. */
async function withdrawAttributes(client: pg.ClientBase, rowIds: Map<SensorHandle, string>): Promise<void> {
	const gone = [...rowIds].flatMap(([sensor, id]) =>
		Array.from(sensor.withdrawn, (attribute) => [id, attribute]),
	);
	if (gone.length === 0) return;
	await client.query(
		`update sensor_attributes a set is_withdrawn = true, updated_at = now()
		from unnest($1::uuid[], $2::text[]) as n (sensor_id, attribute_id)
		where a.sensor_id = n.sensor_id and a.attribute_id = n.attribute_id and not a.is_withdrawn`,
		[gone.map(([id]) => id), gone.map(([, attribute]) => attribute)],
	);
}

/**
 * Updates existing attributes and inserts only new ones, because each conflicting insert would consume a series id.
 *
 * An attribute without samples is not inserted, because a device could announce and withdraw any number of them.
 */
async function upsertAttributes(
	client: pg.ClientBase,
	rowIds: Map<SensorHandle, string>,
	newId: () => string,
) {
	const byKey = new Map<string, unknown[]>();
	for (const [sensor, rowId] of rowIds)
		for (const { descriptor: d, isPersisted } of sensor.allSeries) {
			const kind = d.precision === "json" ? "jsonb" : `float${d.precision / 8}`;
			const fields = [storable(d.attributeType), d.unit && storable(d.unit), d.samplingRateHz];
			const shown = d.displayName ? storable(d.displayName) : null;
			byKey.set(`${rowId} ${d.attributeId}`, [
				...[newId(), rowId, storable(d.attributeId), ...fields, shown, kind, d.stride],
				...[d.delivery ?? "latest", d.provenance, isPersisted, sensor.withdrawn.has(d.attributeId)],
				d.derivedFrom ? storable(d.derivedFrom) : null,
			]);
		}
	const series = new Map<string, Map<string, number>>();
	if (byKey.size === 0) return series;
	const records = [...byKey.values()];
	const columns = Array.from({ length: records[0]!.length }, (_, index) => records.map((row) => row[index]));
	const given = `unnest($1::uuid[], $2::uuid[], $3::text[], $4::text[], $5::text[], $6::float8[], $7::text[],
		$8::text[], $9::int[], $10::text[], $11::text[], $12::bool[], $13::bool[], $14::text[]) with ordinality as n (id,
		sensor_id, attribute_id, attribute_type, unit, sampling_rate_hz, display_name, value_kind, stride, delivery,
		provenance, is_kept, is_withdrawn, derived_from, position)`;
	const metadataColumns = `(attribute_type, unit, sampling_rate_hz, display_name, value_kind, stride, delivery, provenance,
		is_withdrawn, derived_from)`;
	const names = metadataColumns.slice(1, -1).split(/,\s+/);
	const of = (table: string) => names.map((name) => `${table}.${name}`).join(", ");
	// A device can send before its sensor's stored units have been loaded, for example during an outage.
	const updated = of("n").replace(
		"n.unit",
		"coalesce(n.unit, case when a.value_kind = n.value_kind or a.attribute_type = n.attribute_type then a.unit end)",
	);
	await client.query(
		`insert into sensor_attributes (id, sensor_id, attribute_id, ${names.join(", ")})
		select n.id, n.sensor_id, n.attribute_id, ${of("n")} from ${given}
		where n.is_kept and not exists (select from sensor_attributes a
			where a.sensor_id = n.sensor_id and a.attribute_id = n.attribute_id)
		order by n.position on conflict (sensor_id, attribute_id) do nothing`,
		columns,
	);
	await client.query(
		`update sensor_attributes a set ${metadataColumns} = (${updated}), updated_at = now() from ${given}
		where a.sensor_id = n.sensor_id and a.attribute_id = n.attribute_id
			and (${of("a")}) is distinct from (${updated})`,
		columns,
	);
	const { rows } = await client.query<{ sensor_id: string; attribute_id: string; series_id: number }>(
		"select sensor_id, attribute_id, series_id from sensor_attributes where sensor_id = any($1::uuid[])",
		[[...rowIds.values()]],
	);
	for (const row of rows) {
		const ids = series.get(row.sensor_id) ?? new Map<string, number>();
		series.set(row.sensor_id, ids.set(row.attribute_id, row.series_id));
	}
	return series;
}
