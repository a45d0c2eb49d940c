import { expect, it, onTestFinished } from "vitest";
import { MIGRATIONS } from "../../infrastructure/database/all-migrations.ts";
import { migrate } from "../../infrastructure/database/migrate.ts";
import { startTemporaryDatabase } from "../../infrastructure/database/temporary-database.ts";

const LONG = "ecg_".padEnd(62, "x");
const MEASURED = ["ecg", "ecg_2", "ppg", LONG];
const SOURCES = {
	ecg_heartrate: "ecg",
	ecg_rr: "ecg",
	ecg_rr_breathing: "ecg",
	ecg_2_heartrate: "ecg_2",
	[`${LONG.slice(0, 61)}_rr`]: LONG,
	[`${LONG.slice(0, 54)}_heartrate`]: LONG,
	[`${LONG.slice(0, 54)}_breathing`]: LONG,
	ppg_quality: "ppg",
	pulse: null,
	pulse_interval: null,
	pulse_interval_breathing: "pulse_interval",
	breath_quality: null,
};

it("finds the sources of derived signals that 1.6 has stored, before and after the migration", async () => {
	const database = await startTemporaryDatabase();
	onTestFinished(() => database.stop());
	const { kysely, pool } = database.get();
	const store = (sensorId: string) =>
		pool.query(
			`with sensor as (
				insert into sensors (id, external_id, name, sensor_type, provenance)
				values (gen_random_uuid(), $1, $1, 'strap', 'real') returning id
			)
			insert into sensor_attributes (id, sensor_id, attribute_id, attribute_type, value_kind, stride, provenance, display_name)
			select gen_random_uuid(), sensor.id, name, 'numeric', 'float4', 1,
				case when name = any($2) then 'derived' else 'real' end,
				case when ends.is_rr then 'RR interval from ECG' end
			from sensor, unnest($2::text[] || $3::text[]) name, lateral (select right(name, 3) = '_rr' as is_rr) ends`,
			[sensorId, Object.keys(SOURCES), MEASURED],
		);
	await pool.query("drop schema public cascade; create schema public");
	await migrate(kysely, Object.fromEntries(Object.entries(MIGRATIONS).filter(([name]) => name < "0600")));
	await store("before");
	await migrate(kysely, MIGRATIONS);
	await store("after");

	const { rows } = await pool.query(`
		select json_object_agg(attribute_id, derived_from) as sources from sensor_attributes group by sensor_id`);
	const sources = { ...SOURCES, ...Object.fromEntries(MEASURED.map((id) => [id, null])) };
	expect(rows).toEqual([{ sources }, { sources }]);
}, 60_000);
