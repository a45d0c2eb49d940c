import { realpathSync } from "node:fs";
import path from "node:path";
import pg from "pg";
import { CLUSTER_ROLE, readAccess } from "../../src/infrastructure/database/embedded/cluster-access.ts";

/** Returns the connection settings of the embedded database of a data directory. */
export function embeddedConnection(dataDir: string): pg.ClientConfig {
	const { password, port } = readAccess(realpathSync(path.join(dataDir, "pg18")));
	return { host: "127.0.0.1", port, user: CLUSTER_ROLE, password, database: "postgres" };
}

/** Runs one query against the embedded database of a data directory, with the privileges of a role. */
export async function queryDatabase<Row extends pg.QueryResultRow>(
	dataDir: string,
	text: string,
	role = CLUSTER_ROLE,
): Promise<Row[]> {
	const client = new pg.Client({ ...embeddedConnection(dataDir), options: `-c role=${role}` });
	await client.connect();
	try {
		return rowsOf(await client.query<Row>(text));
	} finally {
		await client.end();
	}
}

/** Returns the rows of a query, which has a list of results if it has several statements. */
export function rowsOf<Row extends pg.QueryResultRow>(result: pg.QueryResult<Row>): Row[] {
	return [result].flat().flatMap(({ rows }) => rows);
}
