import pg from "pg";
import type { TableDescription } from "./backup-entry.ts";

/** Quotes an identifier. */
export const quote = pg.escapeIdentifier;

/**
 * Disables the role's timeouts, and selects formats in which every value is read back exactly. `SET LOCAL` takes no
 * snapshot, and leaves no state on a pooled connection.
 */
export const TRANSACTION_SETTINGS = `
	set local statement_timeout = 0; set local lock_timeout = 0; set local idle_in_transaction_session_timeout = 0;
	set local extra_float_digits = 3; set local intervalstyle = postgres; set local row_security = off`;

/** Disables the timeout that exists from PostgreSQL 17. */
export const NO_TRANSACTION_TIMEOUT =
	"select set_config(name, '0', true) from pg_settings where name = 'transaction_timeout'";

/** Returns the tables and partitions of a schema, except those of extensions. */
export async function listTables(client: pg.ClientBase, schema: string): Promise<TableDescription[]> {
	const { rows } = await client.query<TableDescription>(
		`select c.relname as name, c.relkind = 'p' as "isPartitioned", p.relname as parent,
			pg_get_expr(c.relpartbound, 0) as bound,
			array(select attname::text from pg_attribute
				where attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = '' order by attnum) as columns
		from pg_class c
			left join pg_inherits i on i.inhrelid = c.oid and c.relispartition
			left join pg_class p on p.oid = i.inhparent
		where c.relnamespace = $1::regnamespace and c.relkind in ('r', 'p')
			and not exists (select from pg_depend where classid = c.tableoid and objid = c.oid and deptype = 'e')
		order by c.relname`,
		[quote(schema)],
	);
	return rows;
}
