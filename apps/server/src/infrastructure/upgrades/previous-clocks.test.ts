import { HOUR_MS, recordedPeriods } from "@sensocto/protocol";
import type { Kysely } from "kysely";
import { afterAll, beforeAll, expect, it } from "vitest";
import { startTemporaryDatabase, type TemporaryDatabase } from "../database/temporary-database.ts";
import { storeClockPeriods } from "./previous-clocks.ts";

/** A recording that starts then contains the first chunk. */
const PLOTTED_S = Date.parse("2020-01-01T00:00:55Z") / 1_000;

let temporary: TemporaryDatabase;
beforeAll(async () => {
	temporary = await startTemporaryDatabase();
}, 60_000);
afterAll(() => temporary?.stop());

it("keeps the latest offset for the past, and a recording's own where its plot was empty", async () => {
	const { kysely, pool } = temporary.database;
	await pool.query(`
		insert into sensors (id, external_id, name, sensor_type, provenance)
		select gen_random_uuid(), id, id, 'generic', 'real' from unnest(array['wrong', 'right', 'recorded', 'delayed']) id;
		insert into sensor_attributes (id, sensor_id, attribute_id, attribute_type, value_kind, stride, provenance)
		select gen_random_uuid(), id, 'level', 'numeric', 'float8', 1, 'real' from sensors;
		create table old_chunks partition of sensor_attribute_chunks for values from ('2020-01-01Z') to ('2020-01-02Z');
		insert into history_hours (series_id, hour) select series_id, '2020-01-01Z' from sensor_attributes;
		insert into sensor_attribute_chunks (series_id, t0, dt, w, arrived_at, offset_ms)
		select series_id, t0, '{0}', '{1}', t0, case external_id when 'wrong' then ms when 'delayed' then 40 else 0 end
		from sensor_attributes a join sensors s on s.id = a.sensor_id,
			(values ('2020-01-01 00:01Z'::timestamptz, 5), ('2020-01-01 00:02Z', ${HOUR_MS})) c (t0, ms);
		insert into recordings (id, name, sensors, clock_offsets, from_at, to_at)
		select gen_random_uuid(), 'Run', '["recorded", "right"]', jsonb_build_object('recorded', ms, 'right', 9),
			to_timestamp(s), to_timestamp(s + 10)
		from (values (100, 4000), (105, 4100), (200, 20), (${PLOTTED_S}, 4000)) r (s, ms)`);
	await storeClockPeriods(kysely as Kysely<unknown>, 0);
	const { rows } = await pool.query("select clock -> 'periods' as periods from sensors order by external_id");
	const [delayed, recorded, right, wrong] = rows.map(({ periods }) => periods);
	expect(delayed).toMatchObject([
		{ offset_ms: 40, source: "confirmed" },
		{ offset_ms: 0, source: "inferred" },
	]);
	expect(right).toBeNull();
	expect(wrong).toEqual([{ from: 0, offset_ms: HOUR_MS, source: "confirmed" }]);
	expect(recorded).toEqual([
		{ from: 0, offset_ms: 0, source: "confirmed" },
		{ from: 100_000, offset_ms: 4_000, source: "confirmed" },
		{ from: 115_001, offset_ms: 0, source: "confirmed" },
	]);
	expect(recordedPeriods(recorded, { from: 105_000, to: 115_000 }, 4_100)).toMatchObject([
		{ offset_ms: 4_100 },
	]);
});
