import { HOUR_MS } from "@sensocto/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { HISTORY } from "../history-limits.ts";
import { RunningHistory } from "../testing/running-history.ts";
import type { SeriesDescriptor } from "../write/descriptors.ts";
import type { SensorHandle } from "../write/sensor-handle.ts";
import { HistoryReader } from "./history-reader.ts";

const DAY_MS = 24 * HOUR_MS;
const DAYS = 3;
const BASE: SeriesDescriptor = {
	attributeId: "x",
	attributeType: "x",
	unit: null,
	provenance: "real",
	samplingRateHz: 0.5,
	precision: 32,
	stride: 1,
};
const KINDS = { x: BASE, v: { ...BASE, stride: 2 }, j: { ...BASE, precision: "json" } } as const;

describe("an unsummarised range with too many chunks for one response", () => {
	let history: RunningHistory;
	let sensor: SensorHandle;
	const from = (Math.floor(Date.now() / DAY_MS) - DAYS - 1) * DAY_MS;
	const to = from + DAYS * DAY_MS - 1;
	const stepMs = Math.floor((DAYS * DAY_MS) / HISTORY.readChunks) - 100;

	beforeAll(async () => {
		history = await RunningHistory.start();
		sensor = history.newSensor();
		for (const [attributeId, kind] of Object.entries(KINDS)) {
			const sample = kind.precision === "json" ? { n: 0 } : kind.stride === 2 ? Float64Array.of(0, 0) : 0;
			for (let hour = from; hour < to; hour += HOUR_MS)
				sensor.series({ ...kind, attributeId }).append(hour, sample);
		}
		await history.pool.drain();
		const { pool } = history.temporary.database;
		// One chunk per sample, as produced by a device that is being viewed.
		await pool.query(
			`insert into sensor_attribute_chunks (series_id, t0, dt, v, j, lo, hi)
			select series_id, t, '{0}', case when value_kind <> 'jsonb' then array_fill(1::float4, array[stride]) end,
				case when value_kind = 'jsonb' then '[{"n": 1}]'::jsonb end,
				case when attribute_id = 'x' then 0 end, case when attribute_id = 'x' then 0 end
			from sensor_attributes, generate_series($1::timestamptz, $2::timestamptz, $3 * interval '1 ms') t`,
			[new Date(from + 1), new Date(to), stepMs],
		);
	});
	afterAll(() => history.stop());

	const read = (attributeId: string, fromMs: number, toMs: number) =>
		new HistoryReader(history.temporary).read({
			sensorId: sensor.descriptor.sensorId,
			attributeId,
			fromMs,
			toMs,
			maxPoints: 200,
		});

	it.each(Object.keys(KINDS))(
		"returns a sampled curve that covers the entire range (%s)",
		async (attributeId) => {
			const answer = await read(attributeId, from, to);
			expect(answer).toMatchObject({ partial: true, decimated: true, gaps: [] });
			expect(answer!.samples).toBeLessThan(2_000);
			expect(answer!.dt.length).toBeGreaterThanOrEqual(100);
			const steps = answer!.dt.slice(1).map((ms, index) => ms - answer!.dt[index]!);
			expect(Math.max(...steps)).toBeLessThan((DAYS * DAY_MS) / 50);
		},
	);

	it("reads a shorter range in full", async () => {
		const answer = await read("x", from, from + 5 * HOUR_MS - 1);
		expect(answer).not.toHaveProperty("partial");
		expect(answer!.samples).toBe(5 + Math.ceil((5 * HOUR_MS - 1) / stepMs));
	});
});
