import { systemClock } from "@sensocto/supervision";
import { waitUntil } from "@sensocto/testkit";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { SpaceReclaimer } from "../hours/space-reclaimer.ts";

/** Rewrites the partitions that are due, as a server would within seconds. */
export async function reclaimSpace(database: DatabaseRef): Promise<void> {
	const reclaimer = new SpaceReclaimer({ database, clock: systemClock, log: silentLogger });
	await waitUntil(async () => {
		await reclaimer.run();
		const { rowCount } = await database
			.get()
			.pool.query("select from partition_rewrites where due_at <= now()");
		return rowCount === 0;
	});
}
