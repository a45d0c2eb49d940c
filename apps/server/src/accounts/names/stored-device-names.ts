import { type Kysely, sql } from "kysely";
import type { Schema } from "../../infrastructure/database/schema.ts";

/** Changes the stored names of sensors and of their connectors. It can be repeated. */
export async function renameStoredDevices(
	kysely: Kysely<Schema>,
	sensorIds: readonly string[],
	rename: (deviceName: string) => string,
): Promise<void> {
	const sensors = await kysely
		.selectFrom("sensors as s")
		.leftJoin("connectors as c", "c.id", "s.connector_id")
		.select(["s.id", "s.name", "c.id as connector_id", "c.name as connector_name"])
		.where(sql<boolean>`s.external_id = any(${sensorIds})`)
		.execute();
	for (const { connector_id, connector_name, id, name } of sensors) {
		if (rename(name) !== name)
			await sql`update sensors set name = ${rename(name)} where id = ${id} and name = ${name}`.execute(
				kysely,
			);
		if (connector_name === null || rename(connector_name) === connector_name) continue;
		// Each name of a connector has a row of its own, which the sensors of other people may use too.
		await sql`
			with renamed as (
				insert into connectors (id, external_id, name, transport, connector_type)
				select gen_random_uuid(), external_id, ${rename(connector_name)}, transport, connector_type
				from connectors where id = ${connector_id}
				on conflict (external_id, name) do update set updated_at = now() returning id
			)
			update sensors set connector_id = renamed.id from renamed where sensors.id = ${id}`.execute(kysely);
		await sql`
			delete from connectors where id = ${connector_id}
				and not exists (select from sensors where connector_id = ${connector_id})`.execute(kysely);
	}
}
