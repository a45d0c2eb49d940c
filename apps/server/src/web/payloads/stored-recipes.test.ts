import { pino } from "pino";
import { expect, it, onTestFinished } from "vitest";
import { startTemporaryDatabase } from "../../infrastructure/database/temporary-database.ts";
import { chosenParts } from "./chosen-parts.ts";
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

it("loads the facts that messages and the owner have added", async () => {
	const database = await startTemporaryDatabase();
	onTestFinished(() => database.stop());
	await database.get().pool.query(`insert into sensors (id, external_id, name, sensor_type, provenance)
		values (gen_random_uuid(), 's', 's', 'probe', 'real')`);
	const open = () => new Recipes(database, { isOpen: true }, pino({ enabled: false }), () => true);
	const [recipes, restarted] = [open(), open()];
	const before = { version: 1, columns: { a: { unit: "m" } }, sources: { 1: "a" } } as const;
	const saved = { ...before, columns: { a: { unit: "m", factor: 2 } } };
	await recipes.replace("s", { ...saved, chosen: chosenParts(before, saved) });
	const facts = { series: "f0", sources: { 1: "c", 2: "b" }, successors: { b: "a" } };
	recipes.extend("s", { version: 1, columns: {}, ...facts });
	await recipes.unsaved.flush();
	await restarted.load();
	expect(restarted.get("s")).toEqual({
		...saved,
		...facts,
		sources: { 1: "a", 2: "b" },
		chosen: ["columns.a.factor"],
	});
	expect(recipes.get("s")).toEqual(restarted.get("s"));
}, 60_000);
