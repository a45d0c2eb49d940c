import { hash, randomUUID } from "node:crypto";
import { expect, it, onTestFinished } from "vitest";
import { MIGRATIONS } from "../../infrastructure/database/all-migrations.ts";
import { migrate } from "../../infrastructure/database/migrate.ts";
import { startTemporaryDatabase } from "../../infrastructure/database/temporary-database.ts";

const sourceOf = (entity: string): string => hash("sha256", `${entity}/t/state`);

it("moves the alarms of a topic's second sensor to the first, and reports them", async () => {
	const database = await startTemporaryDatabase();
	onTestFinished(() => database.stop());
	const { kysely, pool } = database.get();
	await pool.query("drop schema public cascade; create schema public");
	await migrate(kysely, Object.fromEntries(Object.entries(MIGRATIONS).filter(([name]) => name < "0740")));
	const [ann, ben, connector] = [randomUUID(), randomUUID(), randomUUID()];
	for (const id of [ann, ben])
		await pool.query("insert into users (id, name, email) values ($1::uuid, 'A', $1::text)", [id]);
	await pool.query(
		"insert into connectors (id, external_id, name, connector_type) values ($1, 'c', 'c', 'mqtt')",
		[connector],
	);

	// Each row has a sensor, and the sensor on which its alarm must end up.
	const sensors: [id: string, watched: string, kind?: string, owner?: string][] = [
		["taken", "taken"],
		["taken/sensor/t", "taken"],
		["taken/number/t", "taken/number/t"],
		["own~0123456789", "own~0123456789", "float8", ann],
		["own/sensor/t~9876543210", "own~0123456789", "float8", ann],
		["mixed", "mixed"],
		["words", "words"],
		["words/select/t", "words/select/t", "jsonb"],
		["recent", "recent"],
		["recent/number/t", "recent/number/t"],
		["yard/weather", "yard/weather"],
		["yard/weather/t", "yard/weather", "jsonb"],
		["shed/shelf", "shed/shelf"],
		["shed/shelf/t", "shed/shelf/t"],
		["two/weather", "two/weather", "float8", ann],
		["two/weather/t", "two/weather/t", "float8", ben],
	];
	for (const [id, , kind = "float8", owner = null] of sensors)
		await pool.query(
			`with sensor as (
				insert into sensors (id, external_id, name, sensor_type, provenance, owner_id, connector_id)
				values (gen_random_uuid(), $1, $1, 'probe', 'real', $3, $4) returning id
			), alarm as (
				insert into thresholds (id, owner_id, sensor_id, attribute_id, above, margin, webhook)
				values (gen_random_uuid(), $5, $1, 't', 30, 0, $1)
			)
			insert into sensor_attributes (id, sensor_id, attribute_id, attribute_type, provenance, delivery, value_kind, stride)
			select gen_random_uuid(), id, 't', 'numeric', 'real', 'every', $2, 1 from sensor`,
			[id, kind, owner, connector, ann],
		);
	for (const [owner, base, domain, isShared] of [
		[null, "taken", "switch", true],
		[ann, "own", "sensor", true],
		[null, "mixed", "number", true],
		[null, "words", "sensor", true],
		[null, "recent", "sensor", false],
	])
		await pool.query("insert into announcements values ($1, $2, $3, '[]', $4, $5)", [
			hash("sha256", JSON.stringify([owner, base, "t"])),
			owner,
			base,
			sourceOf(`${base}/${domain}`),
			isShared,
		]);

	await migrate(kysely, MIGRATIONS);
	const pairs = async (text: string) =>
		Object.fromEntries((await pool.query({ text, rowMode: "array" })).rows);
	expect(await pairs("select webhook, sensor_id from thresholds")).toEqual(Object.fromEntries(sensors));
	for (const [base, source] of Object.entries(await pairs("select sensor_id, source from announcements")))
		expect(source, base).toBe(sourceOf(base === "mixed" ? "mixed/number" : `${base}/sensor`));
	const copies = {
		"taken/sensor/t": "taken",
		"own/sensor/t~9876543210": "own~0123456789",
		"yard/weather/t": "yard/weather",
	};
	const report = "upgrade_report r where r.kind = 'single_destination'";
	expect(await pairs(`select sensor_id, detail from ${report} and threshold_id is null`)).toEqual(copies);
	expect(
		await pairs(`select t.webhook, r.sensor_id from thresholds t, ${report} and r.threshold_id = t.id`),
	).toEqual(copies);
	expect(
		await pairs("select sensor_id, attribute_id from upgrade_report where kind = 'single_topic'"),
	).toEqual({ mixed: "t" });
}, 60_000);
