import { pino } from "pino";
import { expect, it, onTestFinished } from "vitest";
import { startTemporaryDatabase } from "../../infrastructure/database/temporary-database.ts";
import { Recipes } from "./recipes.ts";

it("merges additions into a stored recipe, and adds no facts to one without any", async () => {
	const database = await startTemporaryDatabase();
	onTestFinished(() => database.stop());
	const { pool } = database.get();
	await pool.query(`insert into sensors (id, external_id, name, sensor_type, provenance)
		select gen_random_uuid(), id, id, 'probe', 'real' from unnest(array['new', 'old']) id`);
	const recipes = new Recipes(database, { isOpen: true }, pino({ enabled: false }), () => true);
	for (const assumed_units of [{ a: true, b: true }, { a: false }]) {
		recipes.extend("new", { version: 1, columns: {}, assumed_units });
		recipes.extend("old", { version: 1, columns: {} });
		await recipes.unsaved.flush();
	}
	expect((await pool.query("select recipe from sensor_recipes order by sensor_id")).rows).toEqual([
		{ recipe: { version: 1, columns: {}, assumed_units: { a: false, b: true } } },
		{ recipe: { version: 1, columns: {} } },
	]);
}, 60_000);
