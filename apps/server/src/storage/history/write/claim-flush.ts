import type pg from "pg";
import type { FlushOrigin } from "../spill/spill-record.ts";
import type { FlushTarget } from "./apply-flush.ts";
import type { Flush } from "./flush.ts";
import { applyChanges, type Change } from "./joint-changes.ts";

/**
 * Claims the right to write a flush in the current transaction.
 *
 * A flush from memory advances the writer's `flush_id`. A flush from a spill file advances its segment's position from
 * the expected value. The claim fails if an earlier attempt has committed or another process has applied the record.
 * If such a transaction is still running, its row lock makes this one wait for the outcome.
 * @returns `stale` if the flush must not be written; `empty` if its rows are already stored and only the claim is new
 */
export async function claimFlush(
	client: pg.ClientBase,
	flush: Flush,
	target: FlushTarget,
): Promise<"write" | "empty" | "stale"> {
	if (!flush.spilled) return (await advance(client, { ...target, flushId: flush.id })) ? "write" : "stale";
	const { segmentId, from, to, group } = flush.spilled;
	const { rowCount } = await client.query(
		`insert into history_spills as s (segment_id, position) values ($1, $3)
		on conflict (segment_id) do update set position = excluded.position, updated_at = now() where s.position = $2`,
		[segmentId, from, to],
	);
	if (rowCount !== 1) return "stale";
	// The original flush was spilled while its outcome was unknown, so it may have committed.
	return group.origin && !(await advance(client, group.origin)) ? "empty" : "write";
}

/** Returns the number of the next record to apply in a segment. */
export async function spillPosition(client: pg.ClientBase | pg.Pool, segmentId: string): Promise<number> {
	const { rows } = await client.query<{ position: number }>(
		"select position from history_spills where segment_id = $1",
		[segmentId],
	);
	return rows[0]?.position ?? 0;
}

/** Advances a writer's `flush_id`, and changes no row if it has that number already. The row is missing after days of inactivity. */
export function advanceWriter({ writerId, shard, flushId }: FlushOrigin): Change {
	return (bind) =>
		`insert into history_writers as w (writer_id, shard, flush_id)
		values (${bind(writerId)}, ${bind(shard)}, ${bind(flushId)})
		on conflict (writer_id, shard) do update set flush_id = excluded.flush_id, updated_at = now()
			where w.flush_id < excluded.flush_id`;
}

async function advance(client: pg.ClientBase, origin: FlushOrigin): Promise<boolean> {
	const { claim } = await applyChanges(client, { claim: advanceWriter(origin) });
	return claim === 1;
}
