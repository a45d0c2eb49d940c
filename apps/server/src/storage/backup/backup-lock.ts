import type pg from "pg";

/** Keys of the advisory lock that backups hold. The table's OID separates the installations in one database. */
const LOCK = "7351025, 'kysely_migration'::regclass::oid::int";

/** Makes {@link isBackupRunning} true in all processes until the client's transaction ends. */
export async function announceBackup(client: pg.ClientBase): Promise<void> {
	await client.query(`select pg_advisory_xact_lock_shared(${LOCK})`);
}

/** Returns whether a backup is reading the database. No table can be dropped or rewritten in the meantime. */
export async function isBackupRunning(pool: pg.Pool): Promise<boolean> {
	const { rows } = await pool.query<{ is_free: boolean }>(
		`select pg_try_advisory_xact_lock(${LOCK}) as is_free`,
	);
	return !rows[0]!.is_free;
}
