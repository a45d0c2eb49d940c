import { phrase, SensoctoError } from "@sensocto/protocol";
import type { ResponseBody, resourceDetailSchema } from "@sensocto/protocol/schemas";
import { type RawBuilder, sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import type { Reads } from "../../../infrastructure/database/replica/reads.ts";
import type { Identity } from "../../../policy/identity.ts";
import type { AdminResource, AdminResources, Creation } from "../../../resource.ts";
import { rowKey, rowValues } from "./row-key.ts";
import { type Column, type Table, tableCatalogue } from "./table-catalogue.ts";

/** A raw database row. */
export type Row = Readonly<Record<string, unknown>>;

/** Filter, sort order and page of a row listing. */
export interface RowQuery {
	/** The column that must contain the text `contains` or equal `is`. */
	readonly column?: string | undefined;
	readonly contains?: string | undefined;
	readonly is?: string | undefined;
	/** Column to sort by. A `-` prefix means descending order. */
	readonly sort?: string | undefined;
	readonly offset: number;
	readonly limit: number;
}

/** A row with its encoded key. */
export interface ShownRow {
	readonly id: string;
	readonly values: Row;
}

/** The rows of one table that reference a given row. */
export type Related = ResponseBody<typeof resourceDetailSchema>["related"][number];

interface Declared {
	readonly name: string;
	readonly resource: AdminResource;
	readonly table: Table;
	readonly columns: readonly Column[];
}

/** Statement timeout for reads, in ms. */
const TIMEOUT_MS = 5_000;

/** Reads and changes the rows of declared tables, using the column metadata from the database. */
export class ResourceStore {
	readonly #database: DatabaseRef;
	readonly #reads: Pick<Reads, "query">;
	readonly #resources: Readonly<Record<string, AdminResource>>;
	/** Cached table metadata. The schema does not change while a server runs. */
	#tables: ReturnType<typeof tableCatalogue> | undefined;

	constructor(
		{ reads, ref }: { readonly ref: DatabaseRef; readonly reads: Pick<Reads, "query"> },
		resources: AdminResources,
	) {
		this.#database = ref;
		this.#reads = reads;
		const byTitle = Object.entries(resources).sort(([, a], [, b]) => a.title.localeCompare(b.title));
		this.#resources = Object.fromEntries(byTitle);
	}

	/** Lists the declared tables with estimated row counts. */
	async list(): Promise<{ name: string; title: string; about: string; rows: number }[]> {
		this.#tables = undefined; // Refresh the row counts.
		const tables = await this.#catalogue();
		return Object.entries(this.#resources).map(([name, { about, title }]) => ({
			name,
			title,
			about,
			rows: tables.get(name)?.rows ?? 0,
		}));
	}

	/** Describes a table and its visible columns. @throws SensoctoError `not_found` if it is not declared */
	async describe(name: string): Promise<Declared> {
		const resource = Object.hasOwn(this.#resources, name) ? this.#resources[name] : undefined;
		const table = (await this.#catalogue()).get(name);
		if (resource === undefined || table === undefined)
			throw new SensoctoError("not_found", { path: `/api/admin/resources/${name}` });
		const columns = table.columns.filter(
			({ kind, name }) => kind !== "other" && resource.secret?.some((secret) => secret === name) !== true,
		);
		return { name, resource, table, columns };
	}

	/** Returns a page of rows, and whether more follow. */
	async rows(of: Declared, query: RowQuery): Promise<{ rows: ShownRow[]; isMore: boolean }> {
		const { columns, name, table } = of;
		const isDown = query.sort?.startsWith("-") === true;
		const sort = query.sort === undefined ? undefined : columnOf(of, query.sort.replace(/^-/, ""));
		// Generated keys start with a timestamp, so the default order is newest first.
		const order = sort?.name ?? table.key[0] ?? columns[0]!.name;
		const where = query.column === undefined ? sql`true` : condition(columnOf(of, query.column), query);
		// An index cannot supply a descending order with `nulls last`.
		const nulls = table.required.includes(order) ? sql`` : sql`nulls last`;
		const rows = await this.#read<Row>(sql`
			select ${sql.join(columns.map((column) => sql.ref(column.name)))} from ${sql.table(name)} where ${where}
			order by ${sql.ref(order)} ${sort === undefined || isDown ? sql`desc` : sql`asc`} ${nulls}
			limit ${query.limit + 1} offset ${query.offset}`);
		return {
			rows: rows.slice(0, query.limit).map((values) => ({ id: rowKey(table, values), values })),
			isMore: rows.length > query.limit,
		};
	}

	/** Returns one row. @throws SensoctoError `not_found` */
	async row(of: Declared, id: string): Promise<ShownRow> {
		const [values] = await this.#read<Row>(sql`
			select ${sql.join(of.columns.map((column) => sql.ref(column.name)))} from ${sql.table(of.name)}
			where ${isRow(of, id)}`);
		if (values === undefined)
			throw new SensoctoError("not_found", { path: `/api/admin/resources/${of.name}/${id}` });
		return { id, values };
	}

	/** Returns the labels of the rows that these rows reference, by column and value. */
	async labels(of: Declared, rows: readonly ShownRow[]): Promise<Record<string, Record<string, string>>> {
		const labels: Record<string, Record<string, string>> = {};
		for (const { name, refersTo, type } of of.columns) {
			const target = refersTo && this.#resources[refersTo.table];
			const ids = [...new Set(rows.map(({ values }) => values[name]).filter((value) => value !== null))];
			if (refersTo === null || !target || ids.length === 0) continue;
			const key = sql.ref(refersTo.column);
			const found = await this.#read<{ id: string; label: string | null }>(sql`
				select ${key}::text as id, ${sql.ref(target.label)}::text as label from ${sql.table(refersTo.table)}
				where ${key} = any(${cast(ids.map(String), `${type}[]`)})`);
			labels[name] = Object.fromEntries(found.map(({ id, label }) => [id, label ?? id]));
		}
		return labels;
	}

	/** Counts the rows of declared tables that reference this row. */
	async related(of: Declared, { values }: ShownRow): Promise<Related[]> {
		const tables = await this.#catalogue();
		const related: Related[] = [];
		for (const [resource, { title }] of Object.entries(this.#resources))
			for (const { name: column, refersTo, type } of tables.get(resource)?.columns ?? []) {
				const isNamed = of.resource.namedIn?.some(
					(each) => each.table === resource && each.column === column,
				);
				if (!isNamed && refersTo?.table !== of.name) continue;
				const is = String(values[refersTo?.column ?? of.resource.label]);
				const [found] = await this.#read<{ count: number }>(sql`
					select count(*)::int as count from ${sql.table(resource)} where ${sql.ref(column)} = ${cast(is, type)}`);
				related.push({ resource, title, column, is, count: found?.count ?? 0 });
			}
		return related;
	}

	/** Adds a row through the resource's handler, and returns it. */
	async create(of: Declared, { insert }: Creation, values: Row): Promise<ShownRow> {
		await this.#checkReferences(of, values);
		const identifying = Object.entries(await insert(values));
		const conditions = identifying.map(([name, is]) => condition(columnOf(of, name), { is }));
		const { rows } = await sql<Row>`
			select * from ${sql.table(of.name)} where ${sql.join(conditions, sql` and `)}`.execute(this.#kysely);
		return this.row(of, rowKey(of.table, rows[0] ?? {}));
	}

	/** Updates a row, through the resource's `change` handler if it has one. */
	async change(of: Declared, row: ShownRow, change: Row, who: Identity): Promise<void> {
		if (Object.keys(change).length === 0) return;
		await this.#checkReferences(of, change);
		if (of.resource.change !== undefined) return of.resource.change(row.values, change, who);
		const changes = Object.entries(change).map(([name, value]) => sql`${sql.ref(name)} = ${value}`);
		if (of.columns.some(({ name }) => name === "updated_at")) changes.push(sql`updated_at = now()`);
		await sql`update ${sql.table(of.name)} set ${sql.join(changes)} where ${isRow(of, row.id)}`.execute(
			this.#kysely,
		);
	}

	/** Deletes a row, through the resource's `remove` handler if it has one. */
	async remove(of: Declared, { id, values }: ShownRow): Promise<void> {
		if (of.resource.remove !== undefined) return of.resource.remove(values);
		await sql`delete from ${sql.table(of.name)} where ${isRow(of, id)}`.execute(this.#kysely);
	}

	/** @throws SensoctoError `bad_request` if a value refers to a row that does not exist */
	async #checkReferences({ columns }: Declared, values: Row): Promise<void> {
		for (const { name, refersTo, type } of columns) {
			const value = values[name];
			if (refersTo === null || typeof value !== "string") continue;
			const { rows } = await sql`
				select from ${sql.table(refersTo.table)} where ${sql.ref(refersTo.column)} = ${cast(value, type)}`.execute(
				this.#kysely,
			);
			if (rows.length === 0)
				throw new SensoctoError("bad_request", {
					received: phrase`${name} refers to a row that does not exist`,
				});
		}
	}

	async #read<T>(query: RawBuilder<unknown>): Promise<T[]> {
		try {
			return await this.#reads.query((kysely) =>
				kysely.transaction().execute(async (transaction) => {
					await sql`set local statement_timeout = ${sql.lit(TIMEOUT_MS)}`.execute(transaction);
					return (await query.execute(transaction)).rows as T[];
				}),
			);
		} catch (error) {
			// The input is not a valid value of the column's type, so no row matches.
			if (/^22(P02|007|008|003)$/.test(String((error as { code?: unknown }).code))) return [];
			throw error;
		}
	}

	#catalogue(): ReturnType<typeof tableCatalogue> {
		this.#tables ??= tableCatalogue(this.#kysely).catch((error: unknown) => {
			this.#tables = undefined;
			throw error;
		});
		return this.#tables;
	}

	get #kysely() {
		return this.#database.get().kysely;
	}
}

function columnOf({ columns, name }: Declared, wanted: string): Column {
	const column = columns.find((candidate) => candidate.name === wanted);
	if (column === undefined)
		throw new SensoctoError("bad_request", { received: `${name} has no column ${wanted}` });
	return column;
}

/** Casts text to a type. The type name comes from the database catalogue. */
const cast = (value: string | readonly string[], type: string) =>
	sql`${value}::text${sql.raw(type.endsWith("[]") ? "[]" : "")}::${sql.raw(type)}`;

function condition({ name, type }: Column, { contains, is }: Pick<RowQuery, "contains" | "is">) {
	if (is !== undefined) return sql`${sql.ref(name)} = ${cast(is, type)}`;
	return sql`strpos(lower(coalesce(${sql.ref(name)}::text, '')), lower(${contains ?? ""})) > 0`;
}

function isRow({ table }: Declared, id: string) {
	const values = rowValues(id);
	if (values.length !== table.key.length) return sql`false`;
	const parts = table.key.map((key, i) => {
		const { type = "text" } = table.columns.find(({ name }) => name === key) ?? {};
		return sql`${sql.ref(key)} = ${cast(values[i]!, type)}`;
	});
	return sql.join(parts, sql` and `);
}
