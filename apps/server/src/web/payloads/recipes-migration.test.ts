import { expect, it, onTestFinished } from "vitest";
import { MIGRATIONS } from "../../infrastructure/database/all-migrations.ts";
import { migrate } from "../../infrastructure/database/migrate.ts";
import { startTemporaryDatabase } from "../../infrastructure/database/temporary-database.ts";
import { removeRules } from "../../infrastructure/upgrades/previous-recipes.ts";

it("stores the rules of 1.1 for the sensors that have no recipe at the upgrade", async () => {
	const database = await startTemporaryDatabase();
	onTestFinished(() => database.stop());
	const { kysely, pool } = database.get();
	await pool.query("drop schema public cascade; create schema public");
	await migrate(kysely, Object.fromEntries(Object.entries(MIGRATIONS).filter(([name]) => name < "0300")));
	await pool.query(`
		insert into sensors (id, external_id, name, sensor_type, provenance)
			select gen_random_uuid(), id, id, 'probe', 'real' from unnest(array['with', 'without']) id;
		insert into sensor_recipes values ('with', '{"version": 1, "rules": "1.3", "columns": {}}')`);
	await migrate(kysely, MIGRATIONS);
	expect((await pool.query("select sensor_id, recipe from sensor_recipes order by sensor_id")).rows).toEqual([
		{ sensor_id: "with", recipe: { version: 1, rules: "1.3", columns: {} } },
		{ sensor_id: "without", recipe: { version: 1, rules: "1.1" } },
	]);
}, 60_000);

it("writes the choices of old rules into the recipes, and suspends the limits that may no longer fit", async () => {
	const database = await startTemporaryDatabase();
	onTestFinished(() => database.stop());
	const { kysely, pool } = database.get();
	await pool.query("drop schema public cascade; create schema public");
	await migrate(kysely, Object.fromEntries(Object.entries(MIGRATIONS).filter(([name]) => name < "0700")));
	const signals = [
		["bench", "1.0", "serial_number", ["A1", "A2"]],
		["door", "1.0", "contact", [true]],
		["probe", "1.0", "meta_firmware", 2],
		["tank", "1.0", "SR04_Distance", 87, "m"],
		["rooms", "1.1", "room", ["attic", "cellar"]],
		["rooms", "1.1", "level", 5],
		["room", "1.1", "room", ["attic", "attic"]],
		["room", "1.1", "level", 5],
		["station", "1.4", "1_measurementValue", 18],
	];
	await pool.query(
		`create table given as select value ->> 0 as sensor, value ->> 1 as rules, value ->> 2 as signal,
			value -> 3 as sent, value ->> 4 as unit, jsonb_typeof(value -> 3) = 'array' as is_text
			from jsonb_array_elements('${JSON.stringify(signals)}');
		insert into connectors (id, external_id, name, connector_type) values (gen_random_uuid(), 'c', 'c', 'mqtt');
		insert into sensors (id, external_id, name, sensor_type, provenance, connector_id)
			select gen_random_uuid(), sensor, sensor, 'probe', 'real', (select id from connectors where sensor in ('door', 'tank'))
			from given group by sensor;
		insert into sensor_recipes select distinct sensor, jsonb_build_object('version', 1, 'rules', rules) from given;
		insert into sensor_attributes (id, sensor_id, attribute_id, attribute_type, unit, value_kind, stride, provenance)
			select gen_random_uuid(), s.id, signal, 'numeric', unit, case when is_text then 'jsonb' else 'float8' end, 1, 'real'
			from given join sensors s on external_id = sensor;
		insert into sensor_attribute_chunks (series_id, t0, arrived_at, dt, w, j)
			select series_id, '2027-01-01', '2027-01-01', array_fill(0, array[case when is_text then jsonb_array_length(sent) else 1 end]),
				case when not is_text then array[sent::float8] end, case when is_text then sent end
			from given join sensors s on external_id = sensor join sensor_attributes on sensor_id = s.id and attribute_id = signal;
		insert into users (id, name, email) values (gen_random_uuid(), 'a', 'a@example.org');
		insert into thresholds (id, owner_id, sensor_id, attribute_id, above, margin)
			select gen_random_uuid(), (select id from users limit 1), sensor, signal, 100, 0 from given where not is_text`,
	);
	await migrate(kysely, MIGRATIONS);
	await removeRules(kysely);
	const rowsOf = async (text: string) => (await pool.query({ text, rowMode: "array" })).rows;
	const late = { version: 1, keep_late_lines: true };
	expect(Object.fromEntries(await rowsOf("select sensor_id, recipe from sensor_recipes"))).toMatchObject({
		bench: { ...late, sensor: { field: null }, time: { zone: "UTC" } },
		door: { ...late, columns: { contact: { states: { true: true } } } },
		probe: { ...late, time: { fields: [] } },
	});
	expect(
		await rowsOf(
			"select sensor_id from sensor_recipes where recipe ? 'rules' or not recipe ? 'keep_late_lines'",
		),
	).toEqual([["station"]]);
	expect(
		await rowsOf(`select t.sensor_id, kind, rescaling -> 'factor' from thresholds t
			join upgrade_report on threshold_id = t.id where (rescaling -> 'isPending')::boolean order by 1`),
	).toEqual([
		["rooms", "signal_succeeded", 1],
		["station", "signal_succeeded", 1],
		["tank", "unit_read", 0.01],
	]);
}, 60_000);
