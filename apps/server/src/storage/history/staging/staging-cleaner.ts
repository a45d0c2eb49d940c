import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { inTransaction } from "../../../infrastructure/database/in-transaction.ts";
import { Job } from "../../../infrastructure/job.ts";
import { deleteSensors } from "../removal/move-samples.ts";
import { STAGING } from "./staged-samples.ts";

const CLEAN_EVERY_MS = 600_000;

/** Staged samples with no additions for this long are considered left over from a crash. */
const ABANDONED = "1 hour";

/** Deletes the staged samples of abandoned imports. */
export class StagingCleaner implements Worker {
	readonly #database: DatabaseRef;
	readonly job: Job;

	constructor(options: {
		readonly clock: Clock;
		readonly database: DatabaseRef;
		readonly log: { warn(fields: object, message: string): void };
	}) {
		this.#database = options.database;
		this.job = new Job({ name: "Clean up failed imports", everyMs: CLEAN_EVERY_MS, ...options });
	}

	start(scope: Scope): void {
		this.job.start(scope, () => this.clean());
	}

	/** @returns the number of imports cleaned up */
	async clean(): Promise<number> {
		const database = this.#database.get();
		const { rows } = await database.pool.query<{ external_id: string }>(
			`select external_id from sensors where starts_with(external_id, $1)
				and greatest(created_at, last_seen_at) < now() - $2::interval`,
			[STAGING, ABANDONED],
		);
		const ids = rows.map(({ external_id }) => external_id);
		if (ids.length > 0) await inTransaction(database.pool, (client) => deleteSensors(client, ids));
		return new Set(ids.map((id) => id.replace(/:\d+$/, ""))).size;
	}
}
