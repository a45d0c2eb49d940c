import { Kysely, PostgresDialect, type PostgresPool } from "kysely";
import type pg from "pg";
import type { Schema } from "./schema.ts";

/** Returns a query builder whose statements run in the client's current transaction. */
export function kyselyOn(client: pg.ClientBase): Kysely<Schema> {
	const connection = { query: client.query.bind(client), release: () => {} };
	const pool = { connect: async () => connection } as unknown as PostgresPool;
	return new Kysely({ dialect: new PostgresDialect({ pool }) });
}
