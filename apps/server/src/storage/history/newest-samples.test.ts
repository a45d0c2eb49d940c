import { MINUTE_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { expect, it, onTestFinished } from "vitest";
import { silentLogger } from "../../infrastructure/database/temporary-database.ts";
import { HistoryMaintenance } from "./hours/maintenance.ts";
import { SensorStore } from "./sensor-store.ts";
import { RunningHistory } from "./testing/running-history.ts";

const T = Date.UTC(2026, 0, 1);

it("finds the newest sample in a merged chunk within which many late chunks start", async () => {
	const history = await RunningHistory.start();
	onTestFinished(() => history.stop());
	const sensor = history.newSensor();
	const series = sensor.series({
		attributeId: "steps",
		attributeType: "steps",
		unit: null,
		samplingRateHz: 1,
		provenance: "real",
		precision: 64,
		stride: 1,
	});
	for (let minute = 0; minute <= 50; minute++) series.append(T + minute * MINUTE_MS, minute);
	await history.pool.drain();
	await new HistoryMaintenance({
		database: history.temporary,
		clock: systemClock,
		logger: silentLogger,
		retention: { waveform: 0, scalar: 0, rollup: 0 },
		waiting: () => 0,
	}).runOnce();
	for (let minute = 1; minute <= 20; minute++) {
		series.append(T + minute * MINUTE_MS + 500, -1);
		await history.pool.drain();
	}

	const [stored] = await new SensorStore(history.temporary).find([sensor.descriptor.sensorId]);
	expect(stored!.attributes[0]!.last).toEqual({ timestamp: T + 50 * MINUTE_MS, sample: 50 });
});
