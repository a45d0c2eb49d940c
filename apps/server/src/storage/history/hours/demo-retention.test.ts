import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { afterAll, beforeAll, expect, it } from "vitest";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { reclaimSpace } from "../testing/reclaim-space.ts";
import { RunningHistory } from "../testing/running-history.ts";
import { partitionName } from "../write/chunk-partitions.ts";
import type { SensorDescriptor } from "../write/descriptors.ts";
import { HistoryMaintenance } from "./maintenance.ts";

const TODAY = Math.floor(Date.now() / DAY_MS) * DAY_MS;
const T = TODAY - 4 * DAY_MS;
let history: RunningHistory;
beforeAll(async () => {
	history = await RunningHistory.start();
});
afterAll(() => history.stop());

function fill(sensor: Partial<SensorDescriptor>, hours: readonly number[], samples = 10): void {
	const series = history.newSensor(sensor).series({
		attributeId: "x",
		attributeType: "x",
		unit: null,
		provenance: "simulated",
		samplingRateHz: 100,
		precision: 32,
		stride: 1,
	});
	for (const hour of hours)
		for (let n = 0; n < samples; n++) series.append(T + hour * HOUR_MS + 10 * n, Math.sin(n));
}

it("deletes only the demo's old, unrecorded samples, and returns their space", async () => {
	const demo = { connectorId: "demo-circle", provenance: "simulated" } as const;
	fill({ ...demo, sensorId: "person" }, [0, 2, 3, 73]);
	fill({ ...demo, sensorId: "ecg", provenance: "replayed" }, [3], 100_000);
	fill({ ...demo, sensorId: "real", provenance: "real" }, [2]);
	fill({ sensorId: "import", provenance: "replayed" }, [2]);
	await history.pool.drain();
	await history.rows(
		`with owner as (insert into users (id, name, email) values (gen_random_uuid(), 'A', 'a@example.org') returning id)
		insert into recordings (id, owner_id, name, sensors, from_at, to_at) select id, id, 'R', '["person"]', $1, $2 from owner`,
		[new Date(T + 3.2 * HOUR_MS), new Date(T + 3.4 * HOUR_MS)],
	);
	const bytes = async () =>
		(await history.rows("select pg_total_relation_size($1) as n", [partitionName(T / DAY_MS)]))[0]!
			.n as number;
	const before = await bytes();
	const maintenance = new HistoryMaintenance({
		database: history.temporary,
		clock: systemClock,
		logger: silentLogger,
		retention: { waveform: 0, scalar: 0, rollup: 0 },
		demoRetention: () => ({ days: 1, from: T + HOUR_MS }),
		waiting: () => 0,
	});
	await maintenance.runOnce();
	await maintenance.runOnce();
	for (const table of ["sensor_attribute_chunks", "sensor_attribute_rollups"]) {
		const rows = await history.rows(
			`select distinct s.external_id || ' ' || floor(extract(epoch from t0 - $1) / 3600) as hour from ${table}
			join sensor_attributes a using (series_id) join sensors s on s.id = a.sensor_id where t0 < $2 order by 1`,
			[new Date(T), new Date(T + DAY_MS)],
		);
		expect(rows.map(({ hour }) => hour)).toEqual(["import 2", "person 0", "person 3", "real 2"]);
	}
	expect(
		await history.rows("select from sensor_attribute_data where ts >= $1", [new Date(T + DAY_MS)]),
	).toHaveLength(10);
	await reclaimSpace(history.temporary);
	expect(await bytes()).toBeLessThan(before / 4);
});
