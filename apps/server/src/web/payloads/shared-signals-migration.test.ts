import { hash } from "node:crypto";
import { expect, it, onTestFinished } from "vitest";
import { MIGRATIONS } from "../../infrastructure/database/all-migrations.ts";
import { migrate } from "../../infrastructure/database/migrate.ts";
import { startTemporaryDatabase } from "../../infrastructure/database/temporary-database.ts";

it("shares the numeric signals that 1.6 may have taken from their sources", async () => {
	const database = await startTemporaryDatabase();
	onTestFinished(() => database.stop());
	const { kysely, pool } = database.get();
	await pool.query("drop schema public cascade; create schema public");
	await migrate(kysely, Object.fromEntries(Object.entries(MIGRATIONS).filter(([name]) => name < "0600")));
	const signals = [
		["küche", null, "", "switch", "float8", "2020-01-01"],
		["per-user", "ann", "~0123456789", "number", "float8", "2020-01-01"],
		["measured", null, "", "sensor", "float8", "2020-01-01"],
		["words", null, "", "switch", "jsonb", "2020-01-01"],
		["recent", null, "", "number", "float8", "2999-01-01"],
	];
	for (const [sensor, owner, suffix, domain, kind, createdAt] of signals) {
		await pool.query(
			`with sensor as (
				insert into sensors (id, external_id, name, sensor_type, provenance)
				values (gen_random_uuid(), $1, $1, 'probe', 'real') returning id
			)
			insert into sensor_attributes (id, sensor_id, attribute_id, attribute_type, provenance, delivery, value_kind, stride, created_at)
			select gen_random_uuid(), id, 't', 'numeric', 'real', 'every', $2, 1, $3 from sensor`,
			[sensor + suffix, kind, createdAt],
		);
		await pool.query("insert into announcements values ($1, $2, $3, '[]', $4)", [
			hash("sha256", JSON.stringify([owner, sensor, "t"])),
			owner,
			sensor,
			hash("sha256", `${sensor}/${domain}/t/state`),
		]);
	}
	await migrate(kysely, MIGRATIONS);
	const { rows } = await pool.query("select sensor_id from announcements where is_shared order by 1");
	expect(rows.map(({ sensor_id }) => sensor_id)).toEqual(["küche", "per-user"]);
}, 60_000);
