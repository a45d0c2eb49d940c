import type pg from "pg";

/** Changes no row, but needs what the server's writes need: a writable database, permissions and PL/pgSQL. */
const PROBE = "do $$ begin update server_lease set pid = pid where false; end $$";

/** Returns why a database that responds refuses to write, or undefined if it does not. */
export async function refusalOf(pool: pg.Pool, timeoutMs: number): Promise<string | undefined> {
	try {
		await pool.query({ text: PROBE, query_timeout: timeoutMs } as pg.QueryConfig);
		return undefined;
	} catch (error) {
		return `the database refuses to write: ${(error as Error).message}`;
	}
}
