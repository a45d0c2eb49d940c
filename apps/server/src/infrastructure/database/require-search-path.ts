import type pg from "pg";

/**
 * Checks that a `search_path` in the `options` startup parameter reached PostgreSQL.
 *
 * A pooler can be configured to drop `options`. The server would then use the default schema, which may contain another
 * installation.
 * @throws Error if the connection has a different search path
 */
export async function requireSearchPath(pool: pg.Pool): Promise<void> {
	const options = pool.options.options || process.env.PGOPTIONS || "";
	const requested = [...options.matchAll(/search[_-]path=((?:\\.|\S)+)/gi)].at(-1)?.[1];
	if (requested === undefined) return;
	const { rows } = await pool.query<{ path: string }>("select current_setting('search_path') as path");
	const actual = rows[0]!.path;
	// Poolers that forward the setting may quote it differently.
	const normalize = (path: string): string => path.replace(/[\\"'\s]/g, "").toLowerCase();
	if (normalize(actual) !== normalize(requested))
		throw new Error(
			`The connection options set search_path to ${requested}, but the database uses ${actual}. ` +
				"A connection pooler probably dropped the option. Remove it and use ALTER ROLE ... SET search_path; " +
				"see docs/hosted-postgresql.md.",
		);
}
