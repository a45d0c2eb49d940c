import { HOUR_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { HistoryMaintenance } from "../hours/maintenance.ts";
import { HistoryReader } from "../read/history-reader.ts";
import { RunningHistory } from "../testing/running-history.ts";
import { rangeOfEdit } from "./edit-list.ts";
import { Removals, UNDO_MS } from "./removals.ts";
import { shiftSamples } from "./shift-samples.ts";

let history: RunningHistory;
let aheadMs = 0;
const clock = { ...systemClock, now: () => Date.now() + aheadMs };
const START = Math.floor(Date.now() / HOUR_MS) * HOUR_MS - 5 * HOUR_MS;

beforeAll(async () => {
	history = await RunningHistory.start();
});
afterAll(() => history?.stop());

const removals = () =>
	new Removals({
		clock,
		database: history.temporary,
		log: silentLogger as never,
		stored: () => history.pool.drain(),
	});

const maintenance = () =>
	new HistoryMaintenance({
		database: history.temporary,
		clock: systemClock,
		logger: silentLogger,
		waiting: () => 0,
		retention: { waveform: 0, scalar: 0, rollup: 0 },
	}).runOnce();

/** Records a sample every ten seconds for three hours, for two attributes. */
async function recorded(): Promise<string> {
	const sensor = history.newSensor();
	for (const attributeId of ["x", "y"]) {
		const series = sensor.series({
			attributeId,
			attributeType: "x",
			unit: null,
			samplingRateHz: 0.1,
			provenance: "real",
			precision: 32,
			stride: 1,
		});
		for (let k = 0; k < 1_080; k++) series.append(START + k * 10_000, k);
	}
	await history.pool.drain();
	return sensor.descriptor.sensorId;
}

const read = (sensorId: string, maxPoints = 20_000, attributeId = "x") =>
	new HistoryReader(history.temporary).read({
		sensorId,
		attributeId,
		fromMs: START - HOUR_MS,
		toMs: START + 5 * HOUR_MS,
		maxPoints,
	});

const request = (
	sensorId: string,
	fromMs = 0,
	toMs = Date.UTC(9999, 0),
	attributeId: string | null = null,
) => ({
	sensorId,
	attributeId,
	fromMs,
	toMs,
	actorId: null,
});

describe.each([
	["as they were written", false],
	["merged and summarised", true],
])("removed samples, %s", (_, isMerged) => {
	it("disappear immediately from fine and coarse reads of the range, and are fully restored by undo", async () => {
		const id = await recorded();
		if (isMerged) await maintenance();
		const before = [await read(id), await read(id, 100)];
		// From the middle of the first hour to the middle of the last.
		const [from, to] = [START + 1_800_000, START + 9_000_000];
		const removal = await removals().remove(request(id, from, to, "x"));
		for (const look of ["at once", "after maintenance"]) {
			const left = await read(id);
			expect(left!.samples, look).toBe(1_080 - 721);
			expect(left!.dt.some((ms) => left!.t0 + ms >= from && left!.t0 + ms <= to)).toBe(false);
			const coarse = await read(id, 100);
			expect(coarse!.samples).toBe(1_080 - 721);
			expect(Math.max(...coarse!.dt.map((ms) => coarse!.t0 + ms).filter((t) => t < to))).toBeLessThan(from);
			expect((await read(id, 20_000, "y"))!.samples).toBe(1_080);
			await maintenance();
		}
		expect(await removals().of(id)).toMatchObject([{ id: removal.id, fromMs: from, toMs: to }]);
		await removals().undo(id, removal.id);
		await maintenance();
		const after = [await read(id), await read(id, 100)];
		expect(after[0]).toEqual(before[0]);
		expect(after[1]!.samples).toBe(1_080);
		await expect(removals().undo(id, removal.id)).rejects.toMatchObject({ code: "removal_over" });
	});

	it.each([7, -1_234_567, HOUR_MS, -40 * HOUR_MS])("can be shifted by %i ms and back", async (byMs) => {
		const sensorId = await recorded();
		if (isMerged) await maintenance();
		const before = (await read(sensorId))!;
		const shift = (ms: number) =>
			removals().edit(sensorId, (transaction) =>
				shiftSamples(transaction, { ...request(sensorId), byMs: ms }),
			);
		const edit = await shift(byMs);
		expect([edit.samples, rangeOfEdit(edit)]).toEqual([2_160, { fromMs: START, toMs: START + 10_790_000 }]);
		const middle = { sensorId, attributeId: "y", fromMs: START + byMs + 5_000_000, toMs: Date.now() };
		const reader = new HistoryReader(history.temporary);
		for (const _look of ["at once", "after maintenance"]) {
			expect(await reader.read({ ...middle, maxPoints: 2_000 })).toMatchObject({
				t0: middle.fromMs,
				v: before.v.slice(500),
			});
			expect((await reader.read({ ...middle, fromMs: 0, maxPoints: 20 }))!.samples).toBe(1_080);
			await maintenance();
		}
		await shift(-byMs);
		expect(await read(sensorId)).toEqual(before);
		expect(await removals().of(sensorId)).toEqual([]);
		await removals().purge();
	});

	it("are not shifted among other samples", async () => {
		const id = await recorded();
		if (isMerged) await maintenance();
		const before = await read(id);
		const shifted = removals().edit(id, (transaction) =>
			shiftSamples(transaction, { fromMs: START, toMs: START + 50_000, byMs: 10_000 }),
		);
		await expect(shifted).rejects.toThrow("other samples at the new times");
		expect(await read(id)).toEqual(before);
	});

	it("can be selected by value and time, and restored", async () => {
		const id = await recorded();
		if (isMerged) await maintenance();
		const before = (await read(id))!;
		const removal = await removals().removeValues(request(id, 0, START + 8_000_000, "x"), {
			min: 300,
			max: 900,
		});
		expect(removal.samples).toBe(501);
		for (const _look of ["at once", "after maintenance"]) {
			expect((await read(id))!.v).toEqual(before.v.toSpliced(300, 501));
			expect((await read(id, 20))!.samples).toBe(579);
			await maintenance();
		}
		await removals().undo(id, removal.id);
		expect(await read(id)).toEqual(before);
		expect((await read(id, 20))!.samples).toBe(1_080);
	});

	it("are deleted with their sensor if it was removed too, unless its device reconnects", async () => {
		const [gone, back] = [await recorded(), await recorded()];
		const all = removals();
		const deletedIds: string[] = [];
		all.onSensorDeleted((id) => deletedIds.push(id));
		for (const id of [gone, back]) await all.remove({ ...request(id), isWhole: true });
		await all.restoreSensor(back);
		const stored = async () => {
			const rows = await history.rows("select external_id from sensors");
			const ids = rows.map(({ external_id }) => external_id);
			return [gone, back].map((id) => ids.includes(id));
		};
		await all.purge();
		expect(await stored()).toEqual([true, true]);
		aheadMs = UNDO_MS + 1;
		all.beforePurge = () => Promise.reject(new Error("timeout"));
		await expect(all.purge()).rejects.toThrow("timeout");
		expect(await stored()).toEqual([true, true]);
		all.beforePurge = async () => {};
		await all.purge();
		aheadMs = 0;
		expect([await stored(), deletedIds]).toEqual([[false, true], [gone]]);
	});

	it("are deleted from the database after ten minutes, without affecting other data", async () => {
		const [id, other] = [await recorded(), await recorded()];
		if (isMerged) await maintenance();
		const removal = await removals().remove(request(id));
		await removals().purge();
		expect(await history.rows("select 1 from removed_series")).toHaveLength(2);
		expect((await read(id))?.samples ?? 0).toBe(0);
		aheadMs = UNDO_MS + 1;
		await expect(removals().undo(id, removal.id)).rejects.toMatchObject({ code: "removal_over" });
		await removals().purge();
		aheadMs = 0;
		for (const table of ["sensor_attribute_chunks", "sensor_attribute_rollups", "history_hours"]) {
			const strays = `select 1 from ${table} t
				where not exists (select from sensor_attributes a where a.series_id = t.series_id)`;
			expect(await history.rows(strays), table).toEqual([]);
		}
		expect((await read(other))!.samples).toBe(1_080);
	});
});
