import type { ResponseBody, resourceListSchema } from "@sensocto/protocol/schemas";
import { type Kysely, sql } from "kysely";
import type { Schema } from "../../../infrastructure/database/schema.ts";

/** How the UI displays a column's values. */
export type ColumnKind = Column["kind"];

/** One column of a table. */
export type Column = Readonly<ResponseBody<typeof resourceListSchema>["columns"][number]>;

/** A table as the database describes it. */
export interface Table {
	readonly columns: readonly Column[];
	/** Columns of the primary key. */
	readonly key: readonly string[];
	/** Columns that cannot be null. */
	readonly required: readonly string[];
	/** The database's latest estimate of the row count. */
	readonly rows: number;
}

const KINDS: Readonly<Record<string, ColumnKind>> = {
	bool: "boolean",
	timestamptz: "time",
	jsonb: "json",
	bytea: "other",
	...Object.fromEntries(
		["int2", "int4", "int8", "float4", "float8", "numeric"].map((type) => [type, "number"]),
	),
};

/** Reads the columns, keys and relations of every table from the database catalogue. */
export async function tableCatalogue(kysely: Kysely<Schema>): Promise<ReadonlyMap<string, Table>> {
	const { rows } = await sql<{
		name: string;
		rows: number;
		key: string[];
		required: string[];
		columns: { name: string; type: string; table: string | null; column: string | null }[];
	}>`
		select t.relname as name, greatest(t.reltuples, 0)::float8 as rows,
			array(select a.attname::text from pg_constraint k, unnest(k.conkey) with ordinality as n(num, at)
				join pg_attribute a on a.attrelid = t.oid and a.attnum = n.num
				where k.conrelid = t.oid and k.contype = 'p' order by n.at) as key,
			array(select attname::text from pg_attribute where attrelid = t.oid and attnum > 0 and attnotnull) as required,
			(select json_agg(json_build_object('name', a.attname, 'type', y.typname, 'table', f.relname, 'column', fa.attname)
					order by a.attnum)
				from pg_attribute a
				join pg_type y on y.oid = a.atttypid
				left join pg_constraint r on r.conrelid = t.oid and r.contype = 'f' and r.conkey = array[a.attnum]
				left join pg_class f on f.oid = r.confrelid
				left join pg_attribute fa on fa.attrelid = r.confrelid and fa.attnum = r.confkey[1]
				where a.attrelid = t.oid and a.attnum > 0 and not a.attisdropped) as columns
		from pg_class t
		where t.relnamespace = current_schema()::regnamespace and t.relkind in ('r', 'p') and not t.relispartition`.execute(
		kysely,
	);
	return new Map(
		rows.map(({ columns, key, name, required, rows }) => [
			name,
			{
				key,
				required,
				rows,
				columns: columns.map(({ column, name, table, type }) => ({
					name,
					type,
					kind: KINDS[type] ?? "text",
					refersTo: table === null || column === null ? null : { table, column },
				})),
			},
		]),
	);
}
