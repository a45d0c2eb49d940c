import { DAY_MS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type pg from "pg";
import { HISTORY } from "../history-limits.ts";

/**
 * First key of the advisory lock that serializes partition creation. The second key is the table's OID, so that
 * installations in the same database do not block each other.
 */
const LOCK = 7_351_018;

/**
 * Creates the partition for a UTC day when its first sample arrives.
 *
 * 1. Only days near today get a partition. Other samples go to the default partition, so that bogus device timestamps
 *    cannot create an unlimited number of tables.
 * 2. Samples of that day that are already in the default partition are moved to the new one.
 */
export class ChunkPartitions {
	readonly #clock: Clock;
	readonly #known = new Set<number>();

	constructor(clock: Clock) {
		this.#clock = clock;
	}

	/** Ensures that a partition exists for each day in `times` (ms) that is near today. */
	async ensure(client: pg.ClientBase, times: Iterable<number>): Promise<void> {
		const missing = new Set<number>();
		for (const time of times) {
			const day = Math.floor(time / DAY_MS);
			if (!this.#known.has(day) && this.#isNear(day)) missing.add(day);
		}
		for (const day of missing) {
			await create(client, day);
			this.#known.add(day);
		}
		if (missing.size > 0) for (const day of this.#known) if (!this.#isNear(day)) this.#known.delete(day);
	}

	#isNear(day: number): boolean {
		const today = Math.floor(this.#clock.now() / DAY_MS);
		const { past, future } = HISTORY.partitionDays;
		return day >= today - past && day <= today + future;
	}
}

/** Returns the name of a day's partition, e.g. `sensor_attribute_chunks_p20260131`. */
export function partitionName(day: number): string {
	return `sensor_attribute_chunks_p${new Date(day * DAY_MS).toISOString().slice(0, 10).replaceAll("-", "")}`;
}

async function create(client: pg.ClientBase, day: number): Promise<void> {
	const name = partitionName(day);
	const from = `'${new Date(day * DAY_MS).toISOString()}'`;
	const to = `'${new Date((day + 1) * DAY_MS).toISOString()}'`;
	await client.query("begin");
	await client.query("select pg_advisory_xact_lock($1, 'sensor_attribute_chunks'::regclass::oid::int)", [
		LOCK,
	]);
	// The name alone could resolve to the partition of another installation later in search_path.
	const { rows } = await client.query<{ exists: boolean }>(
		`select exists (select from pg_inherits i join pg_class c on c.oid = i.inhrelid
			where i.inhparent = 'sensor_attribute_chunks'::regclass and c.relname = $1)`,
		[name],
	);
	if (!rows[0]?.exists)
		// Attaching the table, instead of creating it as a partition, does not block writes to other partitions.
		await client.query(`
			lock table sensor_attribute_chunks_default in access exclusive mode;
			create table ${name} (like sensor_attribute_chunks including defaults including indexes);
			with moved as (delete from sensor_attribute_chunks_default where t0 >= ${from} and t0 < ${to} returning *)
				insert into ${name} select * from moved;
			alter table sensor_attribute_chunks attach partition ${name} for values from (${from}) to (${to})`);
	await client.query("commit");
}
