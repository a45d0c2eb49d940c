import { systemClock } from "@sensocto/supervision";
import pg from "pg";
import { expect } from "vitest";
import type { DatabaseAccess } from "../../src/infrastructure/database/database.ts";
import { HistoryMaintenance } from "../../src/storage/history/hours/maintenance.ts";
import { HistoryPacker } from "../../src/storage/history/packing/history-packer.ts";

const SAMPLES = `select concat_ws(' ', series_id, ts, value, payload) as sample from sensor_attribute_data
	group by series_id, ts, value, payload order by 1`;

/**
 * Converts the history of a running server now, as its background jobs would within minutes. Expects that rows are packed
 * without a warning, and that the SQL view returns the same samples afterwards.
 */
export async function packHistory(connection: pg.ClientConfig): Promise<void> {
	const pool = new pg.Pool(connection);
	const rows = async (text: string) => (await pool.query(text)).rows;
	const warnings: object[] = [];
	const warn = (fields: object): void => void warnings.push(fields);
	const log = { info: () => {}, warn, error: warn };
	const context = {
		database: { get: () => ({ pool }) as DatabaseAccess },
		clock: systemClock,
		gate: { isOpen: true },
	};
	const retention = { waveform: 0, scalar: 0, rollup: 0 };
	try {
		const before = await rows(SAMPLES);
		await new HistoryMaintenance({ ...context, logger: log, waiting: () => 0, retention }).runOnce();
		await new HistoryPacker({ ...context, log }).run();
		expect(warnings).toEqual([]);
		expect(await rows("select from sensor_attribute_chunks where samples is not null")).not.toEqual([]);
		expect(await rows(SAMPLES)).toEqual(before);
	} finally {
		await pool.end();
	}
}
