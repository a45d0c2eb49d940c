import { pino } from "pino";
import { expect, it, onTestFinished } from "vitest";
import { startTemporaryDatabase } from "../../infrastructure/database/temporary-database.ts";
import { Recipes } from "./recipes.ts";

it("merges additions into a stored recipe, and replaces no column", async () => {
	const database = await startTemporaryDatabase();
	onTestFinished(() => database.stop());
	const { pool } = database.get();
	await pool.query(`insert into sensors (id, external_id, name, sensor_type, provenance)
		select gen_random_uuid(), id, id, 'probe', 'real' from unnest(array['new', 'old']) id`);
	const recipes = new Recipes(database, { isOpen: true }, pino({ enabled: false }), () => true);
	for (const columns of [{ a: { unit: "V" } }, { a: {}, b: {} }]) {
		recipes.extend("new", { version: 1, columns });
		recipes.extend("old", { version: 1, columns: {} });
		await recipes.unsaved.flush();
	}
	expect((await pool.query("select recipe from sensor_recipes order by sensor_id")).rows).toEqual([
		{ recipe: { version: 1, columns: { a: { unit: "V" }, b: {} } } },
		{ recipe: { version: 1, columns: {} } },
	]);
}, 60_000);
