import type pg from "pg";
import type { ReadableRange } from "../../policy/grants.ts";
import type { FetchFile } from "../history/files/restore-day.ts";
import { FOR_EVER } from "../history/removal/affected-series.ts";
import { type Edit, listEdits } from "../history/removal/edit-list.ts";
import { removeSamples } from "../history/removal/removals.ts";
import { moveGrantsToBackup } from "./grants-in-backup.ts";
import { APPLY_LATER, READ_LATER } from "./later-change-rules.ts";
import { shiftsToBackup, timesInBackup } from "./times-in-backup.ts";

/** What repeating the changes needs besides the restore's transaction. */
export interface LaterChangesContext {
	/** Time of the backup's snapshot, in ISO 8601. */
	readonly createdAt: string;
	readonly obtain: FetchFile;
}

/** A deletion of samples, with the times that they have in the backup. */
interface Deletion {
	/** Null for a sensor that has been purged since. */
	readonly id: string | null;
	readonly sensor_id: string;
	readonly attribute_id: string | null;
	readonly times: readonly ReadableRange[];
	readonly created_at: Date;
	readonly is_whole: boolean;
}

/**
 * Carries withdrawals, erasures and revocations from the database that a restore replaces into the restored one.
 *
 * Only recorded changes count. A row that is merely missing is no deletion, because the replaced database may be older
 * than the backup, belong to another installation, or have lost the row.
 */
export class LaterChanges {
	readonly #client: pg.ClientBase;
	/** Time from which the replaced database has recorded its changes, in ISO 8601. */
	readonly recordedSince: string;

	private constructor(client: pg.ClientBase, recordedSince: string) {
		this.#client = client;
		this.recordedSince = recordedSince;
	}

	/** Copies the changes to temporary tables of the running transaction. Returns undefined if they cannot be read. */
	static async read(
		client: pg.ClientBase,
		warn: (message: string) => void,
	): Promise<LaterChanges | undefined> {
		await client.query("savepoint later_changes");
		try {
			const { rows } = await client.query(
				"select timestamp from kysely_migration where name like '%-restore-journal'",
			);
			if (rows.length === 0) return undefined;
			for (const statement of READ_LATER) await client.query(statement);
			return new LaterChanges(client, rows[0].timestamp);
		} catch (error) {
			await client.query("rollback to later_changes");
			warn(`The changes since the backup cannot be read: ${(error as Error).message}`);
			return undefined;
		} finally {
			// The restore recognises its sequences by the transaction's id, which objects in a savepoint do not get.
			await client.query("release later_changes");
		}
	}

	/** Repeats the changes that the backup lacks. Call it after the restored database has been migrated. */
	async apply(context: LaterChangesContext): Promise<void> {
		const client = this.#client;
		await client.query(`delete from later j using restore_journal b
			where (b.source, b.subject_id, b.room_id) = (j.source, j.subject_id, j.room_id) and b.at >= j.at; analyze later`);
		for (const statement of APPLY_LATER) await client.query(statement);
		await this.#moveGrants();
		for (const deletion of await this.#deletions(context.createdAt)) await this.#repeat(deletion, context);
		// The next restore needs the entries too, with their original times.
		await client.query(`insert into restore_journal select source, subject_id, room_id, is_deleted, at from later
			on conflict (source, subject_id, room_id) do update set is_deleted = excluded.is_deleted, at = excluded.at`);
	}

	async #editsOf(sensorId: string): Promise<{ later: Edit[]; restored: Edit[] }> {
		const { rows } = await this.#client.query<Edit>(
			"select * from later_edits where sensor_id = $1 order by number desc",
			[sensorId],
		);
		return { later: rows, restored: await listEdits(this.#client, sensorId) };
	}

	/** Moves the grants that have been copied from the replaced database. The others fit the backup. */
	async #moveGrants(): Promise<void> {
		const { rows } = await this.#client.query<{ sensor_id: string }>(
			`select distinct d.sensor_id from later_edits d join sensors s on s.id = d.sensor_row_id
			where d.kind = 'shift' and s.id::text in (select subject_id from later where source in ('sensors', 'sensor_grants'))`,
		);
		for (const { sensor_id: sensorId } of rows) {
			const { later, restored } = await this.#editsOf(sensorId);
			const shifts = shiftsToBackup(later, restored);
			if (shifts.length > 0) await moveGrantsToBackup(this.#client, sensorId, shifts);
		}
	}

	/** Returns the deletions that the backup lacks. One that started just before the snapshot may have been unfinished. */
	async #deletions(createdAt: string): Promise<Deletion[]> {
		const client = this.#client;
		const { rows } = await client.query<Edit & Pick<Deletion, "is_whole">>(
			`select d.* from later_edits d join sensors s on s.id = d.sensor_row_id
			where d.kind = 'delete' and d.undone_at is null and d.created_at > $1::timestamptz - interval '1 hour'
				and not exists (select from sample_edits where id = d.id)
			order by d.number`,
			[createdAt],
		);
		const deletions: Deletion[] = [];
		for (const [sensorId, own] of Map.groupBy(rows, ({ sensor_id }) => sensor_id)) {
			const { later, restored } = await this.#editsOf(sensorId);
			for (const edit of own) deletions.push({ ...edit, times: timesInBackup(edit, later, restored) });
		}
		const purged = await client.query<Omit<Deletion, "times">>(
			`select null as id, external_id as sensor_id, null as attribute_id, j.at as created_at, true as is_whole
			from later j join sensors s on s.id::text = j.subject_id where j.source = 'sensors' and is_deleted and state is null`,
		);
		return [...deletions, ...purged.rows.map((row) => ({ ...row, times: [{ from: 0, to: FOR_EVER }] }))];
	}

	async #repeat(deletion: Deletion, { obtain }: LaterChangesContext): Promise<void> {
		const { attribute_id: attributeId, is_whole: isWhole, sensor_id: sensorId } = deletion;
		const client = this.#client;
		for (const [index, { from: fromMs, to: toMs }] of deletion.times.entries()) {
			const { id } = await removeSamples(
				{ client, obtain, sensorId, now: Date.now() },
				{ sensorId, attributeId, fromMs, toMs, isWhole, actorId: null },
			);
			// The server purges the samples when it starts. The first edit keeps the id, by which the next restore recognises it.
			await client.query("update removals set purge_at = 'epoch' where id = $1", [id]);
			await client.query(
				"update sample_edits set id = coalesce($2, id), created_at = $3, undo_until = 'epoch' where id = $1",
				[id, index === 0 ? deletion.id : null, deletion.created_at],
			);
		}
		if (isWhole)
			await client.query(
				"update sensors set removed_at = 'epoch', status = 'offline' where external_id = $1",
				[sensorId],
			);
	}
}
