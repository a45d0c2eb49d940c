import { DAY_MS, YEAR_MS } from "@sensocto/protocol";
import type { Kysely } from "kysely";
import pino from "pino";
import { afterAll, beforeAll, expect, it } from "vitest";
import { movedDatesMigration } from "../../infrastructure/database/migrations/0731-moved-dates.ts";
import { expire } from "./hours/retention.ts";
import { RunningHistory } from "./testing/running-history.ts";

const NOW = Date.UTC(2026, 0, 1);

let history: RunningHistory;
beforeAll(async () => {
	history = await RunningHistory.start();
});
afterAll(() => history.stop());

/** Stores one sample that arrives now. */
async function store(sensorId: string, time: number, offsetMs: number, clockSetMs = 0): Promise<void> {
	const sensor = history.newSensor({ sensorId });
	sensor.clockOffset = () => offsetMs;
	sensor.clockSet = () => clockSetMs;
	const kind = { attributeType: "numeric", unit: null, samplingRateHz: 1, precision: 64, stride: 1 } as const;
	sensor.series({ attributeId: "level", provenance: "real", ...kind }).append(time, 1, NOW);
	await history.pool.drain();
}

const column = async (text: string): Promise<unknown[]> =>
	(await history.temporary.database.pool.query({ text, rowMode: "array" })).rows.flat();

it("expires the samples of a clock that is a year behind by their arrival, and a backlog by its dates", async () => {
	await store("behind", NOW - YEAR_MS, YEAR_MS);
	await store("backlog", NOW - YEAR_MS, 0);
	await column("update history_hours set dirty = false");
	const expiredAt = async (nowMs: number) => {
		const days = { waveform: 30, scalar: 30, rollup: 0 };
		await expire(history.temporary.database.pool, days, nowMs, pino({ enabled: false }));
		return column(`select external_id from history_hours join sensor_attributes a using (series_id)
			join sensors s on s.id = a.sensor_id where expired_at is not null order by 1`);
	};
	expect(await expiredAt(NOW)).toEqual(["backlog"]);
	expect(await expiredAt(NOW + 32 * DAY_MS)).toEqual(["backlog", "behind"]);
});

it("reports at the upgrade the sensors whose dates were moved, but not those with an uptime", async () => {
	await store("moved back", NOW, 0, -3 * DAY_MS);
	await store("moved on", NOW, 0, 3 * DAY_MS);
	await store("uptime", NOW, 0, NOW - 5_000);
	await movedDatesMigration.up(history.temporary.database.kysely as Kysely<unknown>);
	const reported = await column("select sensor_id from upgrade_report where kind = 'moved_dates' order by 1");
	expect(reported).toEqual(["moved back", "moved on"]);
});
