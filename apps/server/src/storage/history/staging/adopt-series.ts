import { phrase, SensoctoError, unitSymbol } from "@sensocto/protocol";
import type pg from "pg";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { inTransaction } from "../../../infrastructure/database/in-transaction.ts";
import { onlyUuids } from "../../../infrastructure/database/uuid-v7.ts";
import type { FetchFile } from "../files/restore-day.ts";
import { addPoints } from "../removal/join-series.ts";
import { listSensorTypes, storable } from "../write/describe-sensors.ts";
import { type Overlap, resolveOverlaps } from "./separate-samples.ts";

/** A sensor that receives staged samples. */
export interface AdoptedSensor {
	readonly sensorId: string;
	/** Metadata that is stored if the sensor is new. */
	readonly name: string;
	readonly type: string;
	readonly connectorId: string;
	readonly connectorName: string;
	readonly connectorType: string;
	readonly source: string;
	/** Account id of the owner if the sensor is new. Null means that the platform owns it. */
	readonly ownerId: string | null;
	readonly visibility: "room" | "public";
	/** Time of the newest sample, in ms. */
	readonly lastMs: number;
	/** Generates row ids. */
	readonly newId: () => string;
	/** Maps the keys of staged series to their target attributes, in the order in which they are listed. */
	readonly attributes: readonly {
		readonly key: string;
		readonly attributeId: string;
		/** Replaces the rate with which the series was staged, if the attribute is new. */
		readonly rateHz?: number | null;
		/** Set if the series may have several samples with one time. */
		readonly overlap?: Overlap | undefined;
	}[];
}

interface Dependencies {
	readonly database: DatabaseRef;
	readonly obtain: FetchFile;
}

/**
 * Runs in the transaction of an adoption. `replaced` counts the stored samples that have got other values, and `dropped`
 * the staged ones that another staged sample has made redundant.
 */
export type AfterAdoption = (client: pg.ClientBase, replaced: number, dropped: number) => Promise<void>;

/** Transfers staged series to their target sensors and deletes the staging sensors, in one transaction. */
export async function adoptSeries(
	{ database, obtain }: Dependencies,
	stagingIds: readonly string[],
	sensors: readonly AdoptedSensor[],
	also: AfterAdoption,
): Promise<void> {
	await inTransaction(database.get().pool, async (client) => {
		const { rows } = await client.query<{ series_id: number; key: string }>(
			`select a.series_id, a.attribute_id as key from sensor_attributes a join sensors s on s.id = a.sensor_id
			where s.external_id = any($1::text[])`,
			[stagingIds],
		);
		const staged = new Map(rows.map(({ key, series_id }) => [key, series_id]));
		let replaced = 0;
		let dropped = 0;
		for (const sensor of sensors) {
			const rowId = await sensorRow(client, sensor);
			for (const { attributeId, key, overlap, rateHz = null } of sensor.attributes) {
				const series = staged.get(key);
				// A series without samples was never stored.
				if (series === undefined) continue;
				if (overlap !== undefined) dropped += await resolveOverlaps(client, series, overlap);
				replaced += await adoptOne(client, { attributeId, obtain, rateHz, rowId, series });
			}
		}
		await client.query("delete from sensors where external_id = any($1::text[])", [stagingIds]);
		await also(client, replaced, dropped);
	});
}

async function sensorRow(client: pg.ClientBase, sensor: AdoptedSensor): Promise<string> {
	const { connectorId, connectorName, connectorType, name, ownerId, sensorId, source, type, visibility } =
		sensor;
	const connector = await client.query<{ id: string }>(
		`insert into connectors (id, external_id, name, transport, connector_type) values ($1, $2, $3, 'other', $4)
		on conflict (external_id, name) do update set updated_at = now() returning id`,
		[sensor.newId(), connectorId, connectorName, connectorType],
	);
	const { rows } = await client.query<{ id: string }>(
		`insert into sensors (id, external_id, connector_id, name, sensor_type, provenance, source, owner_id, visibility,
			last_seen_at)
		values ($1, $2, $3, $4, $5, 'replayed', $6, (select id from users where id = any($7::uuid[])), $8, $9)
		on conflict (external_id) do update set last_seen_at = greatest(sensors.last_seen_at, excluded.last_seen_at),
			connector_id = coalesce(sensors.connector_id, excluded.connector_id), updated_at = now()
		where sensors.removed_at is null returning id`,
		[
			sensor.newId(),
			storable(sensorId),
			connector.rows[0]!.id,
			storable(name),
			type,
			storable(source),
			onlyUuids([ownerId]),
			visibility,
			new Date(sensor.lastMs),
		],
	);
	await listSensorTypes(client, [type]);
	if (rows[0] !== undefined) return rows[0].id;
	throw new SensoctoError("conflict", { received: phrase`the sensor was deleted: choose another sensor` });
}

interface Adoption {
	readonly attributeId: string;
	readonly obtain: FetchFile;
	readonly rateHz: number | null;
	/** Row id of the sensor. */
	readonly rowId: string;
	readonly series: number;
}

/** Reassigns the series if the attribute is new. Otherwise, moves its samples into the existing series. Returns the number of replaced samples. */
async function adoptOne(
	client: pg.ClientBase,
	{ attributeId, obtain, rateHz, rowId, series }: Adoption,
): Promise<number> {
	const { rows } = await client.query<{
		series_id: number;
		is_same: boolean;
		widens: boolean;
		units: (string | null)[];
	}>(
		`select a.series_id, (a.value_kind, a.stride) is not distinct from (n.value_kind, n.stride) as is_same,
			(a.attribute_type, a.stride, a.value_kind, n.value_kind) = (n.attribute_type, n.stride, 'float4', 'float8') as widens,
			array[a.unit, n.unit] as units
		from sensor_attributes a, sensor_attributes n
		where a.sensor_id = $1 and a.attribute_id = $2 and n.series_id = $3`,
		[rowId, attributeId, series],
	);
	const known = rows[0];
	if (known === undefined) {
		// Attributes are listed by creation time. Series ids cannot give the order, because shards assign them concurrently.
		await client.query(
			`update sensor_attributes set sensor_id = $1, attribute_id = $2, created_at = clock_timestamp(), updated_at = now(),
				sampling_rate_hz = coalesce($4, sampling_rate_hz)
			where series_id = $3`,
			[rowId, attributeId, series, rateHz],
		);
		return 0;
	}
	const [before, next] = known.units.map((unit) => unit && unitSymbol(unit));
	if (!(known.is_same || known.widens) || (before !== null && before !== next))
		throw new SensoctoError("conflict", {
			received: phrase`the sensor has values of another kind or unit under ${attributeId}: choose another sensor`,
		});
	if (known.widens)
		await client.query(
			"update sensor_attributes set value_kind = 'float8', updated_at = now() where series_id = $1",
			[known.series_id],
		);
	// The first stated unit labels a signal that has none.
	if (before !== next)
		await client.query("update sensor_attributes set unit = $1, updated_at = now() where series_id = $2", [
			known.units[1],
			known.series_id,
		]);
	return addPoints(client, { from: series, to: known.series_id }, obtain);
}
