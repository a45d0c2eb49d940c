import { expect, it, onTestFinished } from "vitest";
import { MIGRATIONS } from "../../infrastructure/database/all-migrations.ts";
import { migrate } from "../../infrastructure/database/migrate.ts";
import { startTemporaryDatabase } from "../../infrastructure/database/temporary-database.ts";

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
